/**
 * `pnpm soak stress --minutes N --nodes N --seed S --burners N` checks that stress is not mistaken for a node failure.
 * All at once, it saturates the CPUs, drops 20 % of the frames on each cluster link in both directions, and freezes a
 * node for 200 ms every few seconds. `--burners` is the number of busy-loop processes: two per CPU by default; use 0 on
 * a machine that is already busy.
 *
 * Requires root. Prints progress to stderr and one JSON object to stdout. Exits with 1 after a false alarm.
 */
import { spawn } from 'node:child_process';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { JournalEntry } from '@nyx/contract';
import { spreadOf } from '../bench/statistics.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { SeededNumbers } from '../lab/seeded-numbers.ts';

const LOSS_PERCENT = 20;
const STANDSTILL_S = 0.2;
const BETWEEN_STANDSTILLS_MS = [1_000, 5_000] as const;
/**
 * The events that are expected, because a link with this much loss may be reported as down. Any other event is a false
 * alarm.
 */
const NO_ALARMS: readonly JournalEntry['kind'][] = ['link-down', 'link-up'];

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '30' },
    nodes: { type: 'string', default: '2' },
    seed: { type: 'string', default: '1' },
    burners: { type: 'string', default: String(2 * availableParallelism()) },
  },
});
const options = {
  minutes: Number(values.minutes),
  nodes: Number(values.nodes),
  seed: Number(values.seed),
  burners: Number(values.burners),
};

/**
 * Starts the busy-loop processes, which exit with this process. Each gets its own session, because the kernel divides
 * CPU time among sessions first.
 */
function startBurners(): void {
  for (let count = 0; count < options.burners; count += 1) {
    spawn('sh', ['-c', `while kill -0 ${process.pid}; do :; done`], { detached: true, stdio: 'ignore' }).unref();
  }
}

const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length;

/**
 * Briefly freezes all processes of a node and returns the actual duration in ms. Runs at realtime priority so that the
 * load does not prolong the freeze.
 */
async function standStill({ lab }: ClusterSession, node: string): Promise<number> {
  const script = `from=$EPOCHREALTIME; kill -STOP -1; sleep ${STANDSTILL_S}; kill -CONT -1; echo "$from $EPOCHREALTIME"`;
  const { status, stdout, stderr } = await lab.exec(node, ['chrt', '--fifo', '10', 'bash', '-c', script]);
  if (status !== 0) throw new Error(`could not freeze ${node}: ${stderr}`);
  const [from = 0, to = 0] = stdout.split(' ').map(Number);
  return Math.round(1000 * (to - from));
}

async function fencedNodes({ lab }: ClusterSession): Promise<readonly string[]> {
  const { machines } = await lab.status();
  return machines.filter(({ power, boots }) => power === 'off' || boots > 1).map(({ name }) => name);
}

async function soak(directory: LabDirectory) {
  const session = await ClusterSession.begin(directory, { nodes: options.nodes, fencingTakesSeconds: 0, owned: true });
  const { lastEvent } = await session.untilServing();
  await session.watch.end();
  const loss = { peer: null, networks: ['link-0', 'link-1'], percent: LOSS_PERCENT, oneWay: true } as const;
  for (const node of session.nodes) await session.lab.request({ command: 'fault', node, ...loss });
  startBurners();
  const numbers = new SeededNumbers(options.seed);
  const begin = { atMs: performance.now(), idleMs: idleMs() };
  const elapsedMs = () => performance.now() - begin.atMs;
  const entries: JournalEntry[] = [];
  const standstillsMs: number[] = [];
  const loads: number[] = [];
  let fenced: readonly string[] = [];
  while (elapsedMs() < options.minutes * 60_000 && fenced.length === 0) {
    standstillsMs.push(await standStill(session, session.nodes[numbers.below(options.nodes)] ?? ''));
    await pause(numbers.between(...BETWEEN_STANDSTILLS_MS));
    loads.push(Math.round(loadavg()[0] ?? 0));
    for (const entry of await session.eventsAfter(entries.at(-1)?.seq ?? lastEvent)) {
      entries.push(entry);
      process.stderr.write(`${entry.at}  ${entry.kind}: ${entry.message}\n`);
    }
    fenced = await fencedNodes(session);
  }
  // Check that the nodes still respond, because a hung cluster would also report no events.
  const answering = (await session.statuses()).length;
  const falseAlarms = entries.filter(({ kind }) => !NO_ALARMS.includes(kind)).length;
  return {
    ...options,
    idlePercent: Math.round((100 * (idleMs() - begin.idleMs)) / elapsedMs()),
    load: spreadOf(loads),
    standstills: standstillsMs.length,
    standstillMs: spreadOf(standstillsMs),
    linksDown: entries.filter(({ kind }) => kind === 'link-down').length,
    falseAlarms,
    fenced,
    answering,
    ok: falseAlarms === 0 && fenced.length === 0 && answering === options.nodes,
  };
}

await requirePackages({ ask: false });
const result = await withOwnLab('soak', soak);
process.stdout.write(`${JSON.stringify(result)}\n`);
process.exit(result.ok ? 0 : 1);
