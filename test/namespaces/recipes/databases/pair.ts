/** Two hosts that run a database as its recipe says: their power, their commands and their status. */
import { once } from 'node:events';
import type { DatabaseCopyStatus, JournalEntry, StatusView } from '@nyx/contract';
import { DEADLINE_MS, waitFor } from '../../../../tools/lab/deadline.ts';
import { commandLinesIn, pageAt } from '../../../documentation/command-lines.ts';
import type { Share } from '../../../documentation/shares.ts';
import type { HostSite } from '../../host-site.ts';
import type { HostWatchdog } from '../../support/host-watchdog.ts';
import { recipe } from '../../support/recipes.ts';
import type { SystemdHost } from '../../systemd-host.ts';
import type { Cluster } from '../services/service.ts';
import type { Database, Roles } from './database.ts';

/** A recovery can include a boot, the timeout of a monitor and a new copy. */
export const RECOVERY_DEADLINE_MS = 2 * DEADLINE_MS;

/** Each look starts processes on a host, which would slow the database down if it ran more often. */
const LOOK_EVERY_MS = 500;

export interface PairParts {
  readonly site: HostSite;
  readonly cluster: Cluster<SystemdHost>;
  readonly database: Database;
  readonly pages: Share;
  /** By node. A site with fence devices has none. */
  readonly watchdogs: ReadonlyMap<string, HostWatchdog>;
}

export class DatabasePair {
  readonly site: HostSite;
  readonly nodes: readonly string[];
  /** The hosts that have lost power although no fault explains that. */
  readonly fenced: string[] = [];
  /** How many hosts the cluster may still fence. */
  fencingsAllowed = 0;
  readonly #parts: PairParts;
  readonly #cut = new Set<string>();
  readonly #watchedBoots = new WeakSet<Promise<void>>();

  constructor(parts: PairParts) {
    this.site = parts.site;
    this.nodes = parts.site.hosts.map(({ name }) => name);
    this.#parts = parts;
    this.#watchPower();
  }

  host(node: string): SystemdHost {
    return node === this.site.first.name ? this.site.first : this.site.second;
  }

  peerOf(node: string): string {
    return this.nodes.find((other) => other !== node) ?? '';
  }

  /** A fence device or a watchdog also powers a host on. */
  #watchPower(): void {
    for (const { name, off, isRunning } of this.site.hosts) {
      if (!isRunning || this.#watchedBoots.has(off)) continue;
      this.#watchedBoots.add(off);
      void off.then(() => {
        if (this.#cut.has(name)) return;
        if (this.fencingsAllowed === 0) this.fenced.push(name);
        else this.fencingsAllowed -= 1;
      });
    }
  }

  async powerOff(node: string): Promise<void> {
    this.#cut.add(node);
    await this.host(node).powerOff();
    this.#parts.watchdogs.get(node)?.renew();
  }

  powerOn(node: string): void {
    this.#cut.delete(node);
    this.host(node).powerOn();
    this.#watchPower();
  }

  /** Runs a shell script and returns its output. Throws if any command fails. */
  run(node: string, script: string): Promise<string> {
    return this.host(node).must(`set -e\n${script}`);
  }

  /** Returns the output of a shell script, even if the script fails. */
  async ask(node: string, script: string): Promise<string> {
    return (await this.host(node).run(script)).stdout.trim();
  }

  /** Returns the first command line of the recipe or the overview that begins with `start`, for this database and `node`. */
  documented(start: string, node = ''): string {
    const { database, pages } = this.#parts;
    const lines = [recipe(database.id).text, pageAt('docs/guides/recipes.md')].flatMap(commandLinesIn);
    const line = lines.find((each) => each.startsWith(`${start} `) || each === start);
    if (line === undefined) throw new Error(`the recipe has no command line that begins with: ${start}`);
    return pages.takeBlock(line).replace('RESOURCE', database.id).replace('NODE', node);
  }

  /** Drops the packets to and from a host that one of the nftables `matches` describes, also across boots. */
  async dropPackets(node: string, matches: readonly string[]): Promise<void> {
    const rules = matches.map((match) => `${match} drop;`).join(' ');
    const chains = ['input', 'output'].map(
      (hook) => `chain ${hook} { type filter hook ${hook} priority 0; ${rules} };`,
    );
    const script = `table inet fault; delete table inet fault; table inet fault { ${chains.join(' ')} }`;
    const [status] = await once(this.site.spawnIn(node, ['nft', script], { stdio: 'inherit' }), 'exit');
    if (status !== 0) throw new Error(`nft has refused: ${script}`);
  }

  /** Returns the status of the first host that has quorum, or else of any host, or `null`. */
  async #status(): Promise<StatusView | null> {
    let inquorate: StatusView | null = null;
    for (const host of this.site.hosts) {
      const status = await this.#parts.cluster.get<StatusView>(host, 'status');
      if (status?.quorum.quorate && status.dc !== null) return status;
      inquorate ??= status;
    }
    return inquorate;
  }

