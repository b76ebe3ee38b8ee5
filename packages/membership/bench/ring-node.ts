/**
 * Runs one ring node for the benchmark or the soak test. The first argument contains the options as JSON. Prints `up`
 * once it accepts clients.
 */
import { nodeId, nodeName, silentLog } from '@nyx/foundation';
import { startRing, TIMING_PROFILES, type TimingProfile } from '../src/index.ts';

/** The options in the first argument. */
export interface RingNodeArguments {
  readonly index: number;
  /** Addresses, indexed by node and then by link. */
  readonly addresses: readonly (readonly string[])[];
  readonly directory: string;
  readonly timing: TimingProfile;
  readonly isMulticast: boolean;
  readonly waitForAll: boolean;
}

const { index, addresses, directory, timing, isMulticast, waitForAll } = JSON.parse(
  process.argv[2] ?? '{}',
) as RingNodeArguments;

const ring = await startRing({
  cluster: 'bench',
  self: nodeName(`node-${index + 1}`),
  nodes: addresses.map((links, each) => ({
    id: nodeId(each + 1),
    name: nodeName(`node-${each + 1}`),
    addresses: links,
  })),
  keys: [new Uint8Array(32).fill(1)],
  timing: TIMING_PROFILES[timing],
  port: 27_405,
  multicast: isMulticast ? { group: null, port: null, ttl: 1 } : null,
  quorum: { twoNode: addresses.length === 2, waitForAll },
  stateDirectory: `${directory}/state-${index}`,
  runDirectory: `${directory}/run-${index}`,
  log: silentLog,
  realtime: { active: false, reason: 'left to the testbed' },
  manager: () => ({ state: 'down', restarts: 0, reason: 'no manager in the testbed' }),
});
process.stdout.write(`${JSON.stringify({ up: ring.socketPath })}\n`);
