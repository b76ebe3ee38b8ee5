/**
 * Keeps the secrets equal on all nodes, in a process group of their own and outside the replicated state (decision 0090).
 *
 * There is one exchange. A node sends its names and versions, and every member answers with its own, and with the values
 * that the sender lacks, encrypted for that sender alone. `core/secret-versions.ts` decides which version wins. A node
 * begins an exchange when the group changes, when its own entries change, and regularly while it lacks a value.
 */
import { randomBytes } from 'node:crypto';
import type { NodeProblem, SecretChange, SecretSummary, Secrets, SecretUse } from '@nyx/contract';
import { errorMessage, type Log, listed, NyxError, t, type WallClock, within } from '@nyx/foundation';
import { generateEnvelopeKeys, openKey, sealKey } from '@nyx/foundation/envelope';
import type { GroupHandle } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { type Static, Type } from 'typebox';
import { exposureProblems, secretProblems } from '../core/secret-problems.ts';
import { changedAtMs, hasVersion, SecretEntry, valuesFor } from '../core/secret-versions.ts';
import { isStorableName, SecretStore } from './secret-store.ts';

const INVENTORY = { entries: Type.Array(SecretEntry), publicKey: Type.String() };
/** A member that gets an announcement fetches what it lacks before it answers, so that its answer is a confirmation. */
const Question = Type.Object({ ...INVENTORY, isAnnouncement: Type.Boolean() });
const Answer = Type.Object({ ...INVENTORY, sealed: Type.String() });
/** The entries of the nodes that have answered, by node name. */
type Inventories = ReadonlyMap<string, readonly SecretEntry[]>;
type Values = Awaited<ReturnType<SecretStore['valuesOf']>>;

const ENVELOPE_CONTEXT = 'secrets';
const EXCHANGE_LIMIT_MS = 3000;
const ANNOUNCEMENT_LIMIT_MS = 15_000;
const CHECK_INTERVAL_MS = 10_000;
/** How long the first use of an outdated secret waits for the new value. It is short, because it can delay fencing. */
const FETCH_WAIT_MS = 500;
/** Both limits keep the messages small. Removed secrets count, because their versions are never forgotten. */
const NAMES_MAX = 1000;
const VALUES_PER_ANSWER = 32;

interface SharedSecretsOptions {
  readonly directory: string;
  readonly versionsFile: string;
  /** The configured nodes, including this one. */
  readonly nodes: () => readonly { readonly id: number; readonly name: string }[];
  /** Returns `null` while this node has no configuration. */
  readonly uses: () => readonly SecretUse[] | null;
  /** Receives this node's problems whenever they may have changed, and with each regular check. */
  readonly onProblems: (problems: readonly NodeProblem[]) => void;
  readonly wallClock: WallClock;
  readonly log: Log;
}

export class SharedSecrets implements Secrets {
  readonly #options: SharedSecretsOptions;
  readonly #store: SecretStore;
  readonly #survey: GroupSurvey<typeof Question, typeof Answer>;
  readonly #listeners = new Set<() => void>();
  /** The problems that have been logged. Retries would otherwise repeat them. */
  readonly #logged = new Set<string>();
  readonly #timer = setInterval(() => void this.check(), CHECK_INTERVAL_MS).unref();
  /** The entries in the last exchange that changed nothing here. Until then, a missing value may be on its way. */
  #settled: Readonly<Record<'own' | 'online', readonly SecretEntry[]>> = { own: [], online: [] };
  #sent = '';
  /** An unconfigured node has answered. This node's configuration may be behind, so it asks again later. */
  #hasStrangers = false;
  #fetching: Promise<unknown> = Promise.resolve();

  /** Starts to take part in the group. Damaged files do not make this fail. */
  static async open(group: GroupHandle, options: SharedSecretsOptions): Promise<SharedSecrets> {
    const store = new SecretStore(options.directory, options.versionsFile);
    await store.load().catch((error: unknown) => {
      options.log.log('warn', 'could not read the versions of the secrets', { reason: errorMessage(error) });
    });
    return new SharedSecrets(group, store, options);
  }

