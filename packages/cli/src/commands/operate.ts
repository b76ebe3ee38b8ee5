/**
 * `key rotate`, `reload` and `votes expect`: administrative requests to the ring process.
 *
 * Requests go through the API. If the local manager is unreachable, they go directly to the ring socket with the same
 * effect, so that a compromised key can be rotated while the manager is down.
 */
import type { ExpectedVotesReport, RingOperations, RingReport } from '@nyx/crm/contract';
import { isNyxError } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { UsageError } from '../usage-error.ts';

type Operations = Pick<RingOperations, 'rotateKey' | 'reload' | 'expectVotes'>;

const operationsOf = (ring: RingClient): Operations => ({
  rotateKey: async () => ({ done: [...(await ring.rotateKey())] }),
  reload: async () => ({ done: [...(await ring.reloadFiles())] }),
  expectVotes: async (votes) => ({ votes, committed: await ring.expectVotes(votes) }),
});

async function askOfRing<Answer>(
  context: CommandContext,
  ask: (operations: Operations) => Promise<Answer>,
): Promise<Answer> {
  try {
    return await ask(context.api());
  } catch (error) {
    if (context.isRemote || !isNyxError(error) || error.code !== 'NYX_API_UNREACHABLE') throw error;
    context.terminal.note('The manager does not answer; the ring is asked itself.');
    return context.withRing((ring) => ask(operationsOf(ring)));
  }
}

function reportingCommand(
  description: Pick<Command, 'summary' | 'details' | 'examples'>,
  nothing: string,
  act: (operations: Operations) => Promise<RingReport>,
): Command {
  return {
    ...description,
    argumentsUsage: '',
    argumentCount: [0, 0],
    options: { json: { help: 'Print it as JSON' } },
    async run(context, _given, options) {
      const report = await askOfRing(context, act);
      if (options.has('json')) context.terminal.print(JSON.stringify(report, null, 2));
      else for (const sentence of report.done.length === 0 ? [nothing] : report.done) context.terminal.print(sentence);
      return EXIT.done;
    },
  };
}

export const keyRotate: Command = reportingCommand(
  {
    summary: 'Replace the cluster key on all nodes while everything runs',
    details: [
      'All nodes must be there. Each takes a new key into its key file and forgets the former one, in steps that keep any two ' +
        'of them able to talk at any time. If it stops half-way nothing is lost; run it again.',
    ],
    examples: ['nyxctl key rotate'],
  },
  'Nothing had to be done.',
  (operations) => operations.rotateKey(),
);

export const votesExpect: Command = {
  summary: 'Set the expected votes of the quorum',
  argumentsUsage: 'VOTES',
  argumentCount: [1, 1],
  options: { json: { help: 'Print it as JSON' } },
  details: [
    'They are effective once they are on the disk of every present member. Never fewer than the votes of all nodes: two ' +
      'partitions could both be quorate.',
  ],
  examples: ['nyxctl votes expect 5'],
  async run(context, [given = ''], options) {
    if (!/^[1-9][0-9]{0,4}$/.test(given)) {
      throw new UsageError(`${given} is no number of votes.`, 'Write a whole number from 1 on.');
    }
    const answer = await askOfRing(context, (operations) => operations.expectVotes(Number(given)));
    tellVotes(context, options.has('json'), answer);
    return answer.committed ? EXIT.done : EXIT.timedOut;
  },
};

function tellVotes({ terminal }: CommandContext, asJson: boolean, answer: ExpectedVotesReport): void {
  if (asJson) terminal.print(JSON.stringify(answer, null, 2));
  else if (answer.committed)
    terminal.print(`The expected votes are ${answer.votes}, on the disk of every present member.`);
  else terminal.note('Not effective yet: a member has not written it to its disk. See: nyxctl quorum');
}

export const reload: Command = reportingCommand(
  {
    summary: "Take over changed keys, nodes and links from this node's files",
    details: [
      'nyxd reads its configuration file and key file again. Added, changed and removed links and other keys are taken over ' +
        'without a restart; anything else that differs is refused. Do it on one node after the other, and leave a link in ' +
        'common at any time.',
    ],
    examples: ['nyxctl config check /etc/nyx/nyx.yaml && nyxctl reload'],
  },
  'Nothing has changed.',
  (operations) => operations.reload(),
);
