/** The problems of a secret whose current value is missing on this node or in doubt, or whose file is not private. */
import { type NodeProblem, SITE_CERTIFICATE_SECRET } from '@nyx/contract';
import { type Exposure, listed, type NyxErrorCode, restrictAccess, t } from '@nyx/foundation';
import { hasVersion, type SecretEntry } from './secret-versions.ts';

/** `own` is the entry of `node` after it has asked the online nodes for the value. `online` are their entries. */
export function secretProblems(
  node: string,
  own: SecretEntry,
  online: readonly SecretEntry[],
  { isUsed, hasFile }: { readonly isUsed: boolean; readonly hasFile: boolean },
): NodeProblem[] {
  const { name, version, isRemoved, state } = own;
  if (version === '') return [];
  const command =
    name === SITE_CERTIFICATE_SECRET
      ? 'nyxctl certificate install --cert FILE --key FILE'
      : `nyxctl secret set ${name}`;
  // A new version ends an acknowledgment.
  const problem = (nodes: readonly string[], message: string, remedy = t`Set the value again: [[${command}]]`) => [
    { code: 'NYX_HOST_SECRET_OUTDATED', message, remedy, nodes, subject: `${name} ${version}` },
  ];
  if (own.isContested) {
    const message = isRemoved
      ? t`the secret ${name} was changed on nodes that could not reach each other, and its removal has won`
      : t`the secret ${name} was changed on nodes that could not reach each other, and one of the changes was discarded`;
    return problem([], message, t`Remove it again, or set the correct value: [[${command}]]`);
  }
  // A file that was written by hand after a removal is an ordinary local file.
  if (isRemoved)
    return isUsed && state !== 'manual' ? problem([], t`the secret ${name} was removed, but is still in use`) : [];
  if (state === 'current') return [];
  if (state === 'manual' && hasFile)
    return problem([node], t`the file of the secret ${name} was changed or restored by hand on ${node}`);
  // The verdict merges these by their subject, together with the failures that they cause.
  if (state === 'manual')
    return problem([node], t`the secret ${name} is missing on ${node}`).map((each) => ({
      ...each,
      code: 'NYX_HOST_SECRET_MISSING',
      subject: name,
    }));
  return problem(
    [node],
    t`the current value of the secret ${name} is missing on ${node}, so agents there get an older value or none`,
    hasVersion(online, own)
      ? t`If this lasts, look in the log of ${node} for the reason: [[${node}# journalctl -u nyxd]]`
      : t`No online node has the value. Start a node that has it, or set it again: [[${command}]]`,
  );
}

/** `planted`: another user may have linked the file there. A `chmod` or `chown` would change the target of that link. */
export type FileAccess = Exposure | 'planted';

/** One `chmod -R` affects all files in `directory`, so they share a problem. A further file ends its acknowledgment. */
export function exposureProblems(
  node: string,
  directory: string,
  namesWith: (access: FileAccess) => readonly string[],
): NodeProblem[] {
  const problem = (code: NyxErrorCode, names: readonly string[], message: string, remedy: string): NodeProblem[] =>
    names.length === 0 ? [] : [{ code, message, remedy, nodes: [node], subject: names.join(' ') }];
  const filesOf = (names: readonly string[]): string => `${directory}/${names.length === 1 ? names[0] : '*'}`;
  const [readable, writable, planted] = [namesWith('readable'), namesWith('writable'), namesWith('planted')];
  return [
    ...problem(
      'NYX_HOST_SECRET_EXPOSED',
      readable,
      t`users other than root can read secrets on ${node}: ${listed(readable)}`,
      t`Run \`chmod 0600 ${filesOf(readable)}\` on ${node}. If other users may have read a secret, change it at its source, and then with: [[nyxctl secret set NAME]]`,
    ),
    ...problem(
      'NYX_HOST_SECRET_WRITABLE',
      writable,
      t`${node} does not use secrets that users other than root can change: ${listed(writable)}`,
      t`Check the content of the files, then run \`${restrictAccess(filesOf(writable))}\` on ${node}.`,
    ),
    ...problem(
      'NYX_HOST_SECRET_WRITABLE',
      planted,
      t`${node} does not use secrets that another user may have linked to other files: ${listed(planted)}`,
      t`If you did not put them there, run \`rm -r ${planted.map((name) => `${directory}/${name}`).join(' ')}\` on ${node}. Then set each value again: [[nyxctl secret set NAME]]`,
    ),
  ];
}
