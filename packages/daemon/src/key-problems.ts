/** The problems of a cluster key file that other users can read or write. */
import { stat } from 'node:fs/promises';
import type { NodeProblem } from '@nyx/contract';
import { type NyxErrorCode, restrictAccess, t } from '@nyx/foundation';
import { exposureOf, isPlanted } from '@nyx/foundation/files';

/** Never rejects. The renewal of the certificate reports a file that cannot be read. */
export async function keyProblems(node: string, path: string): Promise<NodeProblem[]> {
  if (await isPlanted(path)) {
    const message = t`another user may have linked the cluster key on ${node} to another file, so nyxd will not start there again`;
    const remedy = t`Remove ${path} on ${node}, and copy that file from another node, with mode 0600.`;
    return [{ code: 'NYX_RING_KEY_WRITABLE' satisfies NyxErrorCode, message, remedy, nodes: [node] }];
  }
  const exposure = await stat(path).then(exposureOf, () => null);
  const problem = (code: NyxErrorCode, message: string, command: string): NodeProblem[] => {
    const remedy = t`Run \`${command}\` on ${node}. The key gives root access to all nodes, so then replace it: [[nyxctl key rotate]]`;
    return [{ code, message, remedy, nodes: [node] }];
  };
  if (exposure === 'readable')
    return problem(
      'NYX_RING_KEY_EXPOSED',
      t`users other than root can read the cluster key on ${node}`,
      `chmod 0600 ${path}`,
    );
  if (exposure === 'writable')
    return problem(
      'NYX_RING_KEY_WRITABLE',
      t`users other than root can change the cluster key on ${node}, so nyxd will not start there again`,
      restrictAccess(path),
    );
  return [];
}
