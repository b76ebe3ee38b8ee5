/**
 * Compares the paths of `files` between the nodes, and copies them when root asks for that. Digests and contents travel only
 * in answers, which are encrypted for the node that asks. So in a push, each receiver asks for the files.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { type ClusterConfiguration, isWithin, sharedPaths, unshareablePath } from '@nyx/config';
import type { FileComparison, FileDifference, NodeProblem, PushedFiles } from '@nyx/contract';
import { errorMessage, type Log, NyxError, t, type WallClock } from '@nyx/foundation';
import type { GroupHandle } from '@nyx/membership/client';
import {
  absentProblem,
  differenceProblems,
  differencesOf,
  type FileTree,
  type LastComparison,
  lastingDifferences,
  uncomparedProblem,
} from '../core/file-differences.ts';
import { readTree } from './file-tree.ts';
import { prepareChanges } from './receive-files.ts';
import { SealedSurvey } from './sealed-survey.ts';

const EVERY_MS = 60_000;
/** Lets the members and the configuration settle after a change. */
const AFTER_CHANGE_MS = 1000;
const ANSWER_MS = 20_000;
const RECEIVE_MS = 120_000;

type Question =
  | { readonly type: 'list'; readonly paths: readonly string[]; readonly dataOf: readonly string[] }
  /** Returns the files of the push that the node `from` has under way. */
  | { readonly type: 'fetch'; readonly from: string }
  | Receive;

interface Receive {
  readonly type: 'test' | 'receive';
  readonly from: string;
  readonly paths: readonly string[];
  /** The paths to copy or remove, by node. */
  readonly changed: Readonly<Record<string, readonly string[]>>;
}

interface Answer {
  readonly error?: string;
  readonly tree?: FileTree;
  readonly keptIn?: string | null;
}

interface Comparison {
  readonly paths: readonly string[];
  readonly absentPaths: readonly string[];
  readonly differences: readonly FileDifference[];
  readonly failures: readonly NodeProblem[];
  /** The nodes that have answered. */
  readonly nodes: readonly string[];
}

export interface SharedFilesOptions {
  readonly node: string;
  readonly configuration: () => ClusterConfiguration;
  readonly stateDirectory: string;
  /** Nyx's other files and directories on this host. */
  readonly ownPaths: readonly string[];
  readonly onProblems: (problems: readonly NodeProblem[]) => void;
  readonly wallClock: WallClock;
  readonly log: Log;
}

function refuse(message: string, remedy?: string): never {
  throw new NyxError('NYX_HOST_FILES_REFUSED', message, remedy === undefined ? {} : { remedy });
}

const withDataOf = (tree: FileTree, paths: readonly string[]): FileTree =>
  Object.fromEntries(
    Object.entries(tree).map(([path, { data, ...rest }]) => [
      path,
      paths.includes(path) && data !== undefined ? { ...rest, data } : rest,
    ]),
  );

const only = (tree: FileTree, paths: readonly string[]): FileTree =>
  Object.fromEntries(Object.entries(tree).filter(([path]) => paths.includes(path)));

const problemsOf = (node: string, { paths, absentPaths, differences, failures }: Comparison): NodeProblem[] => [
  ...failures,
  ...absentPaths.map((path) => absentProblem(node, path)),
  ...differenceProblems(node, paths, differences),
];

