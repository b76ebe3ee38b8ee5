/** The command-line options of `pnpm sim`. */
import { parseArgs } from 'node:util';
import { errorMessage } from '@nyx/foundation';
import { RINGS, RINGS_BY_TRANSPORT, type WorldKind } from './worlds.ts';

const MATRIX_NAMES = ['failures', 'interruptions', 'sick-hosts', 'procedures', 'recoveries'] as const;

/** The cells of a matrix to run. */
export interface MatrixSelection {
  readonly name: (typeof MATRIX_NAMES)[number];
  /** Run only this one of `parts` parts, counted from 1. */
  readonly part: number;
  readonly parts: number;
  /** The name of a cell, or its first coordinates. `*` stands for any value of a coordinate. */
  readonly cell: string | null;
}

export interface CommandOptions {
  readonly kind: WorldKind;
  readonly from: number;
  readonly count: number;
  /** Run a single seed and print its trace. */
  readonly single: boolean;
  readonly scenario: string | null;
  readonly json: boolean;
  readonly jobs: number;
  /** The name of a mutant to apply to the sources. */
  readonly mutant: string | null;
  /** Stop at the first violation, without minimizing or tracing it. */
  readonly untilViolation: boolean;
  /** The path of a cluster script to run instead of seeds. */
  readonly script: string | null;
  readonly matrix: MatrixSelection | null;
  /** The names of the mutants to check; empty for all, `null` without `--mutants`. */
  readonly mutants: readonly string[] | null;
}

/** Loads the simulations of whole clusters on demand. Loading the manager takes longer than most ring seeds. */
const loadClusterWorlds = () => import('./cluster-worlds.ts');

export async function usage(): Promise<string> {
  const { CLUSTERS, SYSTEMATIC } = await loadClusterWorlds();
  return `Usage: pnpm sim [--cluster] [--seeds N] [--from S] [--scenario NAME] [--json] [--jobs N] [--mutant NAME]
                [--until-violation] [--transport NAME]
       pnpm sim [--cluster] --seed S [--scenario NAME]
       pnpm sim --systematic [--scenario NAME] [--seeds N] [--from S] [--seed S] [--jobs N]
       pnpm sim --matrix NAME [--part K/N] [--cell NAME] [--jobs N] [--json]
       pnpm sim --script FILE
       pnpm sim [--cluster | --transport NAME] --mutants [NAME...] [--jobs N]

  --cluster        Simulate whole clusters: managers, agents, fence devices and operators (default: rings only)
  --systematic     Interrupt transitions of whole clusters with every fault at every message boundary
  --matrix NAME    failures: every agent failure with every on-fail policy;
                   interruptions: every command and node fault during every operation;
                   sick-hosts: bad disks and failing launches with every further fault;
                   procedures: every documented procedure with a fault in each phase;
                   recoveries: a host with unreplicated writes returns after a forced recovery
  --part K/N       Run only part K of N of the matrix
  --cell NAME      Run one cell and print its trace, or all cells that match a pattern such as 'clone/*/hangs'
  --seeds N        Run N seeds (default: 100; with --systematic: all)
  --from S         Start at seed S (default: 1)
  --seed S         Run one seed and print its full trace
  --scenario NAME  ${RINGS.scenarioNames.join(', ')};
                   with --cluster: ${CLUSTERS.scenarioNames.join(', ')};
                   with --systematic: ${SYSTEMATIC.scenarioNames.join(', ')}
  --transport NAME unicast (default), multicast, or both (multicast for every fourth seed); rings only
  --help           Print this text
  --json           Print only the JSON summary
  --jobs N         Use N processes (default: 1)
  --until-violation  Stop at the first violation, without minimizing or tracing it
  --mutant NAME    Apply a mutant from packages/simulator/mutants to this run
  --script FILE    Run a script of cluster events and expectations; see packages/simulator/test/clusters
  --mutants        Check that the named mutants (default: all) are caught; with --cluster: all that need a cluster`;
}

