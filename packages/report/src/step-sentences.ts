/** Describes the protocol steps in a black box. The steps may come from another release of Nyx. */
import type { ProtocolStep } from '@nyx/membership';

type RecordedStep = ProtocolStep | { readonly type: 'omitted'; readonly step: string; readonly count: number };

export const STARTED = 'nyxd started';
export const LEAVING = 'leaving the ring gracefully';

/** Returns a sentence for the JSON of a step, or the JSON itself if the step is unknown or damaged. */
export function stepSentence(json: string, names: ReadonlyMap<number, string>): string {
  const named = (...ids: readonly number[]) => ids.map((id) => names.get(id) ?? `node ${id}`).join(', ') || 'none';
  try {
    return describe(JSON.parse(json), named) ?? json;
  } catch {
    return json;
  }
}

function describe(step: RecordedStep, named: (...ids: readonly number[]) => string): string | null {
  switch (step.type) {
    case 'start':
      return STARTED;
    case 'leave-cluster':
      return LEAVING;
    case 'silence':
      return `${named(step.node)} ${step.isSilent ? 'missed a heartbeat on every link' : 'responds again'}`;
    case 'give-up':
      return `the manager reports ${named(step.node)} as dead, so the ring does not wait for the suspicion timeout`;
    case 'report-fenced':
      return `the manager reports ${named(step.node)} as fenced`;
    case 'link-up':
      return `link ${step.link} to ${step.peer} is up`;
    case 'link-down':
      return `link ${step.link} to ${step.peer} is down after ${step.silentMs} ms without a response`;
    case 'multicast-active':
      return `link ${step.link} to ${step.peer} uses multicast`;
    case 'multicast-failed':
      return `link ${step.link} to ${step.peer} uses unicast, because multicast does not arrive`;
    case 'local-address':
      return `the local address of link ${step.link} is ${step.problem === null ? 'usable' : `unusable: ${step.problem}`}`;
    case 'session-accepted':
      return `authenticated ${step.peer}, incarnation ${step.incarnation}`;
    case 'stalled':
      return `the ring process stalled for ${step.stallMs} ms`;
    case 'token-late':
      return `no token for ${step.silentMs} ms`;
    case 'token-retransmitted':
      return `retransmitted the token to ${named(step.to)}`;
    case 'messages-retransmitted':
      return `retransmitted ${step.count} message${step.count === 1 ? '' : 's'}`;
    case 'frame-dropped':
      return `dropped a frame from ${named(step.from)} (${step.reason})`;
    case 'gather':
      return `forming a new ring (${step.reason}); candidates: ${named(...step.members)}; failed: ${named(...step.failed)}`;
    case 'consensus-timeout':
      return `no consensus in time; failed: ${named(...step.failed)}`;
    case 'merge':
      return `merging with the ring of ${named(...step.with)}`;
    case 'state':
      return `state ${step.from} -> ${step.to}`;
    case 'recovery':
      return `recovering ${step.messages} messages of the old ring`;
    case 'installed':
      return `ring ${step.ring.seq} has formed with ${named(...step.members)}`;
    case 'synchronized':
      return `the process groups of ring ${step.ring.seq} are synchronized`;
    case 'quorum':
      return [
        step.quorate ? 'quorate' : 'inquorate',
        ...step.absent.map(({ name, state }) => `${name}: ${state}`),
      ].join('; ');
    case 'reservation-pending':
      return `waiting until ring sequence number ${step.ringSeq} is reserved on disk`;
    case 'self-fenced':
      return `${named(step.node)} counts as reset by its watchdog`;
    case 'omitted':
      return `${step.count} more steps of type ${step.step} were not recorded`;
    default:
      return null;
  }
}
