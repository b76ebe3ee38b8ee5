/**
 * Test bed for the benchmark: one network namespace per node, connected by two bridges in another namespace.
 *
 * To simulate a host failure, a node's bridge ports go down before its processes are killed, so peers see no sign of
 * the exit. All namespaces are removed afterwards, including those left by an aborted run.
 */
import { execFileSync } from 'node:child_process';

const SWITCH = 'nyxbench-switch';
const LINKS = 2;

const ip = (...words: string[]): string =>
  execFileSync('ip', words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

/** Runs a batch of `ip` commands in the bridge namespace. */
const onSwitch = (lines: readonly string[]): void => {
  execFileSync('ip', ['-n', SWITCH, '-batch', '-'], { input: `${lines.join('\n')}\n` });
};

export class BenchBed {
  readonly nodeCount: number;

  constructor(nodeCount: number) {
    this.nodeCount = nodeCount;
    BenchBed.removeAll();
    ip('netns', 'add', SWITCH);
    for (let link = 0; link < LINKS; link += 1) {
      onSwitch([`link add name br${link} type bridge`, `link set br${link} up`]);
    }
    for (let index = 0; index < nodeCount; index += 1) this.#plug(index);
  }

  /** Removes all benchmark namespaces, including those of earlier runs. */
  static removeAll(): void {
    for (const line of ip('netns', 'list').split('\n')) {
      const [name = ''] = line.split(' ');
      if (name.startsWith('nyxbench-')) ip('netns', 'delete', name);
    }
  }

  namespace(index: number): string {
    return `nyxbench-node${index + 1}`;
  }

  address(index: number, link: number): string {
    return `10.123.${link}.${index + 1}`;
  }

  /** Addresses, indexed by node and then by link. */
  get addresses(): readonly (readonly string[])[] {
    return Array.from({ length: this.nodeCount }, (_, index) =>
      Array.from({ length: LINKS }, (_unused, link) => this.address(index, link)),
    );
  }

  /** Takes all of a node's bridge ports down at once. */
  cut(index: number): void {
    onSwitch(this.#ports(index).map((port) => `link set ${port} down`));
  }

  /** Brings a node's bridge ports back up. */
  heal(index: number): void {
    onSwitch(this.#ports(index).map((port) => `link set ${port} up`));
  }

  #ports(index: number): readonly string[] {
    return Array.from({ length: LINKS }, (_, link) => `n${index + 1}l${link}`);
  }

  #plug(index: number): void {
    const name = this.namespace(index);
    ip('netns', 'add', name);
    ip('-n', name, 'link', 'set', 'lo', 'up');
    this.#ports(index).forEach((port, link) => {
      ip('-n', SWITCH, 'link', 'add', port, 'type', 'veth', 'peer', 'name', `eth${link}`, 'netns', name);
      onSwitch([`link set ${port} master br${link}`, `link set ${port} up`]);
      ip('-n', name, 'address', 'add', `${this.address(index, link)}/24`, 'dev', `eth${link}`);
      ip('-n', name, 'link', 'set', `eth${link}`, 'up');
    });
  }
}