  async eventsAfter(seq: number): Promise<readonly JournalEntry[]> {
    const path = `events?format=json&after=${seq}`;
    for (const host of this.site.hosts) {
      const answer = await this.#parts.cluster.get<{ events: JournalEntry[] }>(host, path);
      if (answer) return answer.events;
    }
    return [];
  }

  async describe(): Promise<string> {
    return (await Promise.all(this.nodes.map((node) => this.ask(node, 'nyxctl status')))).join('\n\n');
  }

  untilStatus(what: string, holds: (status: StatusView) => boolean = () => true): Promise<StatusView> {
    const probe = async (): Promise<StatusView | null> => {
      this.#watchPower();
      if (this.fenced.length > 0) throw new Error(`a healthy host was fenced: ${this.fenced.join()}`);
      const status = await this.#status();
      return status && holds(status) ? status : null;
    };
    return waitFor(what, RECOVERY_DEADLINE_MS, probe, () => this.describe(), LOOK_EVERY_MS);
  }

  copyIn({ databases }: StatusView, node: string): DatabaseCopyStatus | undefined {
    const { copies = [] } = databases.find(({ resource }) => resource === this.#parts.database.id) ?? {};
    return copies.find((copy) => copy.node === node);
  }

  /** Waits until the cluster is idle, and the copy on `node` has one of these states. */
  async untilCopy(node: string, ...states: readonly DatabaseCopyStatus['state'][]): Promise<void> {
    const holds = (status: StatusView) => states.some((state) => this.copyIn(status, node)?.state === state);
    await this.untilStatus(`the copy on ${node} ${states.join(' or ')}`, (status) => status.settled && holds(status));
  }

  /** Waits until a node other than `former` has both the promoted database and its address. */
  async untilPromoted(former?: string): Promise<Roles> {
    const holds = (status: StatusView) => ![undefined, former].includes(this.rolesIn(status)?.primary);
    return this.#untilRoles('a promoted database with its address', holds);
  }

  /** Waits until the cluster is idle, with a primary and a current replica that runs. */
  untilRedundant(): Promise<Roles> {
    return this.#untilRoles('a current replica', (status) => this.isRedundant(status));
  }

  isRedundant(status: StatusView): boolean {
    const { replica } = this.rolesIn(status) ?? {};
    const runs = this.#instancesIn(status).some(({ node, failed }) => node === replica && !failed);
    const isOnline = status.nodes.every(({ state }) => state === 'online');
    return status.settled && isOnline && runs && this.copyIn(status, replica ?? '')?.state === 'current';
  }

  async #untilRoles(what: string, holds: (status: StatusView) => boolean): Promise<Roles> {
    const roles = this.rolesIn(await this.untilStatus(what, holds));
    if (!roles) throw new Error('the database has no primary');
    return roles;
  }

  #instancesIn(status: StatusView) {
    return status.resources.find(({ id }) => id === this.#parts.database.id)?.instances ?? [];
  }

  rolesIn(status: StatusView): Roles | null {
    const [only, ...others] = this.#instancesIn(status).filter(({ role }) => role === 'Promoted');
    const address = status.resources.find(({ id }) => id === `${this.#parts.database.id}-ip`);
    const isServed = only?.node && others.length === 0 && address?.state === 'started' && address.node === only.node;
    return isServed ? { primary: only.node, replica: this.peerOf(only.node) } : null;
  }
}
