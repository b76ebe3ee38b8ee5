/** Compares the `files` of two nodes, and describes the differences without their content. */
import { isWithin } from '@nyx/config';
import type { FileDifference, FileVersion, NodeProblem } from '@nyx/contract';
import { t } from '@nyx/foundation';

/** All entries at and below the listed paths, by path. */
export type FileTree = Readonly<Record<string, FileVersion>>;

const areEqual = (one: FileVersion | null, other: FileVersion | null): boolean =>
  one?.kind === other?.kind &&
  one?.content === other?.content &&
  one?.mode === other?.mode &&
  one?.owner === other?.owner;

/** Returns the differences in the order of their paths, so a directory comes before its content. */
export const differencesOf = (own: FileTree, node: string, theirs: FileTree): FileDifference[] =>
  Object.keys({ ...own, ...theirs })
    .sort()
    .map((path) => ({ path, node, here: own[path] ?? null, there: theirs[path] ?? null }))
    .filter(({ here, there }) => !areEqual(here, there));

/** What the last regular comparison has covered and found. */
export interface LastComparison {
  readonly scope: string;
  readonly keys: ReadonlySet<string>;
}

/**
 * A new difference may be an edit that is about to be pushed, so it counts only if the next comparison finds it too. If the
 * nodes or the listed paths are new, as after a join, the differences have lasted already.
 */
export function lastingDifferences(last: LastComparison | null, scope: string, differences: readonly FileDifference[]) {
  const keyOf = ({ node, path }: FileDifference): string => `${node} ${path}`;
  const lasting = differences.filter((each) => scope !== last?.scope || last.keys.has(keyOf(each)));
  return { lasting, comparison: { scope, keys: new Set(differences.map(keyOf)) } };
}

const timeOf = ({ modifiedAt }: FileVersion): string => `${modifiedAt.slice(0, 19).replace('T', ' ')} UTC`;

function describe(self: string, { path, node, here, there }: FileDifference): string {
  if (here && there)
    return t`${path} differs between ${self} (modified ${timeOf(here)}) and ${node} (modified ${timeOf(there)})`;
  const [has, lacks, version] = here ? [self, node, here] : [node, self, there];
  return t`${path} exists on ${has} (modified ${version ? timeOf(version) : ''}), but not on ${lacks}`;
}

/** Returns one problem for each listed path and node. The newer file need not be the right one, so none is recommended. */
export function differenceProblems(self: string, paths: readonly string[], differences: readonly FileDifference[]) {
  const alike = Map.groupBy(differences, ({ path, node }) => `${node} ${paths.find((each) => isWithin(path, each))}`);
  return [...alike.values()].flatMap(([first, ...others]): NodeProblem | [] => {
    if (!first) return [];
    const described = describe(self, first);
    return {
      code: 'NYX_HOST_FILES_DIFFER',
      message: others.length === 0 ? described : t`${described}; further paths that differ: ${others.length}`,
      remedy: t`Run \`nyxctl files push\` on the host that has the right files. To compare them first, run: [[nyxctl files diff]]`,
      nodes: [self, first.node],
      subject: `${first.path} ${others.length}`,
    };
  });
}

export const uncomparedProblem = (node: string, reason: string): NodeProblem => ({
  code: 'NYX_HOST_FILES_REFUSED',
  message: t`the files of ${node} cannot be compared: ${reason}`,
  remedy: t`Correct that, or remove the path from \`files\`.`,
  nodes: [node],
});

/** A mistyped path would otherwise count as equal for ever. */
export const absentProblem = (node: string, path: string): NodeProblem => ({
  code: 'NYX_HOST_FILES_REFUSED',
  message: t`${path} is listed in \`files\`, but exists on no node`,
  remedy: t`Create it, or correct the path. A wildcard is not expanded, so list its directory.`,
  nodes: [node],
  subject: path,
});
