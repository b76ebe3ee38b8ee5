/**
 * What the checks of a configuration may be told of the host. All of it is optional: without it, what
 * only the host can tell is not checked (a file is checked on another machine than it is meant for).
 *
 * The daemons and `nyxctl config check` fill it; nothing here touches the host.
 */

import type { TimingConfiguration } from './cluster-configuration.ts';

/** What the checks need of an agent's metadata. The metadata that the agents package reads has this shape. */
export interface AgentDescription {
  /** What it can be asked to do; not there where that is not known. */
  readonly actions?: readonly {
    readonly name: string;
    /** Of `on` of a fence agent: a node runs it by itself when it joins. */
    readonly automatic?: boolean;
  }[];
  /** Of a service that this host starts at boot by itself: the command that ends this. */
  readonly disableCommand?: string | null;
  /** Programs without which it can do nothing, and which this host lacks. */
  readonly missingPrograms?: readonly { readonly program: string; readonly package: string }[];
  /** Whether it has a script that Nyx can do without; not there where that is not known. */
  readonly isBuiltIn?: boolean;
  readonly parameters: readonly {
    readonly name: string;
    readonly required: boolean;
    /** Out of use; never asked for, and accepted in place of the parameter that replaced it. */
    readonly deprecated?: boolean;
    readonly replacedBy?: string | null;
    readonly type: 'string' | 'integer' | 'boolean' | 'select' | 'duration';
    /** The values that a `select` allows. */
    readonly options: readonly string[];
    readonly defaultValue?: string | null;
  }[];
}

/** What is known of the agents on this host at a moment: plain data, which can be handed to another thread. */
export interface KnownAgents {
  /** Every installed resource agent as `listedAgents` names it: `ocf:heartbeat:IPaddr2`, `systemd:nginx`. */
  readonly resourceAgents: readonly string[];
  /** Every installed fence agent. */
  readonly fenceAgents: readonly string[];
  /** The metadata of agents by the names that the document gives them. Parameters of an agent that is missing here are not checked. */
  readonly descriptions: ReadonlyMap<string, AgentDescription>;
}

/** What the checks need to know of a file. `kind` is `other` for what is no regular file. */
export interface FileFacts {
  readonly kind: 'file' | 'other';
  readonly sizeBytes: number;
  /** The permission bits, as in `0o600`. */
  readonly mode: number;
}

/** Looks at files of this host. */
export interface HostFiles {
  /** What is known of the file at `path`, or `null` where there is none. Symbolic links are followed. */
  inspect(path: string): FileFacts | null;
}

/** Where a secret of that name is kept on every node. */
export const SECRETS_DIRECTORY = '/etc/nyx/secrets';

/** The command that takes a secret from the terminal, or from what is piped into it. */
export const writeSecret = (name: string): string => `install -D -m 0600 /dev/stdin ${SECRETS_DIRECTORY}/${name}`;

/**
 * Whether the ring can work with these timings, and with a watchdog of that timeout (`null`: without one), as the ring itself decides: what is wrong, in words that follow
 * "the timings do not fit together:", or `null`.
 */
export type CheckTiming = (timing: TimingConfiguration, watchdogTimeoutMs: number | null) => string | null;

export interface Surroundings {
  /** The name of this host; then it must be among the nodes. */
  readonly hostName?: string;
  readonly agents?: KnownAgents;
  readonly files?: HostFiles;
  readonly checkTiming?: CheckTiming;
  /** The stored document that this one is based on. An old key name that the stored one does not use is an error. */
  readonly storedDocument?: string;
}
