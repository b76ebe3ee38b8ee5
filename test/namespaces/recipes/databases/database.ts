/** Describes a database to the test of the recipes in `docs/guides/recipes`, and runs the commands of its recipe. */
import type { JournalEntry, StatusView } from '@nyx/contract';
import { expect } from 'vitest';
import { DEADLINE_MS, waitFor } from '../../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import type { Share } from '../../../documentation/shares.ts';
import type { HostSite } from '../../host-site.ts';
import { blockWith, type Recipe } from '../../support/recipes.ts';
import type { SystemdHost } from '../../systemd-host.ts';
import type { Cluster } from '../services/service.ts';

export interface Database {
  /** The promotable resource. Its floating address is the resource `ID-ip`. */
  readonly id: string;
  /**
   * A Bash script for the client. It writes each number on its input through the floating address, and prints the number
   * once the database has acknowledged it.
   */
  readonly write: string;
  /** A shell script for the client that prints all stored numbers, one per line. */
  readonly read: string;
  /** A shell script that kills the server on a node, as the OOM killer would. */
  readonly kill: string;
  /** A shell script that makes a replica receive writes without applying them, for about 15 s. It returns at once. */
  readonly delayReplica?: string;
  /** True if a replica connects to the primary's node by name, and its start succeeds without that connection. */
  readonly startsUnconnected?: boolean;
  /** Makes the replacements that the page asks for on Debian 13. */
  onDebian13?(page: string): string;
  /** A shell script that leaves a stopped node with the data of a new installation. */
  readonly erase: string;
  /** The data directory, if the agent notices that its files were replaced. It may be a pattern of the shell. */
  readonly directory?: string;
  /** A shell script that deletes a stopped node's data, but not the agent's own file beside it. */
  readonly loseData?: string;
  /** A shell script that replaces a stopped node's data with a base backup of it. */
  readonly baseBackup?: string;
  /** A shell script that gives a stopped former primary more commits than its successor has. */
  readonly diverge?: string;
  /** Orders the descriptions of the nodes' data as the status says, newest last. Absent if the agent chooses by itself. */
  sortKeyOf?(description: string): string;
  /** Runs the recipe's setup on nodes with fresh packages and its secret, and creates the table for `write`. Adds no resources. */
  setUp(pair: DatabasePair): Promise<void>;
  /** True once `replica` is current, so that the recipe promises a failover without loss. */
  isReplicating(pair: DatabasePair, roles: Roles): Promise<boolean>;
  /** Runs the recipe's commands for a switchover. */
  switchOver(pair: DatabasePair, roles: Roles): Promise<void>;
  /** Follows the status, if `replica` does not replicate by itself after it failed as the primary. */
  rejoin?(pair: DatabasePair, roles: Roles): Promise<void>;
  /** Runs the commands, if the recipe has any, that promote a crashed primary again while its replica is away. */
  resumeAlone?(pair: DatabasePair, primary: string): Promise<void>;
  /** Runs the commands, if the recipe has any, that promote a stale replica whose primary will not return. */
  promoteStale?(pair: DatabasePair, replica: string): Promise<void>;
  /** Breaks replication so that only a new copy repairs it. */
  breakReplica?(pair: DatabasePair, roles: Roles): Promise<void>;
}

/** The nodes by their role. */
export interface Roles {
  readonly primary: string;
  readonly replica: string;
}

/** A recovery runs a dozen shell agents in a row, and each takes seconds on a busy machine. */
export const RECOVERY_DEADLINE_MS = 3 * DEADLINE_MS;

/** The password that the test enters where a recipe asks for one. */
export const PASSWORD = 'r7Lc2xWp';

/** A check of replication starts several processes, which would slow the database down if it ran more often. */
const LOOK_EVERY_MS = 500;

function stepWith(words: string, { verdict }: StatusView) {
  const step = verdict.problems.find(({ nextStep }) => nextStep?.text.includes(words))?.nextStep;
  if (!step) return null;
  return { text: step.text, commands: step.steps.flatMap(({ commands }) => commands.map(({ line }) => line)) };
}

/** Two hosts that run a database as its recipe says. */
export class DatabasePair {
  readonly site: HostSite;
  readonly recipe: Recipe;
  readonly nodes: readonly string[];
  /** The hosts that have lost power although the test did not cut it. */
  readonly fenced: string[] = [];
  readonly #cluster: Cluster<SystemdHost>;
  readonly #database: Database;
  readonly #pages: Share;
  readonly #cut = new Set<string>();
  readonly #untried: Set<string>;

  constructor(site: HostSite, cluster: Cluster<SystemdHost>, database: Database, recipe: Recipe, pages: Share) {
    this.site = site;
    this.recipe = recipe;
    this.nodes = site.hosts.map(({ name }) => name);
    this.#cluster = cluster;
    this.#database = database;
    this.#pages = pages;
    this.#untried = new Set(recipe.commands);
    for (const node of this.nodes) this.#watchPower(node);
  }

