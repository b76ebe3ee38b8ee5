/** The settings that a node reads from its local file at every start, and those that must match on all nodes. */
import type { NodeName } from '@nyx/foundation';
import type { LinkPolicy, MulticastOptions } from '@nyx/membership';
import type {
  ClusterConfiguration,
  NodeConfiguration,
  PortConfiguration,
  QuorumConfiguration,
  TimingConfiguration,
  WatchdogConfiguration,
} from './cluster-configuration.ts';

export interface LocalSettings {
  readonly cluster: string;
  /** This node's name, one of {@link nodes}. */
  readonly self: NodeName;
  readonly nodes: readonly NodeConfiguration[];
  readonly keyFile: string;
  readonly linkPolicy: LinkPolicy;
  readonly multicast: MulticastOptions | null;
  readonly ports: PortConfiguration;
  readonly timing: TimingConfiguration;
  readonly quorum: QuorumConfiguration;
  readonly watchdog: WatchdogConfiguration | null;
  /**
   * The settings that must be equal on all nodes and can change only with a restart, by configuration key. A manager
   * rejects a peer whose values differ, and names the keys. The ring compares the reloadable settings itself.
   */
  readonly shared: Readonly<Record<string, string>>;
}

/**
 * Returns the node whose name equals the host name, or else the only node with the same short name (up to the first
 * dot). Returns `null` if there is none.
 */
export function nodeOfHost(nodes: readonly NodeConfiguration[], hostName: string): NodeConfiguration | null {
  const exact = nodes.find((node) => node.name === hostName);
  if (exact) return exact;
  const short = (name: string): string => name.split('.', 1)[0] ?? name;
  const similar = nodes.filter((node) => short(node.name) === short(hostName));
  return similar.length === 1 ? (similar[0] ?? null) : null;
}

/** Returns this host's settings, or `null` if the host is not a configured node. */
export function settingsOfHost(configuration: ClusterConfiguration, hostName: string): LocalSettings | null {
  const self = nodeOfHost(configuration.nodes, hostName);
  if (!self) return null;
  const { cluster, nodes, keyFile, linkPolicy, multicast, ports, timing, quorum, watchdog } = configuration;
  const shared = sharedSettings(configuration);
  return { cluster, self: self.name, nodes, keyFile, linkPolicy, multicast, ports, timing, quorum, watchdog, shared };
}

function sharedSettings(configuration: ClusterConfiguration): Readonly<Record<string, string>> {
  const { cluster, watchdog } = configuration;
  return {
    cluster,
    'self-fencing': String(watchdog?.selfFencing ?? false),
  };
}
