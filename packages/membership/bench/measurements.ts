/** The benchmark's measurements, one function each. The suffix of a name gives its time unit. */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Contender, MembersLine } from './contenders.ts';
import type { LineProcess } from './line-process.ts';
import type { RingTestbed } from './testbed.ts';

const FORMING_DEADLINE_MS = 60_000;
const NOTICE_DEADLINE_MS = 60_000;
const CLOCK_TICKS_PER_SECOND = 100;

export function median(values: readonly number[]): number | null {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted[Math.floor(sorted.length / 2)];
  return middle === undefined ? null : Math.round(middle * 10) / 10;
}

/**
 * Starts all nodes and returns one watching client per node. Each node needs one, because Corosync's client sees only
 * group members.
 */
async function startAll(testbed: RingTestbed, contender: Contender): Promise<LineProcess<MembersLine>[]> {
  for (let index = 0; index < testbed.nodeCount; index += 1) await contender.start(index);
  return Array.from({ length: testbed.nodeCount }, (_, index) => contender.watch(index));
}

/** Starts all nodes, waits until the first node sees them all, and returns that node's watcher. */
async function formed(testbed: RingTestbed, contender: Contender): Promise<LineProcess<MembersLine>> {
  const [watcher] = await startAll(testbed, contender);
  if (!watcher) throw new Error('a testbed has at least one node');
  await settled(watcher, testbed.nodeCount);
  return watcher;
}

const hasAll = (count: number, sinceMs: number) => (line: MembersLine) =>
  line.members?.length === count && (line.atMs ?? 0) >= sinceMs;

/** Waits until the watcher's latest output shows `count` members. */
async function settled(watcher: LineProcess<MembersLine>, count: number): Promise<void> {
  const isSettled = (): boolean => watcher.lines.findLast((line) => line.members)?.members?.length === count;
  await watcher.line(isSettled, FORMING_DEADLINE_MS);
}

/**
 * Kills the last node repeatedly. Returns the time from each kill until a client on the first node sees the new
 * membership.
 */
export async function detectionMs(
  testbed: RingTestbed,
  contender: Contender,
  deaths: number,
): Promise<readonly number[]> {
  const watchers = await startAll(testbed, contender);
  const victim = testbed.nodeCount - 1;
  const took: number[] = [];
  for (let death = 0; death < deaths; death += 1) {
    const [watcher] = watchers as [LineProcess<MembersLine>];
    await settled(watcher, testbed.nodeCount);
    // Use a random delay, so that the simulated node failures are not correlated with the ring's timers.
    await delay(300 + Math.random() * 700);
    const diedAtMs = Date.now();
    // The ports go down first, so that the peers see no sign of the exit.
    testbed.setPorts(victim, 'down');
    const cutMs = Date.now() - diedAtMs;
    contender.kill(victim);
    const noticed = await watcher.line(hasAll(testbed.nodeCount - 1, diedAtMs), NOTICE_DEADLINE_MS);
    const noticedMs = (noticed.atMs ?? 0) - diedAtMs;
    took.push(noticedMs);
    const others = watcher.lines.flatMap(({ members, atMs }) => (members && (atMs ?? 0) >= diedAtMs ? [members] : []));
    console.error(
      `  failure ${death + 1}: ${Math.round(noticedMs)} ms (${cutMs} ms to take the ports down); ` +
        `members ${others.join(' then ')}`,
    );
    testbed.setPorts(victim, 'up');
    await contender.start(victim);
    watchers[victim] = contender.watch(victim);
  }
  return took;
}

/** Cleanup functions that stop the load generators if the benchmark exits early. */
const endings = new Set<() => void>();
process.once('exit', () => {
  for (const end of endings) end();
});

/** Wraps `end` so that it runs exactly once: when the result is called, or else at process exit. */
function untilEnded(end: () => void): () => void {
  const endOnce = (): void => {
    if (endings.delete(endOnce)) end();
  };
  endings.add(endOnce);
  return endOnce;
}

/** Saturates all CPUs with normal-priority processes. Returns a function that stops them. */
export function saturate(): () => void {
  const programs: ChildProcess[] = Array.from({ length: availableParallelism() * 2 }, () =>
    spawn(process.execPath, ['-e', 'for (;;) Math.sqrt(2);'], { stdio: 'ignore' }),
  );
  return untilEnded(() => {
    for (const program of programs) program.kill('SIGKILL');
  });
}

