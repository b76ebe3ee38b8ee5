/** Describes a database to the test of the recipes in `docs/guides/recipes`, and runs the commands of its recipe. */
import type { StatusView } from '@nyx/contract';
import type { ClusterSession } from '../../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../../../../tools/lab/deadline.ts';
import type { Share } from '../../../documentation/shares.ts';
import { blockWith, type Recipe, recipe, runOn } from '../../support/recipes.ts';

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
  /** Runs the recipe's setup on nodes with fresh packages and its secret, and creates the table for `write`. Adds no resources. */
  setUp(pair: DatabasePair): Promise<void>;
  /** True once `replica` is current, so that the recipe promises a failover without loss. */
  isReplicating(pair: DatabasePair, roles: Roles): Promise<boolean>;
  /** Runs the recipe's commands for a switchover. */
  switchOver(pair: DatabasePair, roles: Roles): Promise<void>;
  /** Runs the commands, if the recipe has any, that make `replica` replicate after it failed as the primary. */
  rejoin?(pair: DatabasePair, roles: Roles): Promise<void>;
  /** Runs the commands, if the recipe has any, that promote a crashed primary again while its replica is away. */
  resumeAlone?(pair: DatabasePair, primary: string): Promise<void>;
  /** Runs the commands, if the recipe has any, that promote a stale replica whose primary will not return. */
  promoteStale?(pair: DatabasePair, replica: string): Promise<void>;
  /** Breaks replication so that only `rebuild` repairs it, and waits until the status shows that. */
  breakReplica?(pair: DatabasePair, roles: Roles): Promise<void>;
  /** Runs the recipe's commands that give `replica` a new copy of the data, if only this tests them. */
  rebuild?(pair: DatabasePair, roles: Roles): Promise<void>;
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

/** Two lab nodes that run a database as its recipe says. */
export class DatabasePair {
  readonly session: ClusterSession;
  readonly recipe: Recipe;
  readonly #database: Database;
  readonly #pages: Share;

  constructor(session: ClusterSession, database: Database, pages: Share) {
    this.session = session;
    this.recipe = recipe(database.id);
    this.#database = database;
    this.#pages = pages;
  }

  /**
   * Runs the recipe's only shell block that contains `words`, with each key of `placeholders` replaced by its value.
   * Throws if there is not exactly one such block, or if a command fails.
   */
  runBlock(node: string, words: string, placeholders: Readonly<Record<string, string>> = {}): Promise<string> {
    let script = this.#pages.takeBlock(blockWith(this.recipe, words));
    for (const [word, value] of Object.entries(placeholders)) script = script.replaceAll(word, value);
    return runOn(this.session, node, script);
  }

  /** Runs a command line of the recipe with `NODE` replaced by `subject`. Throws if the recipe lacks it, or it fails. */
  runLine(node: string, line: string, subject = node): Promise<string> {
    if (!this.recipe.text.includes(line)) throw new Error(`this command line is not in the recipe: ${line}`);
    return runOn(this.session, node, this.#pages.takeBlock(line).replaceAll('NODE', subject));
  }

  /** Returns the output of a shell script, even if the script fails. */
  async ask(node: string, script: string): Promise<string> {
    return (await this.session.lab.exec(node, ['sh', '-c', script])).stdout.trim();
  }

  /** Waits until the cluster is idle and an instance of the database runs on `node`. */
  async untilRunning(node: string): Promise<void> {
    await this.session.untilStatus(
      `the database on ${node}`,
      RECOVERY_DEADLINE_MS,
      (status) => status.settled && this.#instancesIn(status).some((each) => each.node === node),
    );
  }

  /** Waits until a node other than `former` has both the promoted database and its address. */
  async untilPromoted(former?: string): Promise<Roles> {
    const status = await this.session.untilStatus(
      'a promoted database with its address',
      RECOVERY_DEADLINE_MS,
      (each) => {
        const node = this.#primaryIn(each);
        return node !== null && node !== former;
      },
    );
    const primary = this.#primaryIn(status) ?? '';
    return { primary, replica: this.session.nodes.find((node) => node !== primary) ?? '' };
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
