/**
 * Runs one ring process for the soak test. The first argument is its options as JSON. Prints one line once it accepts
 * clients.
 */
import { nodeId, nodeName, silentLog } from '@nyx/foundation';
import { startRing, TIMING_PROFILES } from '@nyx/membership';

/** The options in the first argument. */
export interface SoakNodeArguments {
  readonly index: number;
  /** The IP addresses, indexed by node and then by link. */
  readonly addresses: readonly (readonly string[])[];
  readonly directory: string;
}

const { index, addresses, directory } = JSON.parse(process.argv[2] ?? '{}') as SoakNodeArguments;

const ring = await startRing({
  cluster: 'soak',
  self: nodeName(`node-${index + 1}`),
  nodes: addresses.map((links, each) => ({
    id: nodeId(each + 1),
    name: nodeName(`node-${each + 1}`),
    addresses: links,
  })),
  keys: [new Uint8Array(32).fill(1)],
  timing: TIMING_PROFILES.default,
  quorum: { twoNode: addresses.length === 2, waitForAll: addresses.length === 2 },
  stateDirectory: `${directory}/state-${index}`,
  runDirectory: `${directory}/run-${index}`,
  log: silentLog,
  realtime: { active: false, reason: 'the soak test shares the machine with other processes' },
  manager: () => ({ state: 'down', restarts: 0, reason: 'the soak test runs no manager' }),
});
process.stdout.write(`${JSON.stringify({ up: ring.socketPath })}\n`);
