/** The settings that a node reads from its local file at every start, and those that must match on all nodes. */

import type { NodeName } from '@nyx/foundation';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import type { LocalPart } from './local-differences.ts';

export interface LocalSettings extends LocalPart {
  /** This node's name, one of {@link nodes}. */
  readonly self: NodeName;
  readonly isObserving: boolean;
  /**
   * The settings that must be equal on all nodes and can change only with a restart, by configuration key. A manager
   * rejects a peer whose values differ, and names the keys. The ring compares the reloadable settings itself.
   */
  readonly shared: Readonly<Record<string, string>>;
}

/** Returns the settings of a node, or `null` if it is not configured. */
export function settingsOfNode(configuration: ClusterConfiguration, node: string): LocalSettings | null {
  const self = configuration.nodes.find(({ name }) => name === node);
  if (!self) return null;
  const { cluster, nodes, keyFile, linkPolicy, multicast, ports, timing, quorum, watchdog } = configuration;
  const shared = { cluster, 'self-fencing': String(watchdog?.selfFencing ?? false) };
  const isObserving = configuration.observing !== undefined;
  return {
    cluster,
    self: self.name,
    nodes,
    keyFile,
    linkPolicy,
    multicast,
    ports,
    timing,
    quorum,
    watchdog,
    shared,
    isObserving,
  };
}
