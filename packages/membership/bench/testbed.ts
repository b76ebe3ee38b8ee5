/**
 * The network for the ring's benchmark and soak test: one network namespace per node, two bridges in a further
 * namespace, and methods that inject faults.
 */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const LINKS = [0, 1];

const ip = (...words: string[]): string =>
  execFileSync('ip', words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

const namespaces = (): readonly string[] =>
  ip('netns', 'list')
    .split('\n')
    .map((line) => line.split(' ')[0] ?? '');

export class RingTestbed {
  readonly nodeCount: number;
  readonly #prefix: string;

  /**
   * Creates the namespaces, named by PID so that several testbeds can exist at once. Removes namespaces left by
   * processes that have exited.
   */
  constructor(nodeCount: number) {
    this.nodeCount = nodeCount;
    this.#prefix = `nyxring-${process.pid}-`;
    for (const name of namespaces()) {
      const [, owner] = /^nyxring-([0-9]+)-/.exec(name) ?? [];
      if (owner !== undefined && !existsSync(`/proc/${owner}`)) ip('netns', 'delete', name);
    }
    ip('netns', 'add', this.#switch);
    this.#onSwitch(LINKS.flatMap((link) => [`link add name br${link} type bridge`, `link set br${link} up`]));
    for (let index = 0; index < nodeCount; index += 1) this.#plug(index);
  }

  /** Removes the namespaces, which disconnects any process still running in them. */
  remove(): void {
    for (const name of namespaces()) if (name.startsWith(this.#prefix)) ip('netns', 'delete', name);
  }

  /** The IP addresses, indexed by node and then by link. */
  get addresses(): readonly (readonly string[])[] {
    return Array.from({ length: this.nodeCount }, (_, index) => LINKS.map((link) => this.#address(index, link)));
  }

  namespace(index: number): string {
    return `${this.#prefix}node${index + 1}`;
  }

  /** Sets a node's bridge ports up or down: all of them, or only the port of `link`. */
  setPorts(index: number, state: 'up' | 'down', link?: number): void {
    const links = link === undefined ? LINKS : [link];
    this.#onSwitch(links.map((each) => `link set ${this.#port(index, each)} ${state}`));
  }

  /** Drops `percent` of the packets from node `from` to node `to`. */
  lose(from: number, to: number, percent: number): void {
    const some = percent < 100 ? `numgen random mod 100 < ${percent} ` : '';
    const sources = LINKS.map((link) => this.#address(from, link)).join(', ');
    this.#nft(to, `add rule ip testbed faults ip saddr { ${sources} } ${some}drop`);
  }

  /** Removes all packet loss rules on node `to`. */
  loseNothing(to: number): void {
    this.#nft(to, 'flush chain ip testbed faults');
  }

  get #switch(): string {
    return `${this.#prefix}switch`;
  }

  #address(index: number, link: number): string {
    return `10.124.${link}.${index + 1}`;
  }

  #port(index: number, link: number): string {
    return `n${index + 1}l${link}`;
  }

  #onSwitch(lines: readonly string[]): void {
    execFileSync('ip', ['-n', this.#switch, '-batch', '-'], { input: `${lines.join('\n')}\n` });
  }

  /** Creates the chain on first use, so that the benchmark's packets pass no filter. */
  #nft(index: number, command: string): void {
    const chain = 'table ip testbed { chain faults { type filter hook input priority 0 ; } ; }';
    execFileSync('ip', ['netns', 'exec', this.namespace(index), 'nft', '-f', '-'], { input: `${chain}\n${command}\n` });
  }

  #plug(index: number): void {
    const name = this.namespace(index);
    ip('netns', 'add', name);
    ip('-n', name, 'link', 'set', 'lo', 'up');
    for (const link of LINKS) {
      const port = this.#port(index, link);
      ip('-n', this.#switch, 'link', 'add', port, 'type', 'veth', 'peer', 'name', `eth${link}`, 'netns', name);
      this.#onSwitch([`link set ${port} master br${link}`, `link set ${port} up`]);
      ip('-n', name, 'address', 'add', `${this.#address(index, link)}/24`, 'dev', `eth${link}`);
      ip('-n', name, 'link', 'set', `eth${link}`, 'up');
    }
  }
}
