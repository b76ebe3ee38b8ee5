/** The steps of `database add` on one host: for a new database, and for one that the cluster already has. */
import { type ClusterConfiguration, type DocumentEdit, editDocument, readConfiguration } from '@nyx/config';
import type { DatabaseCopyStatus } from '@nyx/contract';
import { assert, isNyxError, marked } from '@nyx/foundation';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import { submitDraft } from '../changes/draft.ts';
import type { CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { databaseEntries, type FloatingAddress } from './database-entries.ts';
import type { DatabaseSetup, DatabaseSite, SetupHost } from './database-setup.ts';
import { noteEdit, noteRemovals, readNotes, type SetupNote, sourceOf } from './setup-notes.ts';
import { copyOn, databaseIn, followRebuild, watchStatus } from './watch-database.ts';

const ORIGIN = 'the setup of a database';

export interface Addition {
  readonly context: CommandContext;
  readonly options: GivenOptions;
  readonly setup: DatabaseSetup;
  readonly host: SetupHost;
  readonly site: DatabaseSite;
  readonly floating: FloatingAddress;
  /** See {@link SetupNote.database}. */
  readonly database: string;
  /** The changes that have been made to this host so far. */
  readonly steps: readonly string[];
}

export interface Current {
  readonly document: string;
  readonly version: number;
  readonly configuration: ClusterConfiguration;
}

interface Result {
  readonly code: ExitCode;
  /** Whether the cluster was changed. */
  readonly changed: boolean;
  /** Whether the cluster has the resource. */
  readonly configured: boolean;
}

export async function currentConfiguration(context: CommandContext): Promise<Current> {
  const { document, version } = await context.api().configuration();
  const read = readConfiguration(document, 'the current configuration');
  assert(read.ok, 'the current configuration must be valid');
  return { document, version, configuration: read.configuration };
}

/** Changes the notes, which moves no resource. The other host may be changing its own note at the same time. */
async function changeNotes(context: CommandContext, editsFor: (current: Current) => readonly DocumentEdit[]) {
  for (;;) {
    const current = await currentConfiguration(context);
    const document = editDocument(current.document, editsFor(current));
    if (document === current.document) return false;
    try {
      await context.api().configure({ document, origin: ORIGIN, base: current.version }, null);
      return true;
    } catch (error) {
      if (!isNyxError(error) || error.code !== 'NYX_CLUSTER_OVERTAKEN') throw error;
    }
  }
}

/** Prepares this host for a database that the cluster does not have, and adds it if the other host is prepared too. */
export async function addDatabase(addition: Addition, before: Current): Promise<Result> {
  const { context, options, setup, host, site, database } = addition;
  const { name, self, peer } = site;
  const hasData = await setup.hasUserData(host, site);
  const content = hasData ? (options.has('overwrite') ? 'overwrite' : 'data') : 'empty';
  const own: SetupNote = { node: self.name, content, database };
  const sourceIn = ({ configuration }: Current): string | null => {
    const theirs = readNotes(configuration, name).find(({ node }) => node === peer.name);
    return theirs ? sourceOf(own, theirs) : null;
  };
  // A refusal must leave the server running.
  sourceIn(before);
  await setup.configure(host, site);
  await setup.createUser(host, site);
  await setup.retire(host, true);
  const changed = await changeNotes(context, () => [noteEdit(name, own)]);
  const current = await currentConfiguration(context);
  const source = sourceIn(current);
  if (source === null) {
    const found = hasData ? 'Its data is offline until the setup ends.' : 'It has no user data.';
    context.terminal.print(`${setup.title} on ${self.name} is ready. ${found}`);
    return { code: EXIT.done, changed, configured: false };
  }
  const edits = databaseEntries(name, addition.floating, await setup.resource(host, site));
  const draft = { document: editDocument(current.document, edits), origin: ORIGIN, base: current.version };
  // The cluster cannot settle with a running service before the primary is chosen.
  const withoutWait = {
    ...options,
    has: (option: string) => option !== 'timeout' && (option === 'no-wait' || options.has(option)),
  };
  const code = await submitDraft(context, withoutWait, draft);
  if (code !== EXIT.done) return { code, changed, configured: false };
  return { code: await startPair(addition, source), changed: true, configured: true };
}

/** Makes `source` the first primary, and gives the other node a copy. */
async function startPair({ context, options, site }: Addition, source: string): Promise<ExitCode> {
  const { name } = site;
  const hasReported = await watchStatus(context, options, (status) => {
    const database = status.databases?.find(({ resource }) => resource === name);
    const isReady = database && status.settled && copyOn(database, source).dataPresent;
    return isReady ? null : 'starting the servers';
  });
  if (!hasReported) return EXIT.timedOut;
  // The cluster promotes one of two empty servers by itself.
  const { primary: recorded } = databaseIn(await context.api().status(), name);
  if (recorded === null) await context.api().promoteDatabase(name, source, true, null);
  const primary = recorded ?? source;
  const node = primary === site.self.name ? site.peer.name : site.self.name;
  const notes = readNotes((await currentConfiguration(context)).configuration, name);
  const copy = copyOn(databaseIn(await context.api().status(), name), node);
  const mayReplace = notes.some((note) => note.node === node && note.content !== 'data');
  context.terminal.print(`${primary} is the primary of ${name}.`);
  if (mayReplace && !['current', 'rebuilding'].includes(copy.state)) await context.api().rebuildDatabase(name, node);
  await changeNotes(context, ({ configuration }) => noteRemovals(configuration, name));
  return (await followRebuild(context, options, { resource: name, node })).code;
}

/** Whether the cluster already uses the copy, or is making it. */
const isInService = ({ state, dataPresent, lagMs }: DatabaseCopyStatus): boolean =>
  state === 'rebuilding' ||
  (dataPresent === true && (state === 'primary' || state === 'current' || (state === 'catching-up' && lagMs !== null)));

/** Prepares this host for a database that the cluster has. Resumes an interrupted setup, or gives a new host a copy. */
export async function rejoin(addition: Addition, { configuration }: Current): Promise<Result> {
  const { context, options, setup, host, site, steps } = addition;
  const [{ terminal }, { name, self, peer }] = [context, site];
  const look = async () => databaseIn(await context.api().status(), name);
  const result = (code: ExitCode, changed = false): Result => ({ code, changed, configured: true });
  const before = copyOn(await look(), self.name);
  const keepsData = isInService(before) || (!options.has('overwrite') && (await setup.hasUserData(host, site)));
  await setup.configure(host, site);
  await setup.retire(host, false);
  const notes = readNotes(configuration, name);
  const [own, theirs] = [self, peer].map((each) => notes.find(({ node }) => node === each.name));
  if (own && theirs) return result(await startPair(addition, sourceOf(own, theirs)), true);
  const subject = { resource: name, node: self.name };
  if (isInService(before)) {
    terminal.print(`${setup.title} on ${self.name} is ${steps.length > 0 ? 'ready' : 'unchanged'}.`);
    return result(before.state === 'primary' ? EXIT.done : (await followRebuild(context, options, subject)).code);
  }
  // The node may have failed to start the server before it was installed or configured.
  if (steps.length > 0 || !keepsData) await context.api().cleanup(name, self.name, { timeoutMs: TIMEOUT_DEFAULT_MS });
  const database = await look();
  if (database.primary !== peer.name) {
    terminal.print(
      marked`${self.name} is ready, but ${peer.name} is not the primary. For the next step, run: [[${context.program} status]]`,
    );
    return result(EXIT.done);
  }
  const { state } = copyOn(database, self.name);
  if (keepsData) {
    const needsCopy = state === 'held' || state === 'broken';
    terminal.print(`${self.name} is ready. It has user data, which is unchanged.`);
    if (needsCopy)
      terminal.note(`To replace that data with a copy from ${peer.name}, repeat the command with --overwrite.`);
    return result(needsCopy ? EXIT.refused : EXIT.done);
  }
  if (state !== 'current') await context.api().rebuildDatabase(name, self.name);
  return result((await followRebuild(context, options, subject)).code, true);
}