  private constructor(group: GroupHandle, store: SecretStore, options: SharedSecretsOptions) {
    this.#options = options;
    this.#store = store;
    this.#survey = new GroupSurvey(group, {
      command: 'nyxctl secret',
      question: Question,
      answer: Answer,
      respond: (question, node) => this.#respond(question, node),
      onMembers: () => void this.#fetch(),
      log: options.log,
    });
  }

  close(): void {
    clearInterval(this.#timer);
  }

  /** Notices files that were changed by hand, and retries what has failed or had to wait. Never rejects. */
  async check(): Promise<void> {
    await this.#refresh();
    const isWaiting = this.#hasStrangers || this.#store.entries().some(({ state }) => state === 'outdated');
    if (isWaiting || this.#hasNews()) await this.#fetch();
    this.reportProblems();
  }

  async list(): Promise<SecretSummary[]> {
    const inventories = await this.#exchange();
    // A file that was written by hand has no version, also if an earlier secret of that name was removed.
    const present = [...inventories.values()].flat().filter(({ isRemoved, state }) => !isRemoved || state === 'manual');
    return [...new Set(present.map(({ name }) => name))].sort().map((name) => {
      const known = this.#store.entry(name);
      const missingOn = this.#nodesWithout(inventories, (entries) =>
        known.isRemoved
          ? entries.some((each) => each.name === name && present.includes(each))
          : hasVersion(entries, known),
      );
      return {
        name,
        changedAt: known.isRemoved || known.version === '' ? null : new Date(changedAtMs(known)).toISOString(),
        usedBy: this.#usersOf(name),
        missingOn,
      };
    });
  }

  async set(name: string, value: string): Promise<SecretChange> {
    const inventories = await this.#exchange();
    const [held] = await this.#store.valuesOf([name]).catch(() => []);
    return this.#change(name, value, held?.text === value, inventories);
  }

  async remove(name: string): Promise<SecretChange> {
    const inventories = await this.#exchange();
    if (this.#options.uses() === null)
      throw new NyxError('NYX_CLUSTER_NOT_READY', t`this node does not have the cluster state yet`);
    const users = this.#usersOf(name).map(({ id }) => id);
    if (users.length > 0)
      throw new NyxError('NYX_HOST_SECRET_IN_USE', t`The secret ${name} is in use by ${listed(users)}.`);
    const isKnown = [...inventories.values()].flat().some((entry) => entry.name === name);
    const nodes = this.#options.nodes();
    if (!isKnown && inventories.size === nodes.length) return { changed: false, usedBy: [], missingOn: [] };
    const outcome = await this.#change(name, null, this.#store.entry(name).isRemoved, inventories);
    return { ...outcome, changed: isKnown && outcome.changed };
  }

  /** An older value is better than none: it may still be valid, and a refusal would block fencing and stops. */
  async read(name: string): Promise<string> {
    const { state, version } = this.#store.entry(name);
    const problem = `${name} ${version} is used`;
    if (state === 'outdated' && !this.#logged.has(problem)) {
      await within(this.#fetching, FETCH_WAIT_MS);
      if (this.#store.entry(name).state === 'outdated')
        this.#logOnce(problem, 'using a secret whose current version this node does not have', { name });
    }
    return this.#store.read(name);
  }

  reportProblems(): void {
    const { own, online } = this.#settled;
    const { directory, nodes, uses, onProblems } = this.#options;
    const self = nodes().find(({ id }) => id === this.#survey.node);
    const used = new Set(own.some(({ isRemoved }) => isRemoved) ? uses()?.map(({ secret }) => secret) : []);
    if (!self) return onProblems([]);
    onProblems([
      ...own.flatMap((entry) =>
        secretProblems(self.name, entry, online, {
          isUsed: used.has(entry.name),
          hasFile: this.#store.hasFile(entry.name),
        }),
      ),
      ...exposureProblems(self.name, directory, (exposure) => this.#store.namesWith(exposure)),
    ]);
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async #change(name: string, text: string | null, isSame: boolean, before: Inventories): Promise<SecretChange> {
    const known = this.#store.entry(name);
    const lacking = this.#nodesWithout(before, (entries) => hasVersion(entries, known));
    const outcome = {
      changed: !isSame || known.isContested || lacking.some((node) => before.has(node)),
      usedBy: this.#usersOf(name),
    };
    // An absent node may have a later version, which must not undo this request when that node returns.
    if (!outcome.changed && lacking.length === 0) return { ...outcome, missingOn: [] };
    this.#checkName(name);
    const author = {
      node: this.#survey.node,
      epochMs: this.#options.wallClock.epochMs(),
      nonce: randomBytes(4).toString('hex'),
    };
    const version = await this.#store.change(name, text, author).catch((cause: unknown) => {
      const message = t`This node cannot store the secret ${name}: ${errorMessage(cause)}`;
      throw new NyxError('NYX_HOST_SECRET_NOT_STORED', message, { cause });
    });
    this.#logChange(name, version.version, text);
    const after = await this.#exchange(true);
    return { ...outcome, missingOn: this.#nodesWithout(after, (entries) => hasVersion(entries, version)) };
  }

  #checkName(name: string): void {
    if (!isStorableName(name))
      throw new NyxError('NYX_HOST_SECRET_NOT_STORED', t`"${name}" is not a valid secret name`, {
        remedy: t`Choose a name that does not end in .new.`,
      });
    if (this.#store.entry(name).version === '' && this.#store.entries().length >= NAMES_MAX)
      throw new NyxError('NYX_HOST_SECRET_NOT_STORED', t`The cluster already knows ${NAMES_MAX} names of secrets.`, {
        remedy: t`Use the name of a secret that was removed or is no longer needed.`,
      });
  }

  #fetch(): Promise<unknown> {
    // An exchange fails only if the ring connection is lost, which ends the manager.
    this.#fetching = this.#exchange().catch(() => {});
    return this.#fetching;
  }

  /** Returns the entries of the members that have answered. Exchanges may overlap, so that none waits for a hung member. */
  async #exchange(isAnnouncement = false): Promise<Inventories> {
    await this.#refresh();
    const keys = generateEnvelopeKeys();
    const question = { entries: this.#store.entries(), publicKey: keys.publicKey, isAnnouncement };
    this.#sent = JSON.stringify(question.entries);
    const answers = await this.#survey.ask(question, isAnnouncement ? ANNOUNCEMENT_LIMIT_MS : EXCHANGE_LIMIT_MS);
    this.#hasStrangers = [...answers.keys()].some((node) => !this.#isConfigured(node));
    for (const node of answers.keys()) if (!this.#isConfigured(node)) answers.delete(node);
    for (const { entries } of answers.values()) this.#store.learn(entries);
    for (const { sealed, publicKey } of answers.values()) {
      const values: Values = JSON.parse(Buffer.from(openKey(sealed, keys, publicKey, ENVELOPE_CONTEXT)).toString());
      for (const { name, version, text } of values) await this.#apply(name, version, text);
    }
    for (const { name, version, isRemoved, state } of this.#store.entries()) {
      // The node that removed the secret may have had an older configuration. The file then stays, with a warning.
      const isDue = isRemoved && state === 'outdated' && this.#options.uses()?.every(({ secret }) => secret !== name);
      if (isDue) await this.#apply(name, version, null);
    }
    if (this.#hasNews()) return this.#exchange();
    const reported = new Map([...answers].map(([node, { entries }]) => [node, entries]));
    if (JSON.stringify(question.entries) === this.#sent) {
      this.#settled = { own: question.entries, online: [...reported.values()].flat() };
      this.reportProblems();
    }
    return this.#byName(reported.set(this.#survey.node, this.#store.entries()));
  }

  async #respond(question: Static<typeof Question>, node: number): Promise<Static<typeof Answer>> {
    const keys = generateEnvelopeKeys();
    const answer = (entries: SecretEntry[], values: Values) => ({
      entries,
      publicKey: keys.publicKey,
      sealed: sealKey(Buffer.from(JSON.stringify(values)), keys, question.publicKey, ENVELOPE_CONTEXT),
    });
    if (!this.#isConfigured(node)) return answer([], []);
    this.#store.learn(question.entries);
    for (const listener of this.#listeners) listener();
    if (question.isAnnouncement && node !== this.#survey.node) await this.#fetch();
    else if (this.#hasNews()) void this.#fetch();
    const wanted = valuesFor(this.#store.entries(), question.entries).slice(0, VALUES_PER_ANSWER);
    const values = await this.#store.valuesOf(wanted);
    return answer(this.#store.entries(), values);
  }

  /** A removed node can still be in the ring, if a member has not reloaded its file. It must not read or change secrets. */
  #isConfigured(node: number): boolean {
    return this.#options.nodes().some(({ id }) => id === node);
  }

  async #apply(name: string, version: string, text: string | null): Promise<void> {
    try {
      if (await this.#store.apply(name, version, text)) this.#logChange(name, version, text);
    } catch (error) {
      this.#logOnce(`${name} ${version}`, 'could not store a secret', { name, reason: errorMessage(error) });
    }
  }

  #refresh(): Promise<void> {
    return this.#store.refresh().catch((error: NodeJS.ErrnoException) => {
      this.#logOnce(`${error.code}`, 'could not save the versions of the secrets', { reason: errorMessage(error) });
    });
  }

  /** Whether this node's entries have changed since it last sent them. */
  #hasNews(): boolean {
    return JSON.stringify(this.#store.entries()) !== this.#sent;
  }

  #byName(byId: ReadonlyMap<number, readonly SecretEntry[]>): Inventories {
    const reporting = this.#options.nodes().filter(({ id }) => byId.has(id));
    return new Map(reporting.map(({ id, name }) => [name, byId.get(id) ?? []]));
  }

  #nodesWithout(inventories: Inventories, has: (entries: readonly SecretEntry[]) => boolean): string[] {
    return this.#options.nodes().flatMap(({ name }) => (has(inventories.get(name) ?? []) ? [] : name));
  }

  #usersOf(name: string): SecretChange['usedBy'] {
    return (this.#options.uses() ?? []).flatMap(({ secret, ...user }) => (secret === name ? [user] : []));
  }

  #logChange(name: string, version: string, text: string | null): void {
    this.#options.log.log('info', text === null ? 'removed a secret' : 'stored a secret', { name, version });
  }

  #logOnce(problem: string, message: string, fields: Readonly<Record<string, string>>): void {
    if (!this.#logged.has(problem)) this.#options.log.log('warn', message, fields);
    this.#logged.add(problem);
  }
}