  /** The recipe's shell blocks that have not been run. */
  get untried(): readonly string[] {
    return [...this.#untried];
  }

  host(node: string): SystemdHost {
    return node === this.site.first.name ? this.site.first : this.site.second;
  }

  #watchPower(node: string): void {
    void this.host(node).off.then(() => this.#cut.has(node) || this.fenced.push(node));
  }

  powerOff(node: string): Promise<void> {
    this.#cut.add(node);
    return this.host(node).powerOff();
  }

  powerOn(node: string): void {
    this.#cut.delete(node);
    this.host(node).powerOn();
    this.#watchPower(node);
  }

  /** Runs `request`, which has the cluster power-cycle `node` once. */
  async powerCycle(node: string, request: () => Promise<unknown>): Promise<void> {
    this.#cut.add(node);
    await request();
    this.#cut.delete(node);
    this.#watchPower(node);
  }

  /** Runs a shell script and returns its output. Throws if any command fails. */
  run(node: string, script: string): Promise<string> {
    return this.host(node).must(`set -e\n${script}`);
  }

  /**
   * Runs the recipe's only shell block that contains `words`, with each key of `placeholders` replaced by its value.
   * Throws if there is not exactly one such block, or if a command fails.
   */
  runBlock(node: string, words: string, placeholders: Readonly<Record<string, string>> = {}): Promise<string> {
    let script = this.#pages.takeBlock(blockWith(this.recipe, words));
    this.#untried.delete(script);
    for (const [word, value] of Object.entries(placeholders)) script = script.replaceAll(word, value);
    return this.run(node, script);
  }

  /** Runs a command line of the recipe with `NODE` replaced by `subject`. Throws if the recipe lacks it, or it fails. */
  runLine(node: string, line: string, subject = node): Promise<string> {
    if (!this.recipe.text.includes(line)) throw new Error(`this command line is not in the recipe: ${line}`);
    return this.run(node, this.#pages.takeBlock(line).replaceAll('NODE', subject));
  }

  /** Returns the output of a shell script, even if the script fails. */
  async ask(node: string, script: string): Promise<string> {
    return (await this.host(node).run(script)).stdout.trim();
  }

  /** Returns the answer of the first host whose API responds, or `null`. */
  async #get<Answer>(path: string): Promise<Answer | null> {
    for (const host of this.site.hosts) {
      const answer = await this.#cluster.get<Answer>(host, path);
      if (answer) return answer;
    }
    return null;
  }

  async eventsAfter(seq: number): Promise<readonly JournalEntry[]> {
    return (await this.#get<{ events: JournalEntry[] }>(`events?format=json&after=${seq}`))?.events ?? [];
  }

  async untilStatus(what: string, holds: (status: StatusView) => boolean = () => true): Promise<StatusView> {
    const probe = async (): Promise<StatusView | null> => {
      if (this.fenced.length > 0) throw new Error(`a healthy host was fenced: ${this.fenced.join()}`);
      const status = await this.#get<StatusView>('status');
      return status && holds(status) ? status : null;
    };
    const describe = async () => (await Promise.all(this.nodes.map((node) => this.ask(node, 'nyxctl status')))).join();
    return waitFor(what, RECOVERY_DEADLINE_MS, probe, describe, LOOK_EVERY_MS);
  }

  /** Waits for a next step in the status whose text contains `words`. Returns `null` if the database is promoted first. */
  async untilAdvisedOrPromoted(words: string) {
    const holds = (status: StatusView) => Boolean(stepWith(words, status) ?? this.#primaryIn(status));
    return stepWith(words, await this.untilStatus(`a primary, or a next step with ${words}`, holds));
  }

  /** Runs the status's command for a new copy twice. Also runs it without a primary, and on the primary, where it must change nothing. */
  async rebuild({ primary, replica }: Roles): Promise<void> {
    const words = `data to ${replica}`;
    const status = await this.untilStatus(`a next step with ${words}`, (each) => stepWith(words, each) !== null);
    const command = stepWith(words, status)?.commands.join('\n') ?? '';
    const unreachable = (verb: string) => `ip route ${verb} unreachable ${SERVICE_ADDRESS}`;
    expect(await this.ask(replica, `${unreachable('add')}; ${command} 2>&1; ${unreachable('del')}`)).toMatch(
      /The copy failed.* is unchanged/,
    );
    const [, former = 'missing'] = (await this.run(replica, command)).match(/former data is in (\S+)\. /) ?? [];
    await this.run(replica, `${command}; ls -d ${former}`);
    await this.run(primary, `${command} | grep 'Its data is unchanged'`);
  }

  /** Waits until the cluster is idle and an instance of the database runs on `node`. */
  async untilRunning(node: string): Promise<void> {
    await this.untilStatus(
      `the database on ${node}`,
      (status) => status.settled && this.#instancesIn(status).some((each) => each.node === node),
    );
  }

  /** Waits until a node other than `former` has both the promoted database and its address. */
  async untilPromoted(former?: string): Promise<Roles> {
    const status = await this.untilStatus('a promoted database with its address', (each) => {
      const node = this.#primaryIn(each);
      return node !== null && node !== former;
    });
    const primary = this.#primaryIn(status) ?? '';
    return { primary, replica: this.nodes.find((node) => node !== primary) ?? '' };
  }

  /** Waits until one node is the primary and the other a current replica. */
  async untilRedundant(): Promise<Roles> {
    return waitFor(
      'a current replica',
      RECOVERY_DEADLINE_MS,
      async () => {
        const roles = await this.untilPromoted();
        await this.untilRunning(roles.replica);
        return (await this.#database.isReplicating(this, roles)) && roles;
      },
      () => '',
      LOOK_EVERY_MS,
    );
  }

  #instancesIn(status: StatusView) {
    return status.resources.find(({ id }) => id === this.#database.id)?.instances ?? [];
  }

  #primaryIn(status: StatusView): string | null {
    const [only, ...others] = this.#instancesIn(status).filter(({ role }) => role === 'Promoted');
    const address = status.resources.find(({ id }) => id === `${this.#database.id}-ip`);
    return only && others.length === 0 && address?.state === 'started' && address.node === only.node ? only.node : null;
  }
}
