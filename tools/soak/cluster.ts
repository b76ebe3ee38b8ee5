/**
 * `pnpm soak:cluster --minutes N --nodes N --seed S --burners N`: whole nodes of the lab under what must not be taken for a death, all at
 * once. The processors are saturated, every link loses a fifth of its frames in each direction, and every few seconds all processes of a node stand
 * still for 200 ms. `--burners` is the number of processes that only compute: two a processor, or 0 on a machine that is busy anyway.
 *
 * Needs root. Messages go to standard error; standard output is one JSON object. The exit status is 1 where there was a false alarm.
 */
import { spawn } from 'node:child_process';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { JournalEntry } from '@nyx/crm/contract';
import { spreadOf } from '../bench/statistics.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { SeededNumbers } from '../lab/seeded-numbers.ts';

const LOSS_PERCENT = 20;
const STANDSTILL_S = 0.2;
const BETWEEN_STANDSTILLS_MS = [1_000, 5_000] as const;
/** A link that loses so much may be called down. Whatever else the journal tells of, nothing has happened that could cause it. */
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

/** Each burner has a session of its own, because the kernel shares the processors among sessions first. It ends with this process. */
function startBurners(): void {
  for (let count = 0; count < options.burners; count += 1) {
    spawn('sh', ['-c', `while kill -0 ${process.pid}; do :; done`], { detached: true, stdio: 'ignore' }).unref();
  }
}

const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length;

/** Stops every process of a node and resolves with how long that lasted. In real time, or the load would lengthen the standstill. */
async function standStill({ lab }: ClusterSession, node: string): Promise<number> {
  const script = `from=$EPOCHREALTIME; kill -STOP -1; sleep ${STANDSTILL_S}; kill -CONT -1; echo "$from $EPOCHREALTIME"`;
  const { status, stdout, stderr } = await lab.exec(node, ['chrt', '--fifo', '10', 'bash', '-c', script]);
  if (status !== 0) throw new Error(`${node} was not stopped: ${stderr}`);
  const [from = 0, to = 0] = stdout.split(' ').map(Number);
  return Math.round(1000 * (to - from));
}

async function isolatedNodes({ lab }: ClusterSession): Promise<readonly string[]> {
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
  let isolated: readonly string[] = [];
  while (elapsedMs() < options.minutes * 60_000 && isolated.length === 0) {
    standstillsMs.push(await standStill(session, session.nodes[numbers.below(options.nodes)] ?? ''));
    await pause(numbers.between(...BETWEEN_STANDSTILLS_MS));
    loads.push(Math.round(loadavg()[0] ?? 0));
    for (const entry of await session.eventsAfter(entries.at(-1)?.seq ?? lastEvent)) {
      entries.push(entry);
      process.stderr.write(`${entry.at}  ${entry.kind}: ${entry.message}\n`);
    }
    isolated = await isolatedNodes(session);
  }
  // A cluster that has ceased to answer has an empty journal too.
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
    isolated,
    answering,
    ok: falseAlarms === 0 && isolated.length === 0 && answering === options.nodes,
  };
}

await requirePackages({ ask: false });
const result = await withOwnLab('soak', soak);
process.stdout.write(`${JSON.stringify(result)}\n`);
process.exit(result.ok ? 0 : 1);
