/** What the ring process needs to restart a program in its systemd unit, without loading the code that runs agents. */
export { isResourceProcess, ownerOf, restartStep, type SupervisedUnit, serviceOf } from './core/supervised-unit.ts';
export { isSystemdAnswer } from './core/systemctl-answer.ts';
export { readUnitStates, UNIT_PROPERTIES, type UnitState } from './core/unit-state.ts';
export { queryUnits } from './io/unit-query.ts';
