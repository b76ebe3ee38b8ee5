/** The two kinds of simulation of whole clusters: random faults, and systematic fault injection. */
import { REQUIRED_MANAGED_COVERAGE } from '../managed/scenario/managed-coverage.ts';
import { MANAGED_SCENARIO_NAMES } from '../managed/scenario/managed-scenario.ts';
import { runManagedSeed } from '../managed/scenario/run-managed-seed.ts';
import { caseOfSeed, runCase, SYSTEMATIC_SCENARIO_NAMES, systematicCases } from '../managed/systematic/run-case.ts';
import type { WorldKind } from './worlds.ts';

export const CLUSTERS: WorldKind = {
  option: ' --cluster',
  scenarioNames: MANAGED_SCENARIO_NAMES,
  requiredCoverage: REQUIRED_MANAGED_COVERAGE,
  run: runManagedSeed,
};

export const SYSTEMATIC: WorldKind = {
  option: ' --systematic',
  scenarioNames: SYSTEMATIC_SCENARIO_NAMES,
  requiredCoverage: [],
  size: (scenario) => systematicCases(scenario).length,
  run({ seed, scenario, onTrace }) {
    const chosen = caseOfSeed(scenario, seed);
    const coverage = new Map([
      [`transition: ${chosen.transition}`, 1],
      [`fault: ${chosen.fault.type}`, 1],
    ]);
    return { seed, ...runCase(chosen, onTrace), faults: [], coverage };
  },
};