/** Shell loop that stops process `$1` for 200 ms every 5 s. */
const HICCUPS = 'while sleep 4.8; do kill -STOP "$1"; sleep 0.2; kill -CONT "$1"; done';

/**
 * Stops a process for 200 ms every 5 s, and returns a function that ends this. The loop runs at a higher real-time
 * priority than the rings, or a late SIGCONT would lengthen the stalls.
 */
function hiccups(pid: number, isRealtimeAllowed: boolean): () => void {
  const [program, ...priority] = isRealtimeAllowed ? ['chrt', '-r', '10', 'sh'] : ['sh'];
  const words = [...priority, '-c', HICCUPS, 'hiccups', String(pid)];
  const loop = spawn(program as string, words, { stdio: 'ignore', detached: true });
  return untilEnded(() => {
    // Kill the process group, which includes the loop's `sleep`.
    if (loop.pid !== undefined) process.kill(-loop.pid, 'SIGKILL');
    try {
      process.kill(pid, 'SIGCONT');
    } catch {
      // The ring process has already exited.
    }
  });
}

/** Counts membership changes on a saturated host during `minutes`, and records the highest suspicion timeout. */
export async function falseAlarms(
  testbed: RingTestbed,
  contender: Contender,
  minutes: number,
  isRealtimeAllowed: boolean,
): Promise<{ readonly changes: number; readonly widestSuspicionMs: number }> {
  const watcher = await formed(testbed, contender);
  const health = contender.client<{ readonly suspicionTimeoutMs?: number }>(0, 'health');
  const before = watcher.lines.length;
  const endLoad = saturate();
  const endHiccups = hiccups(contender.pid(testbed.nodeCount - 1), isRealtimeAllowed);
  await delay(minutes * 60_000);
  endHiccups();
  endLoad();
  const widest = Math.max(0, ...health.lines.map((line) => line.suspicionTimeoutMs ?? 0));
  return { changes: watcher.lines.length - before, widestSuspicionMs: widest };
}

/** Measures client-to-client throughput in agreed messages per second, for each message size. */
export async function throughput(
  testbed: RingTestbed,
  contender: Contender,
  lengths: readonly number[],
  durationMs: number,
): Promise<ReadonlyMap<number, number>> {
  await formed(testbed, contender);
  for (let index = 1; index < testbed.nodeCount; index += 1) {
    await contender.client<MembersLine>(index, 'receive').line(({ up }) => up !== undefined, FORMING_DEADLINE_MS);
  }
  const rates = new Map<number, number>();
  for (const length of lengths) {
    const sender = contender.client<{ readonly perSecond?: number }>(0, 'send', String(length), String(durationMs));
    const { perSecond = 0 } = await sender.line(
      (line) => line.perSecond !== undefined,
      durationMs + FORMING_DEADLINE_MS,
    );
    rates.set(length, Math.round(perSecond));
  }
  return rates;
}

export interface RoundTrip {
  readonly p50: number;
  readonly p99: number;
}

/** Measures the round-trip time of small messages between clients on two nodes, in microseconds. */
export async function roundTripUs(testbed: RingTestbed, contender: Contender, count: number): Promise<RoundTrip> {
  await formed(testbed, contender);
  await contender.client<MembersLine>(1, 'receive').line(({ up }) => up !== undefined, FORMING_DEADLINE_MS);
  const pinger = contender.client<Partial<RoundTrip>>(0, 'round-trip', String(count));
  const { p50 = 0, p99 = 0 } = await pinger.line((line) => line.p50 !== undefined, FORMING_DEADLINE_MS);
  return { p50: Math.round(p50), p99: Math.round(p99) };
}

const cpuSeconds = (pid: number): number => {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) / CLOCK_TICKS_PER_SECOND;
};

const pssMiB = (pid: number): number => {
  const kibibytes = /^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1];
  return Math.round(Number(kibibytes) / 102.4) / 10;
};

/** Measures an idle ring's CPU time per minute and its memory usage. */
export async function idleCost(
  testbed: RingTestbed,
  contender: Contender,
  seconds: number,
): Promise<{ readonly cpuSecondsPerMinute: number; readonly pssMiB: number }> {
  const watcher = await formed(testbed, contender);
  watcher.kill();
  await delay(5000);
  const pid = contender.pid(0);
  const before = cpuSeconds(pid);
  await delay(seconds * 1000);
  const used = ((cpuSeconds(pid) - before) * 60) / seconds;
  return { cpuSecondsPerMinute: Math.round(used * 100) / 100, pssMiB: pssMiB(pid) };
}
