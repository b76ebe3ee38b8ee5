/** What keeps a standby able to take over: the checks of its resources, the files that must be equal, and reloads. */

import { type Static, Type } from 'typebox';
import { Closed } from './schema-vocabulary.ts';

export const StandbyCheck = Closed({
  resource: Type.String({ description: 'A primitive that runs on another node.' }),
  node: Type.String({ description: 'The node that has checked whether it could start the primitive.' }),
  result: Type.Union([Type.Literal('passed'), Type.Literal('failed'), Type.Literal('not-checked')]),
  reason: Type.String({ description: 'The error, or why the check was not possible. Empty if it has passed.' }),
});
export type StandbyCheck = Static<typeof StandbyCheck>;

export const ReloadedResources = Closed({
  reloaded: Type.Array(Closed({ resource: Type.String(), node: Type.String() })),
});
export type ReloadedResources = Static<typeof ReloadedResources>;

/** A path on one node. */
export interface FileVersion {
  readonly kind: 'file' | 'directory' | 'link';
  readonly mode: number;
  /** `USER:GROUP`. An ID without a name is written as `#ID`. */
  readonly owner: string;
  /** The SHA-256 digest of a file, or the target of a link. */
  readonly content: string;
  readonly modifiedAt: string;
  /** The content of a file in base64, if it was requested. */
  readonly data?: string;
  /** The file's mode, or that of a directory above it, keeps other users from reading it. */
  readonly isPrivate?: boolean;
}

/** A path that differs between the node that was asked and `node`. */
export interface FileDifference {
  readonly path: string;
  readonly node: string;
  readonly here: FileVersion | null;
  readonly there: FileVersion | null;
}

export interface FileComparison {
  readonly seenBy: string;
  /** The paths that the configuration lists. */
  readonly paths: readonly string[];
  /** Those of them that exist on no node. */
  readonly absentPaths: readonly string[];
  /** In the order of the nodes, then of the paths. */
  readonly differences: readonly FileDifference[];
  /** The nodes that have not answered. */
  readonly missingNodes: readonly string[];
  /** Changes with the differences, and reveals nothing about their content. */
  readonly revision: string;
}

export interface PushedFiles {
  /** `keptIn` is the directory that has the replaced files, unless all were new. */
  readonly nodes: readonly {
    readonly node: string;
    readonly paths: readonly string[];
    readonly keptIn: string | null;
  }[];
  readonly missingNodes: readonly string[];
}

export interface Standby {
  /** Makes all online nodes check the resources that they would take over. Takes at most 20 s, and never rejects. */
  check(): Promise<StandbyCheck[]>;
  /** Reloads a primitive or the members of a group, if all tests pass. Rejects with `NYX_HOST_RESOURCE_NOT_RELOADED`. */
  reload(resource: string): Promise<ReloadedResources>;
  /** Both reject with `NYX_HOST_FILES_REFUSED`. Only root on a node may call them. */
  compareFiles(): Promise<FileComparison>;
  /** Copies those of the differences that are at or below one of `paths`, if they still have this revision. */
  pushFiles(paths: readonly string[], revision: string): Promise<PushedFiles>;
}
