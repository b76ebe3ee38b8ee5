/**
 * Benchmarks the ring against Corosync, one after the other on the same testbed. The last line of stdout is a JSON
 * object.
 *
 * Options, with defaults:
 * - `--deaths N`: node failures per ring and profile (20)
 * - `--minutes M`: duration of the load test (10)
 * - `--seconds S`: duration of the idle test (60)
 * - `--duration MS`: duration of each throughput test (4000)
 * - `--nodes N,N`: ring sizes of the throughput tests (2,3,5,16)
 * - `--bytes B,B`: message sizes of the throughput tests (64,1024,8192,65536)
 * - `--only PART,PART`: run only these parts
 * - `--quick`: use 3 failures, 1 minute, 20 seconds and 1500 ms, which takes ten minutes instead of two hours
 *
 * Requires root for the namespaces. On Debian it installs Corosync and its client's build dependencies. If Corosync is
 * unavailable, its results are null and the exit status is 3.
 */
import { execFileSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import type { TimingProfile } from '../src/index.ts';
import { type Contender, CorosyncContender, NyxContender } from './contenders.ts';
import { detectionMs, falseAlarms, idleCost, median, roundTripUs, saturate, throughput } from './measurements.ts';
import { RingTestbed } from './testbed.ts';

const PARTS = ['detection', 'false-alarms', 'under-load', 'throughput', 'round-trip', 'idle'] as const;

const { values } = parseArgs({
  options: {
    json: { type: 'boolean' },
    quick: { type: 'boolean', default: false },
    deaths: { type: 'string' },
    minutes: { type: 'string' },
    seconds: { type: 'string' },
    duration: { type: 'string' },
    nodes: { type: 'string', default: '2,3,5,16' },
    bytes: { type: 'string', default: '64,1024,8192,65536' },
    only: { type: 'string', default: PARTS.join() },
    'without-corosync': { type: 'boolean', default: false },
  },
});
const amounts = values.quick
  ? { deaths: 3, minutes: 1, seconds: 20, durationMs: 1500 }
  : { deaths: 20, minutes: 10, seconds: 60, durationMs: 4000 };
const deathCount = Number(values.deaths ?? amounts.deaths);
const loadMinutes = Number(values.minutes ?? amounts.minutes);
const idleSeconds = Number(values.seconds ?? amounts.seconds);
const durationMs = Number(values.duration ?? amounts.durationMs);
const nodeCounts = values.nodes.split(',').map(Number);
const lengths = values.bytes.split(',').map(Number);
if (![...nodeCounts, ...lengths].every((number) => Number.isInteger(number) && number > 1)) {
  console.error('--nodes and --bytes take whole numbers above 1, separated by commas.');
  process.exit(64);
}
const parts = new Set(values.only.split(','));
const unknown = [...parts].filter((part) => !(PARTS as readonly string[]).includes(part));
if (unknown.length > 0) {
  console.error(`Unknown part for --only: ${unknown.join(', ')}. Use: ${PARTS.join(', ')}.`);
  process.exit(64);
}
if (process.getuid?.() !== 0) {
  console.error('The benchmark creates network namespaces. Run it as root.');
  process.exit(3);
}

const say = (words: string): void => console.error(words);

/** Returns true if Corosync is available, installing it first if necessary without starting it. */
function haveCorosync(): boolean {
  if (values['without-corosync']) return false;
  try {
    execFileSync('sh', ['-c', 'command -v corosync gcc && test -e /usr/include/corosync/cpg.h'], { stdio: 'ignore' });
    return true;
  } catch {
    say('installing corosync, libcpg-dev and gcc');
  }
  try {
    const environment = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
    const packages = ['corosync', 'libcpg-dev', 'gcc', 'libc6-dev'];
    execFileSync('apt-get', ['install', '-y', '--no-install-recommends', ...packages], {
      stdio: 'ignore',
      env: environment,
    });
    return true;
  } catch {
    say('cannot install Corosync, so its results will be null');
    return false;
  }
}

const isRealtimeAllowed = ((): boolean => {
  try {
    execFileSync('chrt', ['-r', '2', 'true'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
})();

type Make<Made = Contender> = (testbed: RingTestbed) => Made;
const nyx =
  (timing: TimingProfile = 'default', isRealtime = isRealtimeAllowed): Make =>
  (testbed) =>
    new NyxContender(testbed, { timing, isRealtime, isMulticast: false });
const nyxMulticast = (testbed: RingTestbed): NyxContender =>
  new NyxContender(testbed, { timing: 'default', isRealtime: isRealtimeAllowed, isMulticast: true });
const corosync: Make | null = haveCorosync() ? (testbed) => new CorosyncContender(testbed) : null;

/** Removes the running system under test and its testbed. */
let cleanUp = (): void => {};
for (const signal of ['SIGINT', 'SIGTERM'] as const) {
  process.on(signal, () => {
    cleanUp();
    process.exit(1);
  });
}

/**
 * Runs one measurement on a fresh testbed. Returns `null` if the system is unavailable or the part was not selected.
 */
async function measured<Result, Made extends Contender>(
  name: string,
  part: (typeof PARTS)[number],
  nodeCount: number,
  make: Make<Made> | null,
  measure: (testbed: RingTestbed, contender: Made) => Promise<Result>,
): Promise<Result | null> {
  if (!parts.has(part) || make === null) return null;
  say(`${part}: ${name}, ${nodeCount} nodes`);
  const testbed = new RingTestbed(nodeCount);
  const contender = make(testbed);
  cleanUp = () => {
    cleanUp = () => {};
    contender.close();
    testbed.remove();
  };
  try {
    const result = await measure(testbed, contender);
    say(`  ${JSON.stringify(result instanceof Map ? Object.fromEntries(result) : result)}`);
    return result;
  } finally {
    cleanUp();
  }
}

async function detection(name: string, make: Make | null): Promise<{ readonly medianMs: number | null }> {
  const took: number[] = [];
  for (const nodeCount of [2, 5]) {
    took.push(
      ...((await measured(name, 'detection', nodeCount, make, (testbed, it) => detectionMs(testbed, it, deathCount))) ??
        []),
    );
  }
  return { medianMs: median(took) };
}

async function load(): Promise<{ falseAlarms: number | null; underLoad: object }> {
  const runs = [];
  for (const isRealtime of isRealtimeAllowed ? [true, false] : [false]) {
    const name = isRealtime ? 'Nyx in realtime' : 'Nyx without realtime';
    const run = await measured(name, 'false-alarms', 2, nyx('default', isRealtime), (testbed, it) =>
      falseAlarms(testbed, it, loadMinutes, isRealtimeAllowed),
    );
    if (run) runs.push(run);
  }
  const deaths = await measured(
    'Nyx without realtime, saturated',
    'under-load',
    2,
    nyx('default', false),
    async (testbed, it) => {
      const endLoad = saturate();
      try {
        return await detectionMs(testbed, it, deathCount);
      } finally {
        endLoad();
      }
    },
  );
  return {
    falseAlarms: runs.length === 0 ? null : runs.reduce((sum, run) => sum + run.changes, 0),
    underLoad: {
      detectionMedianMs: median(deaths ?? []),
      widestSuspicionMs: runs.length === 0 ? null : Math.max(...runs.map((run) => run.widestSuspicionMs)),
    },
  };
}

async function rates(): Promise<readonly object[]> {
  const rows: object[] = [];
  for (const nodes of nodeCounts) {
    const ask = (testbed: RingTestbed, it: Contender) => throughput(testbed, it, lengths, durationMs);
    const own = await measured('Nyx', 'throughput', nodes, nyx(), ask);
    const multicast = await measured('Nyx, multicast', 'throughput', nodes, nyxMulticast, async (testbed, it) => ({
      perSecond: Object.fromEntries(await ask(testbed, it)),
      share: await it.multicastShare(),
    }));
    const other = await measured('Corosync', 'throughput', nodes, corosync, ask);
    for (const bytes of lengths) {
      rows.push({
        nodes,
        bytes,
        perSecond: own?.get(bytes) ?? null,
        multicastPerSecond: multicast?.perSecond[bytes] ?? null,
        multicastShare: multicast?.share ?? null,
        corosyncPerSecond: other?.get(bytes) ?? null,
      });
    }
  }
  return rows;
}

const ROUND_TRIPS = 2000;
const trip = (testbed: RingTestbed, it: Contender) => roundTripUs(testbed, it, ROUND_TRIPS);
const result = {
  detection: {
    default: await detection('Nyx', nyx()),
    fast: await detection('Nyx, fast', nyx('fast')),
    corosync: await detection('Corosync', corosync),
  },
  ...(await load()),
  throughput: await rates(),
  roundTripUs: {
    ...((await measured('Nyx', 'round-trip', 2, nyx(), trip)) ?? { p50: null, p99: null }),
    multicastP50: (await measured('Nyx, multicast', 'round-trip', 2, nyxMulticast, trip))?.p50 ?? null,
    corosyncP50: (await measured('Corosync', 'round-trip', 2, corosync, trip))?.p50 ?? null,
  },
  idle: (await measured('Nyx', 'idle', 2, nyx(), (testbed, it) => idleCost(testbed, it, idleSeconds))) ?? {
    cpuSecondsPerMinute: null,
    pssMiB: null,
  },
};
console.log(JSON.stringify(result));
if (corosync === null) say('Corosync was not measured. Install the Debian packages corosync and libcpg-dev.');
process.exit(corosync === null ? 3 : 0);
