/**
 * Benchmarks the scheduler against Pacemaker's `crm_simulate` on the same CIBs. Both are timed from reading the file to
 * the finished transition graph.
 *
 * Usage: `pnpm bench scheduler [--json] [--only PART] [--limit SECONDS]`.
 *
 * The last line of stdout is a JSON object. Its `runs` cover the reference deployment, a three-node control plane, and
 * clusters from 4 nodes with 125 primitives to 32 nodes with 2,000. Nyx's `ms` is measured in a warm process and
 * `firstMs` is the first run in a process; neither includes process startup. The `crm_simulate` time includes its
 * startup, which is reported as `crmSimulateStartMs`.
 *
 * If `crm_simulate` is unavailable, its results are null and the exit status is 3. If it exceeds the time limit, that
 * result is null, `crmSimulateMissing` gives the reason, and the exit status is not affected.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { CONTROL_PLANE, controlPlaneCib } from './bench/control-plane.ts';
import { crmSimulateMs, haveCrmSimulate, startMs } from './bench/crm-simulate.ts';
import { referenceCib } from './bench/reference-cluster.ts';
import { type Mixture, type Situation, syntheticCib } from './bench/synthetic-cluster.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    only: { type: 'string', default: '' },
    limit: { type: 'string', default: '60' },
  },
});
const limitSeconds = Number(values.limit);
if (!(limitSeconds > 0)) {
  console.error(`--limit must be a positive number of seconds, not ${values.limit}.`);
  process.exit(64);
}

interface Subject {
  readonly cib: string;
  readonly nodes: number;
  readonly resources: number;
  readonly text: () => string;
}

const SITUATIONS: readonly Situation[] = ['empty', 'running', 'node-lost'];
const MIXTURES: readonly Mixture[] = ['plain', 'mixed'];
/** Cluster sizes, as [nodes, primitives]. */
const GROWTH = [
  [4, 125],
  [8, 250],
  [16, 500],
  [32, 1000],
  [32, 2000],
] as const;
const LARGE = [GROWTH[2], GROWTH[4]] as const;

/** The number of primitives in the reference deployment, counting one clone instance per node. */
const REFERENCE_RESOURCES = 8;

const subjects: readonly Subject[] = [
  ...SITUATIONS.map((situation) => ({
    cib: `reference ${situation}`,
    nodes: 2,
    resources: REFERENCE_RESOURCES,
    text: () => referenceCib(situation),
  })),
  ...SITUATIONS.map((situation) => ({
    cib: `control plane ${situation}`,
    nodes: CONTROL_PLANE.nodes,
    resources: CONTROL_PLANE.clones * CONTROL_PLANE.nodes + CONTROL_PLANE.addresses,
    text: () => controlPlaneCib(situation),
  })),
  ...MIXTURES.flatMap((mixture) =>
    SITUATIONS.flatMap((situation) =>
      (situation === 'node-lost' ? LARGE : GROWTH).map(([nodes, primitives]) => ({
        cib: `${nodes}x${primitives} ${mixture} ${situation}`,
        nodes,
        resources: primitives,
        text: () => syntheticCib({ nodes, primitives, mixture, situation }),
      })),
    ),
  ),
];

interface PlanFigures {
  readonly ms: number;
  readonly firstMs: number;
  readonly actions: number;
  readonly edges: number;
  readonly rssMiB: number;
}

const program = join(import.meta.dirname, 'bench', 'measure-plan.ts');
const measurePlan = (file: string): PlanFigures =>
  JSON.parse(execFileSync(process.execPath, [program, file], { encoding: 'utf8', maxBuffer: 1 << 20 }));

const rounded = (value: number | null, digits = 2): number | null =>
  value === null ? null : Number(value.toFixed(digits));

const directory = mkdtempSync(join(tmpdir(), 'nyx-scheduler-bench-'));
process.once('exit', () => rmSync(directory, { recursive: true, force: true }));

function run(subject: Subject, withCrm: boolean) {
  const file = join(directory, 'cib.xml');
  writeFileSync(file, subject.text());
  const own = measurePlan(file);
  const crm = withCrm ? crmSimulateMs(file, limitSeconds * 1000) : null;
  return {
    cib: subject.cib,
    nodes: subject.nodes,
    resources: subject.resources,
    ms: rounded(own.ms),
    crmSimulateMs: rounded(crm),
    rssMiB: rounded(own.rssMiB, 1),
    firstMs: rounded(own.firstMs),
    usPerResourceAndNode: rounded((own.ms * 1000) / (subject.nodes * subject.resources)),
    timesFaster: crm === null ? null : rounded(crm / own.ms, 1),
    crmSimulateMissing: whyMissing(crm, withCrm),
    actions: own.actions,
    edges: own.edges,
  };
}

/** Returns why there is no `crm_simulate` result, or `null` if there is one. */
function whyMissing(crm: number | null, withCrm: boolean): string | null {
  if (crm !== null) return null;
  return withCrm ? `crm_simulate did not finish within ${limitSeconds} s` : 'crm_simulate is not installed';
}

const line = (cells: readonly (string | number | null)[]): string =>
  cells.map((cell, index) => (index === 0 ? String(cell).padEnd(24) : String(cell ?? '-').padStart(11))).join('');

const withCrm = haveCrmSimulate(console.error);
const runs: ReturnType<typeof run>[] = [];
console.log(line(['cluster', 'ms', 'crm_sim ms', 'faster', 'first ms', 'us/res/node', 'RSS MiB', 'actions']));
for (const subject of subjects.filter(({ cib }) => cib.includes(values.only))) {
  const figures = run(subject, withCrm);
  runs.push(figures);
  const { cib, ms, crmSimulateMs: crm, timesFaster, firstMs, usPerResourceAndNode, rssMiB, actions } = figures;
  console.log(line([cib, ms, crm, timesFaster, firstMs, usPerResourceAndNode, rssMiB, actions]));
}
console.log(JSON.stringify({ crmSimulateStartMs: withCrm ? rounded(startMs()) : null, limitSeconds, runs }));
if (!withCrm) {
  console.error('crm_simulate is not installed; install the Debian package pacemaker-cli-utils.');
  process.exitCode = 3;
}
