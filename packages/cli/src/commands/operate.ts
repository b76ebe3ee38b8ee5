/**
 * `key rotate`, `reload` and `votes expect`: administrative requests to the ring process.
 *
 * Requests go through the API. If the local manager is unreachable, they go directly to the ring socket with the same
 * effect, so that a compromised key can be rotated while the manager is down.
 */
import type { ExpectedVotesReport, RingOperations, RingReport } from '@nyx/contract';
import { isNyxError, marked } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { audited } from '../host/local-audit.ts';

type Operations = Pick<RingOperations, 'rotateKey' | 'reload' | 'expectVotes'>;

const operationsOf = (context: CommandContext, ring: RingClient): Operations => ({
  rotateKey: async () => ({ done: [...(await audited(context, 'rotateKey', () => ring.rotateKey()))] }),
  reload: async () => ({ done: [...(await audited(context, 'reloadFiles', () => ring.reloadFiles()))] }),
  expectVotes: async (votes) => ({
    changed: (await ring.status()).membership.quorum.expectedVotes !== votes,
    votes,
    committed: await audited(context, 'expectVotes', () => ring.expectVotes(votes)),
  }),
});

async function askOfRing<Answer>(
  context: CommandContext,
  ask: (operations: Operations) => Promise<Answer>,
): Promise<Answer> {
  try {
    return await ask(context.api());
  } catch (error) {
    if (context.isRemote || !isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE') throw error;
    context.terminal.note('The manager is not responding. Sending the request directly to the ring process.');
    return context.withRing((ring) => ask(operationsOf(context, ring)));
  }
}

function reportingCommand(
  description: Pick<Command, 'details' | 'examples'>,
  nothing: string,
  act: (operations: Operations) => Promise<RingReport>,
  advice: readonly string[] = [],
): Command {
  return {
    ...description,
    argumentsUsage: '',
    options: {},
    async run(context) {
      const report = await askOfRing(context, act);
      context.result({ changed: report.done.length > 0, ...report });
      for (const sentence of report.done.length === 0 ? [nothing] : [...report.done, ...advice])
        context.terminal.print(sentence);
      return EXIT.done;
    },
  };
}

export const keyRotate: Command = reportingCommand(
  {
    details: [
      'All nodes must be online. Each node adds the new key to its key file and then drops the old key, in steps that keep all ' +
        'nodes able to communicate. If the rotation is interrupted, it is safe to run the command again.',
    ],
    examples: ['nyxctl key rotate'],
  },
  'Nothing to do.',
  (operations) => operations.rotateKey(),
  [
    'All sessions, sign-in links and invitations have ended.',
    'Passwords, API tokens and secrets are still valid. If the old key was exposed, replace them too.',
    marked`Remote clients need the new fingerprint: [[nyxctl certificate fingerprint]]`,
  ],
);

export const votesExpect: Command = {
  argumentsUsage: 'VOTES',
  options: {},
  details: [
    'The expected votes take effect when every current member has written them to disk. They cannot be lower than the total votes of all nodes, ' +
      'because two partitions could then both have quorum.',
  ],
  examples: ['nyxctl votes expect 5'],
  async run(context, [given = '']) {
    if (!/^[1-9][0-9]{0,4}$/.test(given)) {
      throw new UsageError(`Invalid number of votes: ${given}.`, 'Use a whole number of 1 or more.');
    }
    const answer = await askOfRing(context, (operations) => operations.expectVotes(Number(given)));
    context.result(answer);
    printVotes(context, answer);
    return answer.committed ? EXIT.done : EXIT.timedOut;
  },
};

function printVotes({ terminal }: CommandContext, answer: ExpectedVotesReport): void {
  if (answer.committed && !answer.changed) terminal.print(`unchanged: ${answer.votes} votes are already expected`);
  else if (answer.committed) terminal.print(`Expected votes set to ${answer.votes} and saved on every current member.`);
  else
    terminal.note(
      marked`The new number of expected votes is not in effect yet because a member has not written it to disk. Check: [[nyxctl quorum]]`,
    );
}

export const reload: Command = reportingCommand(
  {
    details: [
      'nyxd rereads its configuration file and key file. Changes to keys, nodes, links and quorum take effect without a restart. ' +
        'If another changed setting requires a restart, the whole reload is refused. Reload one node at a time, and make sure that ' +
        'the nodes always share at least one link.',
    ],
    examples: ['nyxctl config check /etc/nyx/nyx.yaml && nyxctl reload'],
  },
  'No changes.',
  (operations) => operations.reload(),
);
