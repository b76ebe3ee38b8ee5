/**
 * The three kinds of simulation: the ring protocol alone, whole clusters with random faults, and systematic fault
 * injection.
 */
import { REQUIRED_MANAGED_COVERAGE } from '../managed/scenario/managed-coverage.ts';
import { MANAGED_SCENARIO_NAMES } from '../managed/scenario/managed-scenario.ts';
import { runManagedSeed } from '../managed/scenario/run-managed-seed.ts';
import { caseOfSeed, runCase, SYSTEMATIC_SCENARIO_NAMES, systematicCases } from '../managed/systematic/run-case.ts';
import { REQUIRED_COVERAGE } from '../scenario/coverage.ts';
import { runSeed } from '../scenario/run-seed.ts';
import { SCENARIO_NAMES } from '../scenario/scenario.ts';

export interface WorldOptions {
  readonly seed: number;
  readonly scenario: string | null;
  /** The indexes of faults to skip in this run. Used to minimize the fault list of a failing seed. */
  readonly skippedFaults?: ReadonlySet<number>;
  readonly onTrace?: (line: string) => void;
}

export interface StruckFault {
  readonly index: number;
  readonly atMs: number;
  readonly words: string;
}

export interface WorldResult {
  readonly seed: number;
  readonly steps: number;
  readonly virtualMs: number;
  readonly violation: { readonly property: string; readonly message: string } | null;
  readonly faults: readonly StruckFault[];
  readonly coverage: ReadonlyMap<string, number>;
}

/** A kind of simulation and the command-line option that selects it. */
export interface WorldKind {
  readonly option: string;
  readonly scenarioNames: readonly string[];
  readonly requiredCoverage: readonly string[];
  /** Returns how many seeds are needed to run every case of a scenario once. Undefined for random simulations. */
  readonly size?: (scenario: string | null) => number;
  readonly run: (options: WorldOptions) => WorldResult;
}

export const RINGS: WorldKind = {
  option: '',
  scenarioNames: SCENARIO_NAMES,
  requiredCoverage: REQUIRED_COVERAGE,
  run: runSeed,
};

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
