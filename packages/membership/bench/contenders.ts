/** The two systems under test, Nyx and Corosync, behind one interface for starting, killing and querying nodes. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connectRing } from '../src/client/index.ts';
import type { TimingProfile } from '../src/index.ts';
import { LineProcess } from './line-process.ts';
import { buildPrograms, type Programs } from './programs.ts';
import type { RingNodeArguments } from './ring-node.ts';
import type { RingTestbed } from './testbed.ts';

const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** The line that a watching client prints on each membership change. */
export interface MembersLine {
  readonly members?: readonly number[];
  /** The wall-clock time of the membership change, in milliseconds. */
  readonly atMs?: number;
  readonly up?: string;
}

export interface Contender {
  /** Starts a node and resolves once it accepts clients. */
  start(index: number): Promise<void>;
  /** Returns the PID of the node's ring process, for measuring its resource usage. */
  pid(index: number): number;
  /** Watches the membership as seen by node `index`. */
  watch(index: number): LineProcess<MembersLine>;
  /** Starts a group client on node `index`. See group-client.ts for the arguments. */
  client<Line>(index: number, ...words: string[]): LineProcess<Line>;
  /** Kills all processes of a node. */
  kill(index: number): void;
  /** Kills all processes and removes the temporary files. */
  close(): void;
}

const START_DEADLINE_MS = 30_000;

abstract class NodesInNamespaces {
  protected readonly testbed: RingTestbed;
  protected readonly directory = mkdtempSync(join(tmpdir(), 'nyxbench-'));
  protected readonly nodes = new Map<number, LineProcess<MembersLine>>();
  readonly #clients: { readonly index: number; readonly process: LineProcess<unknown> }[] = [];

  constructor(testbed: RingTestbed) {
    this.testbed = testbed;
  }

  kill(index: number): void {
    this.nodes.get(index)?.kill();
    for (const client of this.#clients) if (client.index === index) client.process.kill();
  }

  close(): void {
    for (let index = 0; index < this.testbed.nodeCount; index += 1) this.kill(index);
    rmSync(this.directory, { recursive: true, force: true });
  }

  protected remember<Line>(index: number, process: LineProcess<Line>): LineProcess<Line> {
    this.#clients.push({ index, process });
    return process;
  }
}

export interface NyxOptions {
  readonly timing: TimingProfile;
  readonly isMulticast: boolean;
  /** Use real-time scheduling, as nyxd does if the host allows it. */
  readonly isRealtime: boolean;
}

export class NyxContender extends NodesInNamespaces implements Contender {
  readonly #options: NyxOptions;
  readonly #programs: Programs;

  constructor(testbed: RingTestbed, options: NyxOptions) {
    super(testbed);
    this.#options = options;
    this.#programs = buildPrograms(this.directory);
  }

  async start(index: number): Promise<void> {
    const { addresses } = this.testbed;
    const { timing, isMulticast } = this.#options;
    const words: RingNodeArguments = {
      index,
      addresses,
      directory: this.directory,
      timing,
      isMulticast,
      waitForAll: false,
    };
    const enter = ['ip', 'netns', 'exec', this.testbed.namespace(index)];
    const node = new LineProcess<MembersLine>([...enter, ...this.#programs.ring, JSON.stringify(words)]);
    this.nodes.set(index, node);
    await node.line(({ up }) => up !== undefined, START_DEADLINE_MS);
    if (!this.#options.isRealtime) return;
    execFileSync('chrt', ['--rr', '--reset-on-fork', '--all-tasks', '--pid', '2', String(node.pid)]);
  }

  pid(index: number): number {
    return this.nodes.get(index)?.pid ?? 0;
  }

  watch(index: number): LineProcess<MembersLine> {
    return this.client(index, 'watch');
  }

  client<Line>(index: number, ...words: string[]): LineProcess<Line> {
    return this.remember(index, new LineProcess<Line>([...this.#programs.client, this.#socket(index), ...words]));
  }

  /** Returns the share of the first node's links on which it uses multicast, from 0 to 1. */
  async multicastShare(): Promise<number> {
    const client = await connectRing({ socketPath: this.#socket(0) });
    const { links } = await client.status();
    client.close();
    return links.filter(({ multicast }) => multicast?.state === 'active').length / links.length;
  }

  #socket(index: number): string {
    return join(this.directory, `run-${index}`, 'ring.sock');
  }
}

export class CorosyncContender extends NodesInNamespaces implements Contender {
  readonly #program: string;

  constructor(testbed: RingTestbed) {
    super(testbed);
    this.#program = join(this.directory, 'corosync-client');
    execFileSync('gcc', ['-O2', '-o', this.#program, here('corosync-client.c'), '-lcpg']);
    writeFileSync(join(this.directory, 'authkey'), Buffer.alloc(256, 1), { mode: 0o400 });
    writeFileSync(join(this.directory, 'corosync.conf'), this.#configuration());
  }

  async start(index: number): Promise<void> {
    const own = join(this.directory, `node-${index}`);
    mkdirSync(own, { recursive: true });
    // Give each node private shared memory and state directories, as on a separate machine.
    const mounts = ['/dev/shm', '/var/lib/corosync', '/run'].map((path) => `mount -t tmpfs tmpfs ${path}`);
    const script = `${mounts.join(' && ')} && exec corosync -f -c ${join(this.directory, 'corosync.conf')}`;
    const command = ['ip', 'netns', 'exec', this.testbed.namespace(index), 'unshare', '-m', '--propagation', 'private'];
    this.nodes.set(index, new LineProcess<MembersLine>([...command, 'sh', '-c', script]));
    const deadlineMs = performance.now() + START_DEADLINE_MS;
    for (;;) {
      const probe = this.client<MembersLine>(index, 'watch');
      const isUp = await probe
        .line(({ up }) => up !== undefined, 2000)
        .then(
          () => true,
          () => false,
        );
      probe.kill();
      if (isUp) return;
      if (performance.now() > deadlineMs) throw new Error(`Corosync is not accepting clients on node ${index + 1}`);
    }
  }

  pid(index: number): number {
    return this.nodes.get(index)?.pid ?? 0;
  }

  watch(index: number): LineProcess<MembersLine> {
    return this.client(index, 'watch');
  }

  client<Line>(index: number, ...words: string[]): LineProcess<Line> {
    const enter = ['nsenter', '-t', String(this.pid(index)), '-m', '-n'];
    return this.remember(index, new LineProcess<Line>([...enter, this.#program, ...words]));
  }

  #configuration(): string {
    const nodes = this.testbed.addresses.map(
      (links, index) =>
        `node {\n nodeid: ${index + 1}\n name: node-${index + 1}\n ${links.map((address, link) => `ring${link}_addr: ${address}`).join('\n ')}\n}`,
    );
    return `totem {
version: 2
cluster_name: bench
transport: knet
crypto_cipher: aes256
crypto_hash: sha256
keyfile: ${join(this.directory, 'authkey')}
}
nodelist {
${nodes.join('\n')}
}
logging {
to_stderr: no
to_syslog: no
to_logfile: no
}
`;
  }
}
