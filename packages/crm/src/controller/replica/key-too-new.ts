/** Rejects a configuration with a key name that a node running an older release cannot read. */
import { type ClusterConfiguration, RENAMED_KEYS } from '../../configuration/index.ts';
import type { ApplyContext, Refusal } from './context.ts';

const NEW_NAMES = RENAMED_KEYS.map(({ section, newName }) => `${section}.${newName}`).join(', ');

/**
 * Returns the rejection of a new configuration that needs `featureLevel`, or `null` if every node can read it.
 *
 * An older member rejects the unknown key, so all other members must reject it too, or their states would diverge. The
 * release of an offline node is unknown, so raising the level needs every node online: an older node that returned
 * later would have no configuration, and could neither fence nor take over.
 */
export function keyTooNew(context: ApplyContext, current: ClusterConfiguration, featureLevel: number): Refusal | null {
  if (featureLevel > context.edition) {
    return {
      code: 'NYX_CONFIG_UNKNOWN_KEY',
      message: `the configuration uses a key name that a node with an older Nyx release cannot read (${NEW_NAMES})`,
      remedy: 'Upgrade all nodes first. Until then, keep the key as it is in: nyxctl config show',
    };
  }
  const offline = current.nodes.map(({ name }) => name).filter((name) => !context.members.includes(name));
  if (featureLevel === 0 || offline.length === 0) return null;
  const reading = context.environment.readDocument(context.state.document ?? '', 'the current configuration');
  if (reading.ok && reading.featureLevel >= featureLevel) return null;
  return {
    code: 'NYX_CONFIG_UNKNOWN_KEY',
    message: `cannot add ${NEW_NAMES} while a node is offline that may run an older Nyx release (${offline.join(', ')})`,
    remedy: 'Bring all nodes online, or remove those that will not return. Then repeat the change.',
  };
}
