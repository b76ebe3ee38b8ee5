/**
 * Agent metadata: an agent's parameters and the suggested timeouts and intervals of its actions.
 *
 * One set of types covers both OCF resource agents (API 1.1) and fence agents. `parse-metadata.ts` parses the XML.
 */

/** The parameter types that Nyx checks. Any other type is treated as `string`. */
export type ParameterType = 'string' | 'integer' | 'boolean' | 'select' | 'duration';

export interface ParameterDescription {
  readonly name: string;
  readonly required: boolean;
  /** The agent marks the parameter as deprecated. */
  readonly deprecated: boolean;
  /** The parameter that replaces a deprecated one, if the metadata names it. */
  readonly replacedBy: string | null;
  readonly type: ParameterType;
  /** The values that a `select` allows; empty for every other type. */
  readonly options: readonly string[];
  /** The agent's default value; `null` if the metadata gives none. */
  readonly defaultValue: string | null;
  readonly shortDescription: string;
  readonly longDescription?: string;
}

export type AdvertisedRole = 'Started' | 'Promoted' | 'Unpromoted';

/** An action in an agent's metadata, with its suggested timeout and interval. */
export interface AdvertisedAction {
  readonly name: string;
  readonly timeoutMs: number | null;
  readonly intervalMs: number | null;
  /** The check level of a monitor; 0 if the metadata gives none. */
  readonly depth: number;
  readonly role: AdvertisedRole | null;
  /** For a fence agent's `on` action: the node must be unfenced whenever it joins. */
  readonly automatic: boolean;
}

export interface AgentMetadata {
  readonly name: string;
  readonly version: string;
  readonly shortDescription: string;
  readonly parameters: readonly ParameterDescription[];
  readonly actions: readonly AdvertisedAction[];
  /** If this host starts the service at boot: the command that disables this. */
  readonly disableCommand?: string | null;
}
