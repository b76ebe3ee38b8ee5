/** The warnings about a secret whose current value is missing or in doubt. */
import { type SecretWarning, SITE_CERTIFICATE_SECRET } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import { hasVersion, type SecretEntry } from './secret-versions.ts';

/** The entries of the nodes that have reported them, by node name. */
export type Inventories = ReadonlyMap<string, readonly SecretEntry[]>;

/** `known` is this node's entry, which has the newest version of all online nodes. */
export function secretWarnings(known: SecretEntry, inventories: Inventories, isUsed: boolean): SecretWarning[] {
  const { name, version, isRemoved } = known;
  if (version === '') return [];
  const command = name === SITE_CERTIFICATE_SECRET ? 'nyxctl certificate install' : `nyxctl secret set ${name}`;
  const warning = (nodes: readonly string[], message: string, remedy = t`Set the value again: ${command}`) => ({
    code: 'NYX_HOST_SECRET_OUTDATED',
    message,
    remedy,
    secret: name,
    version,
    nodes,
  });
  const isManual = (entry: SecretEntry) => entry.name === name && entry.version === version && entry.state === 'manual';
  const nodes = [...inventories.keys()].sort();
  const manual = nodes.filter((node) => inventories.get(node)?.some(isManual));
  const others = nodes.filter((node) => !manual.includes(node));
  if (known.isContested) {
    const message = isRemoved
      ? t`the secret ${name} was changed on nodes that could not reach each other, and its removal has won`
      : t`the secret ${name} was changed on nodes that could not reach each other, and one of the changes was discarded`;
    return [warning([], message, t`Remove it again, or set the correct value: ${command}`)];
  }
  // A file that was written by hand after a removal is an ordinary local file.
  if (isRemoved)
    return isUsed && others.length > 0 ? [warning([], t`the secret ${name} was removed, but is still in use`)] : [];
  const outdated = others.filter((node) => !hasVersion(inventories.get(node) ?? [], known));
  return [
    warning(manual, t`the file of the secret ${name} was changed or deleted by hand on ${listed(manual)}`),
    warning(
      outdated,
      t`the current value of the secret ${name} is missing on ${listed(outdated)}, so agents there get an older value or none`,
      outdated.length < others.length
        ? t`If this lasts, look in the log of ${listed(outdated)} for the reason: journalctl -u nyxd`
        : t`No online node has the value. Start a node that has it, or set it again: ${command}`,
    ),
  ].filter((each) => each.nodes.length > 0);
}
