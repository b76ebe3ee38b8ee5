/**
 * Stores a new secret on all online nodes.
 *
 * The requests use their own process group, so the secret never enters the replicated state, and a node of an earlier
 * release does not receive them. The ring encrypts them. See decision 0080.
 */
import type { Equipment } from '@nyx/contract';
import { errorMessage, type Log, NyxError, printableMessage, t } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { Type } from 'typebox';
import { GroupSurvey } from './group-survey.ts';
import { addSecret, checkNewSecret } from './secrets.ts';

const REPLY_LIMIT_MS = 15_000;

/** Starts to answer the requests of all nodes, and returns the function that sends one. */
export async function shareSecrets(
  ring: RingClient,
  directory: string,
  nodes: () => readonly { readonly id: number; readonly name: string }[],
  log: Log,
): Promise<Equipment['storeSecret']> {
  const survey = new GroupSurvey(await ring.join('nyx.secrets'), {
    command: 'nyxctl secret add',
    question: Type.Object({ name: Type.String(), value: Type.String(), isDryRun: Type.Boolean() }),
    answer: Type.Object({ isNew: Type.Boolean(), error: Type.String() }),
    async respond({ name, value, isDryRun }) {
      try {
        const isNew = await (isDryRun ? checkNewSecret : addSecret)(directory, name, value);
        if (isNew && !isDryRun) log.log('info', 'stored a secret', { name });
        return { isNew, error: '' };
      } catch (error) {
        return { isNew: false, error: errorMessage(error) };
      }
    },
    log,
  });
  async function ask(name: string, value: string, isDryRun: boolean) {
    const answers = await survey.ask({ name, value, isDryRun }, REPLY_LIMIT_MS);
    if (answers.size === 0)
      throw new NyxError('NYX_CLUSTER_NOT_READY', t`No node confirmed that it stored the secret ${name}.`);
    for (const node of nodes()) {
      const error = printableMessage(answers.get(node.id)?.error ?? '');
      if (error)
        throw new NyxError('NYX_HOST_SECRET_NOT_STORED', t`${node.name} cannot store the secret ${name}: ${error}`);
    }
    return answers;
  }
  return async (name, value) => {
    // Without the dry run, a conflict on one node would leave the nodes with different values.
    await ask(name, value, true);
    const answers = await ask(name, value, false);
    return {
      changed: [...answers.values()].some(({ isNew }) => isNew),
      missingOn: nodes().flatMap((node) => (answers.has(node.id) ? [] : node.name)),
    };
  };
}