export class SharedFiles {
  readonly #options: SharedFilesOptions;
  readonly #survey: SealedSurvey<Question, Answer>;
  readonly #revisionKey = randomBytes(32);
  /** The files of this node's push, as its preview has shown them. */
  #offered: FileTree | null = null;
  #isReceiving = false;
  /** A disk that hangs must not occupy more than one thread. */
  #reading: Promise<unknown> = Promise.resolve();
  #last: LastComparison | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(group: GroupHandle, options: SharedFilesOptions) {
    this.#options = options;
    this.#survey = new SealedSurvey(group, {
      command: 'nyxctl files diff',
      nodes: () => options.configuration().nodes,
      respond: (question) => this.#respond(question).catch((error: unknown) => ({ error: errorMessage(error) })),
      onMembers: () => this.noteChange(),
      log: options.log,
    });
  }

  /** The configuration, the members or the files may have changed. */
  noteChange(delayMs = AFTER_CHANGE_MS): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#review(), delayMs).unref();
  }

  /** Returns the problems that the files have now, whether or not they have lasted. Never rejects. */
  async problems(): Promise<readonly NodeProblem[]> {
    return problemsOf(this.#options.node, await this.#look());
  }

  async compare(): Promise<FileComparison> {
    const { node, configuration } = this.#options;
    const { differences: found } = await this.#look();
    const { paths, differences, failures, nodes, absentPaths } = await this.#look(found.map(({ path }) => path));
    if (failures[0]) refuse(failures[0].message, failures[0].remedy);
    const missingNodes = configuration().nodes.flatMap(({ name }) => (nodes.includes(name) ? [] : name));
    const revision = createHmac('sha256', this.#revisionKey).update(JSON.stringify(differences)).digest('hex');
    return { seenBy: node, paths, absentPaths, differences, missingNodes, revision };
  }

  /** No node changes a file before all have found that they can. */
  async push(selected: readonly string[], revision: string): Promise<PushedFiles> {
    const { node, log } = this.#options;
    const { paths, differences, missingNodes, revision: now } = await this.compare();
    if (now !== revision)
      refuse(t`The files have changed since the preview. Nothing was copied.`, t`Repeat the command.`);
    if (this.#offered || this.#isReceiving) refuse(t`Another push is under way.`, t`Repeat the command.`);
    const changes = differences.filter(({ path }) => selected.some((each) => isWithin(path, each)));
    const lost = changes.find(({ path, here }) => here === null && paths.includes(path));
    if (lost)
      refuse(
        t`${lost.path} does not exist on ${node}, so a push would remove it from ${lost.node}. Nothing was copied.`,
        t`Push from the host that has it, or remove it from \`files\`.`,
      );
    const byNode = [...Map.groupBy(changes, (each) => each.node)].map(
      ([name, all]) => [name, all.map(({ path }) => path)] as const,
    );
    this.#offered = Object.fromEntries(changes.flatMap(({ path, here }) => (here ? [[path, here]] : [])));
    try {
      const order = { from: node, paths, changed: Object.fromEntries(byNode) };
      await this.#order({ type: 'test', ...order });
      const answers = await this.#order({ type: 'receive', ...order });
      log.log('info', 'pushed files', { nodes: byNode.map(([name]) => name).join(), count: changes.length });
      const nodes = byNode.map(([name, all]) => ({
        node: name,
        paths: all,
        keptIn: answers.get(name)?.keptIn ?? null,
      }));
      return { nodes, missingNodes };
    } finally {
      this.#offered = null;
    }
  }

  async #order(order: Receive) {
    const answers = await this.#survey.ask(order, RECEIVE_MS);
    for (const name of Object.keys(order.changed)) {
      const { error } = answers.get(name) ?? { error: t`the node has not answered` };
      if (error === undefined) continue;
      if (order.type === 'test')
        refuse(
          t`Nothing was copied, because ${name} cannot take the files: ${error}`,
          t`Correct that, and repeat the command.`,
        );
      refuse(
        t`The push to ${name} is incomplete: ${error}`,
        t`Each file is old or new. Correct the cause, and repeat the command.`,
      );
    }
    return answers;
  }

  async #look(dataOf: readonly string[] = []): Promise<Comparison> {
    const { node, configuration } = this.#options;
    const paths = sharedPaths(configuration());
    const answers =
      paths.length === 0
        ? new Map<string, Answer>()
        : await this.#survey.ask({ type: 'list', paths, dataOf }, ANSWER_MS);
    const own = answers.get(node)?.tree;
    const all = [...answers].flatMap(([name, answer]) => (answer ? { name, ...answer } : []));
    const differences: FileDifference[] = all.flatMap(({ name, tree }) =>
      own && tree ? differencesOf(own, name, tree) : [],
    );
    const failures = all.flatMap(({ name, error }) => (error === undefined ? [] : uncomparedProblem(name, error)));
    if (paths.length > 0 && !answers.has(node)) failures.push(uncomparedProblem(node, t`the node has not answered`));
    const trees = configuration().nodes.map(({ name }) => answers.get(name)?.tree);
    return {
      paths,
      absentPaths: paths.filter((path) => trees.every((tree) => tree && !tree[path])),
      differences,
      failures,
      nodes: paths.length === 0 ? configuration().nodes.map(({ name }) => name) : all.map(({ name }) => name),
    };
  }

  /** One member reports for all. */
  async #review(): Promise<void> {
    const { node, configuration, onProblems } = this.#options;
    if (!this.#survey.isFirst || sharedPaths(configuration()).length === 0) {
      this.#last = null;
      return onProblems([]);
    }
    this.noteChange(EVERY_MS);
    const found = await this.#look();
    const { paths, differences, nodes } = found;
    const { lasting, comparison } = lastingDifferences(this.#last, JSON.stringify([nodes, paths]), differences);
    this.#last = comparison;
    if (this.#survey.isFirst) onProblems(problemsOf(node, { ...found, differences: lasting }));
  }

  #read(paths: readonly string[]): Promise<FileTree> {
    const { configuration, ownPaths, stateDirectory } = this.#options;
    const refusalOf = (path: string) => unshareablePath(configuration(), path, [stateDirectory, ...ownPaths]);
    const tree = this.#reading.then(() => readTree(paths, refusalOf));
    this.#reading = tree.catch(() => {});
    return tree;
  }

  async #respond(question: Question): Promise<Answer> {
    const { node } = this.#options;
    if (question.type === 'list') return { tree: withDataOf(await this.#read(question.paths), question.dataOf) };
    if (question.type === 'fetch') return question.from === node && this.#offered ? { tree: this.#offered } : {};
    try {
      return question.changed[node] ? await this.#receive(question, question.changed[node]) : {};
    } finally {
      if (question.type === 'receive') this.noteChange();
    }
  }

  async #receive({ type, from, paths }: Receive, changed: readonly string[]): Promise<Answer> {
    const { stateDirectory, wallClock } = this.#options;
    if (this.#offered || this.#isReceiving) throw new Error(t`another push is under way`);
    this.#isReceiving = true;
    try {
      const offered = (await this.#survey.ask({ type: 'fetch', from }, ANSWER_MS)).get(from)?.tree;
      if (!offered) throw new Error(t`the node has not answered`);
      const listed = changed.filter((path) => paths.some((each) => isWithin(path, each)));
      const changes = differencesOf(only(await this.#read(paths), listed), from, only(offered, listed));
      const change = await prepareChanges(changes);
      if (type === 'test') return {};
      const keptIn = join(
        stateDirectory,
        'replaced-files',
        new Date(wallClock.epochMs()).toISOString().replaceAll(':', ''),
      );
      await change(keptIn);
      return { keptIn: changes.some(({ here }) => here) ? keptIn : null };
    } finally {
      this.#isReceiving = false;
    }
  }
}