/** Returns the selected simulation, or an error message. */
async function kindOf(flags: {
  readonly cluster?: boolean;
  readonly systematic?: boolean;
  readonly transport?: string;
}): Promise<WorldKind | string> {
  if (flags.transport !== undefined) {
    if (flags.cluster || flags.systematic) return '--transport applies only to rings; omit --cluster and --systematic';
    const names = [...RINGS_BY_TRANSPORT.keys()].join(', ');
    return RINGS_BY_TRANSPORT.get(flags.transport) ?? `unknown transport ${flags.transport}; choose one of ${names}`;
  }
  if (flags.systematic === true) return (await loadClusterWorlds()).SYSTEMATIC;
  return flags.cluster === true ? (await loadClusterWorlds()).CLUSTERS : RINGS;
}

/** Returns the selected cells, `null` without `--matrix`, or an error message. */
function matrixOf(flags: Partial<Record<'matrix' | 'part' | 'cell', string>>): MatrixSelection | string | null {
  if (flags.matrix === undefined) return (flags.part ?? flags.cell) ? '--part and --cell need --matrix' : null;
  const name = MATRIX_NAMES.find((each) => each === flags.matrix);
  if (!name) return `unknown matrix ${flags.matrix}; choose one of ${MATRIX_NAMES.join(', ')}`;
  const [, part = 0, parts = 0] = /^(\d+)\/(\d+)$/.exec(flags.part ?? '1/1')?.map(Number) ?? [];
  if (part < 1 || part > parts) return `--part must be K/N with K from 1 to N, not ${flags.part}`;
  return { name, part, parts, cell: flags.cell ?? null };
}

/** Returns the parsed options, or an error message if they are invalid. */
export async function readSimulationOptions(args: readonly string[]): Promise<CommandOptions | string> {
  const known = {
    cluster: { type: 'boolean' },
    systematic: { type: 'boolean' },
    seeds: { type: 'string' },
    from: { type: 'string' },
    seed: { type: 'string' },
    scenario: { type: 'string' },
    transport: { type: 'string' },
    jobs: { type: 'string' },
    mutant: { type: 'string' },
    script: { type: 'string' },
    matrix: { type: 'string' },
    part: { type: 'string' },
    cell: { type: 'string' },
    json: { type: 'boolean' },
    'until-violation': { type: 'boolean' },
    mutants: { type: 'boolean' },
  } as const;
  let parsed: ReturnType<typeof parse>;
  const parse = () =>
    parseArgs({
      args: [...args].filter((arg) => arg !== '--'),
      options: known,
      allowPositionals: args.includes('--mutants'),
    });
  try {
    parsed = parse();
  } catch (error) {
    return errorMessage(error);
  }
  const { values, positionals } = parsed;
  const numbers: { seeds?: number; from?: number; seed?: number; jobs?: number } = {};
  for (const name of ['seeds', 'from', 'seed', 'jobs'] as const) {
    const text = values[name];
    if (text === undefined) continue;
    if (!/^\d+$/.test(text)) return `--${name} must be a whole number, not ${text}`;
    numbers[name] = Number(text);
  }
  const scenario = values.scenario ?? null;
  const kind = await kindOf(values);
  if (typeof kind === 'string') return kind;
  if (scenario !== null && !kind.scenarioNames.includes(scenario)) {
    return `unknown scenario ${scenario}; choose one of ${kind.scenarioNames.join(', ')}`;
  }
  const matrix = matrixOf(values);
  if (typeof matrix === 'string') return matrix;
  const single = numbers.seed !== undefined;
  return {
    kind,
    from: numbers.seed ?? numbers.from ?? 1,
    count: single ? 1 : (numbers.seeds ?? kind.size?.(scenario) ?? 100),
    single,
    scenario,
    json: values.json === true,
    jobs: Math.max(1, numbers.jobs ?? 1),
    mutant: values.mutant ?? null,
    script: values.script ?? null,
    matrix,
    untilViolation: values['until-violation'] === true,
    mutants: values.mutants === true ? positionals : null,
  };
}
