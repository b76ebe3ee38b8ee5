/**
 * The local settings that must be identical on every node, formatted as shown in rejection messages. Nodes compare
 * these strings, so their format is part of the protocol.
 */
import type { LinkedNode } from '../core/links/links-io.ts';
import type { RingOptions } from './ring-options.ts';

/**
 * Returns the settings by name. The cluster name is omitted because it is already part of key derivation, and the timing
 * because it may differ between nodes.
 */
export function localSettings(
  options: RingOptions,
  nodes: readonly LinkedNode[],
  port: number,
): Readonly<Record<string, string>> {
  const settings: Record<string, string> = { port: String(port) };
  for (const { id, name, addresses } of nodes) settings[`nodes.${name}`] = `id ${id}, links ${addresses.join(' and ')}`;
  const { twoNode, waitForAll, votes } = options.quorum;
  settings['quorum.two-node'] = String(twoNode);
  settings['quorum.wait-for-all'] = String(waitForAll);
  for (const [name, count] of Object.entries(votes ?? {})) settings[`quorum.votes.${name}`] = String(count);
  settings['watchdog.self-fencing'] = String(options.selfFencing ?? false);
  return settings;
}
