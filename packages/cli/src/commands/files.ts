/** `files diff` and `files push`: compare and copy the paths that the configuration lists in `files`. */
import { resolve } from 'node:path';
import type { FileComparison } from '@nyx/contract';
import { listedInFull, marked, printable } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { fileDifferenceLines, pushWords } from '../screens/file-lines.ts';
import { confirmAction, YES } from '../terminal/confirmation.ts';

const isWithin = (path: string, directory: string): boolean =>
  `${path}/`.startsWith(`${directory.replace(/\/$/, '')}/`);

/** Compares the files at and below the given paths, by default all. */
async function compare(context: CommandContext, given: readonly string[]): Promise<FileComparison> {
  const all = await context.api().compareFiles();
  if (all.paths.length === 0)
    throw new UsageError(
      'No resource lists any files.',
      marked`List them first: [[nyxctl resource set RESOURCE files=/etc/nginx]]`,
    );
  const paths = given.length === 0 ? all.paths : given.map((path) => resolve(path));
  const unlisted = paths.find((path) => !all.paths.some((each) => isWithin(path, each) || isWithin(each, path)));
  if (unlisted !== undefined)
    throw new UsageError(
      printable(`No resource lists ${unlisted} in its files.`),
      printable(`Name one of these, or a path below it: ${listedInFull(all.paths)}.`),
    );
  if (all.missingNodes.length > 0)
    context.terminal.note(
      `Not online, and not compared: ${listedInFull(all.missingNodes)}. The status reports any difference after the return.`,
    );
  for (const path of all.absentPaths) context.terminal.note(printable(`${path} is listed, but exists on no node.`));
  return {
    ...all,
    paths,
    differences: all.differences.filter(({ path }) => paths.some((each) => isWithin(path, each))),
  };
}

const equalWords = ({ missingNodes }: FileComparison): string =>
  missingNodes.length === 0 ? 'the files are equal on all nodes' : 'the files of the online nodes are equal';

export const filesDiff: Command = {
  argumentsUsage: '[PATH...]',
  options: {},
  details: [
    'Run this as root on a node. It compares the content, mode, owner and link target of each path with those on the other ' +
      'nodes. The content of a private key, or of a file that only some users may read, is not shown.',
  ],
  examples: ['nyxctl files diff', 'nyxctl files diff /etc/nginx'],
  async run(context, given) {
    const { terminal } = context;
    const comparison = await compare(context, given);
    const { seenBy, differences, missingNodes } = comparison;
    const json = JSON.stringify({ seenBy, differences, missingNodes }, (key, value) =>
      key === 'data' ? undefined : value,
    );
    context.result(JSON.parse(json));
    if (differences.length === 0) terminal.print(`No differences: ${equalWords(comparison)}.`);
    for (const line of differences.flatMap((each) => fileDifferenceLines(seenBy, each, terminal.styles)))
      terminal.print(line);
    return EXIT.done;
  },
};

export const filesPush: Command = {
  argumentsUsage: '[PATH...]',
  options: YES,
  details: [
    'Run this as root on the host that has the right files. It shows what it would create, replace and remove on the other ' +
      'nodes, and asks. Each file is replaced atomically, and the former ones are kept in /var/lib/nyx/replaced-files.',
    'No service is reloaded. A node that is offline gets nothing.',
  ],
  examples: ['nyxctl files push', 'nyxctl files push /etc/ssl/site --yes'],
  async run(context, given, options) {
    const { terminal } = context;
    const comparison = await compare(context, given);
    const { seenBy, paths, differences, missingNodes, revision } = comparison;
    if (differences.length === 0) {
      context.result({ changed: false, nodes: [], missingNodes });
      terminal.print(`unchanged: ${equalWords(comparison)}`);
      return EXIT.done;
    }
    for (const [node, changes] of Map.groupBy(differences, (each) => each.node))
      for (const line of [`On ${node}:`, ...changes.map((each) => `  ${pushWords(each)}`)]) terminal.print(line);
    const removed = differences.filter(({ here }) => here === null).length;
    const question =
      removed === 0
        ? `Copy the files of ${seenBy}?`
        : `Make these changes, and remove what ${seenBy} lacks (${removed})?`;
    if (!(await confirmAction(context, options, question))) {
      terminal.note('Nothing was changed.');
      return EXIT.refused;
    }
    const pushed = await context.api().pushFiles(paths, revision);
    context.result({ changed: true, ...pushed });
    for (const { node, keptIn } of pushed.nodes)
      terminal.print(printable(`Copied to ${node}.${keptIn === null ? '' : ` Its former files are in ${keptIn}.`}`));
    return EXIT.done;
  },
};
