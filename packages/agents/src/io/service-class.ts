/** Resource agents of class `service`: the systemd unit of that name if the host has one, otherwise the init script. */
import type { ResourceAgentClass } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { afterUnitLookup } from './unit-lookup.ts';

type Classes = Readonly<Record<'systemd' | 'lsb', ResourceAgentClass>>;

export const serviceClass = ({ systemd, lsb }: Classes, surroundings: AgentProcessContext): ResourceAgentClass =>
  afterUnitLookup(surroundings, (_, unit, steps) =>
    steps.run(unit === null || unit.loadState === 'not-found' ? lsb : systemd),
  );
