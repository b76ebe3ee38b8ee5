/** The rejection of a configuration that a member running an older release cannot read. */
import { RENAMED_KEYS } from '../../configuration/index.ts';
import type { Refusal } from './context.ts';

const NEW_NAMES = RENAMED_KEYS.map(({ section, newName }) => `${section}.${newName}`).join(', ');

/** The older member rejects the unknown key, so all other members must reject it too, or their states would diverge. */
export const KEY_TOO_NEW: Refusal = {
  code: 'NYX_CONFIG_UNKNOWN_KEY',
  message: `the configuration uses a key name that a node with an older Nyx release cannot read (${NEW_NAMES})`,
  remedy: 'Upgrade all nodes first. Until then, keep the old key name, as shown by: nyxctl config show',
};
