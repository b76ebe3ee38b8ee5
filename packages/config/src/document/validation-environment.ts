/**
 * Information about the host that validation can use. All of it is optional, and checks that need a missing part are
 * skipped, for example when a file is validated on another machine.
 *
 * The daemons and `nyxctl config check` supply it. This module does not access the host.
 */

import type { Exposure } from '@nyx/foundation';
import type { TimingConfiguration } from '../model/cluster-configuration.ts';
import type { HostIdentity } from '../model/host-identity.ts';

/** The part of an agent's metadata that validation needs. The metadata from the agents package has this shape. */
export interface AgentDescription {
  /** The actions that the agent supports. Absent if unknown. */
  readonly actions?: readonly {
    readonly name: string;
    /** For a fence agent's `on` action: true if a node must be unfenced automatically when it joins. */
    readonly automatic?: boolean;
  }[];
  /** If this host starts the service at boot, the command that disables that. */
  readonly disableCommand?: string | null;
  /** The settings of the service's systemd unit that defeat cluster management. */
  readonly hazards?: readonly {
    readonly code:
      | 'NYX_CONFIG_UNIT_STATE_MEANINGLESS'
      | 'NYX_CONFIG_STARTED_OUTSIDE_CLUSTER'
      | 'NYX_CONFIG_UNIT_STOP_UNSAFE'
      | 'NYX_CONFIG_PROBE_NEEDS_DAEMON';
    readonly message: string;
    readonly remedy: string;
    readonly command?: string;
    /** The hazard does not apply if the cluster manages a unit with one of these names. */
    readonly unlessManaged?: readonly string[];
  }[];
  /** Programs that the agent requires and that are not installed on this host. */
  readonly missingPrograms?: readonly { readonly program: string; readonly package: string | null }[];
  /** True if Nyx has a built-in replacement for the agent's script. Absent if unknown. */
  readonly isBuiltIn?: boolean;
  readonly parameters: readonly {
    readonly name: string;
    readonly required: boolean;
    /** A deprecated parameter is never required, and is accepted instead of its replacement. */
    readonly deprecated?: boolean;
    readonly replacedBy?: string | null;
    readonly type: 'string' | 'integer' | 'boolean' | 'select' | 'duration';
    /** The values that a `select` allows. */
    readonly options: readonly string[];
    readonly longDescription?: string;
    readonly defaultValue?: string | null;
  }[];
}

/** A snapshot of the agents on this host, as plain data that can be sent to another thread. */
export interface KnownAgents {
  /** Every installed resource agent as `listedAgents` names it: `ocf:heartbeat:IPaddr2`, `systemd:nginx`. */
  readonly resourceAgents: readonly string[];
  /** Every installed fence agent. */
  readonly fenceAgents: readonly string[];
  /** Agent metadata, keyed by the name used in the configuration. Parameters of unlisted agents are not checked. */
  readonly descriptions: ReadonlyMap<string, AgentDescription>;
  /** The commands that install missing agents on this host, for the agents whose package is known. */
  readonly installCommands?: ReadonlyMap<string, string>;
  /** The reasons of the agents whose `validate-all` action has rejected the parameters, by resource ID. */
  readonly rejections?: ReadonlyMap<string, string>;
}

/** File information for validation. `kind` is `other` for anything but a regular file. */
export interface FileFacts {
  readonly kind: 'file' | 'other';
  readonly sizeBytes: number;
  readonly exposure: Exposure;
}

/** Inspects files on this host. */
export interface HostFiles {
  /** Returns information about the file, or `null` if it does not exist. Follows symbolic links. */
  inspect(path: string): FileFacts | null;
}

/** The directory that holds the secrets on every node, one file per secret. */
export const SECRETS_DIRECTORY = '/etc/nyx/secrets';

/** Returns the command that asks for a secret and stores it on all nodes. */
export const writeSecret = (name: string): string => `nyxctl secret set ${name}`;

/**
 * Validates the ring timings together with the watchdog timeout (`null` if there is no watchdog). Returns a phrase that
 * can follow "the timing settings are inconsistent:", or `null` if they are valid.
 */
export type CheckTiming = (timing: TimingConfiguration, watchdogTimeoutMs: number | null) => string | null;

export interface ValidationEnvironment {
  /** If set, this host must be one of the configured nodes. */
  readonly host?: HostIdentity;
  readonly agents?: KnownAgents;
  readonly files?: HostFiles;
  readonly checkTiming?: CheckTiming;
  /**
   * The configuration that this one replaces. A look-alike character or a shared address that it has too is only a
   * warning. For a start, a join or a restore, which change nothing, this is the text itself.
   */
  readonly previous?: string | undefined;
  /** The IP addresses that each node has now, by node name. */
  readonly addressesOfNodes?: ReadonlyMap<string, readonly string[]>;
}
