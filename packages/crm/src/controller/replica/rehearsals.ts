/**
 * Rehearsals: a node is switched off and on again on request, to see that the others take over, and what came of it is remembered.
 */
import { formatDuration } from '@nyx/foundation';
import type { ClusterConfiguration } from '../../configuration/index.ts';
import type { ClusterCommand } from '../../contract/commands.ts';
import { isoTime } from '../state/journal.ts';
import type { ApplyContext, Refusal, RequestOutcome } from './context.ts';
import { decideFence } from './fence-requests.ts';

type Report = Extract<ClusterCommand, { type: 'report-rehearsal' }>;

const refused = (message: string, remedy?: string): Refusal => ({
  code: 'NYX_CLUSTER_REHEARSAL_REFUSED',
  message,
  ...(remedy === undefined ? {} : { remedy }),
});

/** Refused where anything would run nowhere. Whoever is asked must outlive it, to tell what came of it. */
export function decideRehearsal(
  context: ApplyContext,
  configuration: ClusterConfiguration,
  name: string,
): RequestOutcome {
  const { state, sender } = context;
  const fencing = decideFence(state, configuration, name, name);
  if ('code' in fencing) return fencing;
  if (sender === name) {
    const other = state.nodes.find((node) => node.name !== name && node.condition === 'member');
    return refused(
      `${name} is the node that would be switched off, and this command with it`,
      `On ${other?.name ?? 'another node'}: nyxctl rehearse ${name}`,
    );
  }
  if (!state.settled) return refused('something is still being done', 'Wait until all is quiet: nyxctl status --watch');
  const gap = state.takeoverGaps?.find(({ node }) => node === name);
  if (gap) return refused(`no other node could take ${gap.resources.join(' and ')} over: ${gap.why}`);
  if (state.takeoverGaps === null) return refused('it is not known yet whether another node could take over');
  return {
    ...fencing,
    summary: `a rehearsal: ${name} is switched off and on again`,
    then(seq) {
      state.fenceRequests.push({ target: name, seq, reason: 'a rehearsal', isRehearsal: true });
    },
  };
}

export function noteRehearsal({ state, writer }: ApplyContext, report: Report): RequestOutcome {
  const { node, awayMs, slowest, isBack, failure } = report;
  const away =
    awayMs === null
      ? 'how long clients were without the services is not known'
      : `clients were without for ${formatDuration(awayMs)}`;
  return {
    summary: failure
      ? `the rehearsal with ${node} has failed: ${failure}`
      : `the rehearsal with ${node}: ${away}${slowest === '' ? '' : `; slowest was ${slowest}`}${isBack ? '' : `; ${node} is not back yet`}`,
    node,
    durable: true,
    then() {
      state.lastRehearsal = { node, at: isoTime(writer.epochMs), awayMs, isBack, ...(failure ? { failure } : {}) };
    },
  };
}
