/** `key generate`: generates the cluster key that all nodes share. The key is written to a file and never printed. */

import { dirname, resolve } from 'node:path';
import { marked, NyxError } from '@nyx/foundation';
import { createDirectories, createFile, replaceFile } from '@nyx/foundation/files';
import { formatKeyFile, generateKey, readKeyFile } from '@nyx/membership/key-file';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { hasClusterState, KEY_FILE } from '../host/node-files.ts';
import { memberError, memberSentence, noteMembership, ownConfiguration } from '../host/own-membership.ts';

const ROTATION_ADVICE = marked`To replace the key on all nodes, run: [[nyxctl key rotate]]`;

/** True if a cluster has run with this key file. A node with a new key there could no longer reach its peers. */
const isMembersKey = (path: string): boolean =>
  hasClusterState() && resolve(path) === (ownConfiguration()?.keyFile ?? KEY_FILE);

async function hasUsableKey(path: string): Promise<boolean> {
  try {
    return (await readKeyFile(path)).length > 0;
  } catch {
    return false;
  }
}

async function writeKeyFile(path: string, force: boolean): Promise<void> {
  try {
    await createDirectories(dirname(path));
    await (force ? replaceFile : createFile)(path, formatKeyFile([generateKey()]));
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST') {
      throw new NyxError(
        'NYX_CLI_FILE_EXISTS',
        `${path} already exists, but is not a valid key file that only root can change.`,
        {
          data: { path },
          remedy: 'Choose another file. If no node uses this one, add --force.',
        },
      );
    }
    throw new NyxError('NYX_CLI_FILE_NOT_WRITTEN', `Cannot write ${path}: ${(cause as Error).message}.`, {
      cause,
    });
  }
}

export const keygen: Command = {
  argumentsUsage: '[FILE]',
  options: {
    out: { value: 'FILE', help: `Output file (default: ${KEY_FILE})` },
    force: { help: 'Overwrite an existing key' },
  },
  details: [
    'Nodes use this key to authenticate each other and encrypt their traffic. Generate it on one node and copy it securely to the ' +
      'same path on the other nodes. Anyone who has the key can join the cluster.',
  ],
  examples: ['nyxctl key generate', 'nyxctl key generate --out ./cluster.key'],
  async run(context, [named], options) {
    const out = options.value('out');
    if (named !== undefined && out !== null) throw new UsageError('Specify either FILE or --out, not both.');
    const path = named ?? out ?? KEY_FILE;
    const changed = options.has('force') || !(await hasUsableKey(path));
    const isInUse = isMembersKey(path);
    if (changed && isInUse) {
      throw memberError(
        `${memberSentence()} A new key in ${path} would lock it out.`,
        `If the key file is lost or damaged, copy it from another node. Only if no node has it, generate a key in another file, and copy that to every node. ${ROTATION_ADVICE}`,
      );
    }
    context.result({ changed, path });
    if (!changed) {
      if (isInUse) noteMembership(context, 'Its key is kept.');
      const advice = isInUse ? ROTATION_ADVICE : 'If no node uses it yet, add --force to replace it.';
      context.terminal.print(`unchanged: ${path} already holds a cluster key. ${advice}`);
      return EXIT.done;
    }
    await writeKeyFile(path, options.has('force'));
    context.terminal.print(`Wrote a new cluster key to ${path}, readable only by its owner.`);
    const copy = `ssh root@NODE install -D -m 0600 /dev/stdin ${resolve(path)} < ${path}`;
    context.terminal.print(
      context.terminal.styles.dim(marked`Next, copy the key to every node, for example: [[${copy}]]`),
    );
    return EXIT.done;
  },
};
