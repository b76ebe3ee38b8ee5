/** Runs real rings in the test process, with UDP on loopback addresses, files and Unix sockets. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Log, nodeId, nodeName } from '@nyx/foundation';
import { connectRing, type RingClient } from '../src/client/index.ts';
import { type RingOptions, type RunningRing, startRing, TIMING_PROFILES } from '../src/index.ts';
import { loopbackAddress } from './loopback-address.ts';

/** A logger that records its lines. */
export class KeptLog implements Log {
  readonly lines: string[] = [];
  log(level: string, message: string): void {
    this.lines.push(`${level}: ${message}`);
  }
  child(): Log {
    return this;
  }
}

export interface RingUnderTest {
  ring: RunningRing;
  readonly options: RingOptions;
  readonly log: KeptLog;
  readonly client: () => Promise<RingClient>;
}

/** Timing that tolerates a machine running many tests at once. */
export const TOLERANT_TIMING = {
  ...TIMING_PROFILES.default,
  suspicionTimeoutMs: 1500,
  tokenTimeoutMs: 3000,
  consensusTimeoutMs: 3600,
};

/** A test fixture of rings that share a node list. `close` removes everything. */
export class RingFixture {
  readonly directory = mkdtempSync(join(tmpdir(), 'nyx-rings-'));
  readonly rings: RingUnderTest[] = [];
  readonly #clients: RingClient[] = [];
  readonly #nodeCount: number;

  constructor(nodeCount: number) {
    this.#nodeCount = nodeCount;
  }

  /** Starts the ring of node `index`, with optional overrides. */
  async start(index: number, changes: Partial<RingOptions> = {}): Promise<RingUnderTest> {
    const log = new KeptLog();
    const options: RingOptions = {
      cluster: 'test',
      self: nodeName(`node-${index + 1}`),
      nodes: Array.from({ length: this.#nodeCount }, (_, each) => ({
        id: nodeId(each + 1),
        name: nodeName(`node-${each + 1}`),
        addresses: [loopbackAddress(each, 0), loopbackAddress(each, 1)],
      })),
      port: 15_405,
      keys: [new Uint8Array(32).fill(1)],
      timing: TOLERANT_TIMING,
      quorum: { twoNode: this.#nodeCount === 2, waitForAll: this.#nodeCount === 2 },
      stateDirectory: join(this.directory, `state-${index}`),
      runDirectory: join(this.directory, `run-${index}`),
      log,
      realtime: { active: false, reason: 'a test' },
      manager: () => ({ state: 'down', restarts: 0, reason: 'no manager in this test' }),
      ...changes,
    };
    const ring = await startRing(options);
    const under: RingUnderTest = { ring, options, log, client: () => this.connect(ring.socketPath) };
    this.rings.push(under);
    return under;
  }

  /** Starts all nodes. */
  async startAll(changes: Partial<RingOptions> = {}): Promise<readonly RingUnderTest[]> {
    const rings: RingUnderTest[] = [];
    for (let index = 0; index < this.#nodeCount; index += 1) rings.push(await this.start(index, changes));
    return rings;
  }

  async connect(socketPath: string): Promise<RingClient> {
    const client = await connectRing({ socketPath });
    this.#clients.push(client);
    return client;
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    for (const { ring } of this.rings) await ring.close();
    rmSync(this.directory, { recursive: true, force: true });
  }
}

const POLL_MS = 5;

/** Polls until `isReached` is true. After `deadlineMs`, throws with the output of `describe`. */
export async function reached(isReached: () => boolean, describe: () => unknown, deadlineMs = 30_000): Promise<void> {
  const startMs = performance.now();
  while (!isReached()) {
    if (performance.now() - startMs > deadlineMs) {
      throw new Error(`not reached within ${deadlineMs} ms: ${JSON.stringify(describe(), null, 1)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** Returns the names of a ring's current members. */
export const membersOf = ({ ring }: RingUnderTest): readonly string[] =>
  ring.status().membership.configuration.members.map((member) => member.name);
