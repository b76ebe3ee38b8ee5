/** What a kind of simulation provides to the command line, and the simulation of the ring protocol alone. */
import { MULTICAST_COVERAGE, REQUIRED_COVERAGE } from '../scenario/coverage.ts';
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

const ringsOver = (transport: string, isMulticast: (seed: number) => boolean): WorldKind => ({
  option: ` --transport ${transport}`,
  scenarioNames: SCENARIO_NAMES,
  requiredCoverage: [...REQUIRED_COVERAGE, ...MULTICAST_COVERAGE],
  run: (options) => runSeed({ ...options, isMulticast: isMulticast(options.seed) }),
});

/** The ring simulations, by the value of `--transport`. */
export const RINGS_BY_TRANSPORT: ReadonlyMap<string, WorldKind> = new Map([
  ['unicast', RINGS],
  ['multicast', ringsOver('multicast', () => true)],
  ['both', ringsOver('both', (seed) => seed % 4 === 0)],
]);
