/** The loss of the witness is an incident of its own, because with fence devices it causes no takeover gap. */

import { type WitnessReadiness, withoutWitness, witnessReadiness } from '../../health/readiness.ts';
import { OUTAGE, type ServiceHealth } from '../../health/services.ts';
import type { IncidentUpdate } from '../../replicated/messages/alert-messages.ts';
import { type ConfiguredState, onlineNames } from '../../replicated/state/cluster-state.ts';
import { type ServiceIncident, WITNESS_SUBJECT } from '../../replicated/state/incidents.ts';
import { recoveryTime } from './incident-events.ts';
import type { IncidentReview } from './incidents.ts';

const HEALTH: Readonly<Record<WitnessReadiness['state'], ServiceHealth>> = {
  ready: { is: 'up', node: null },
  degraded: { is: 'up', node: null },
  // The terms change at every join. A change that is stuck is reported as a takeover gap.
  changing: { is: 'unknown' },
  disarmed: { is: 'stopped' },
  unusable: { ...OUTAGE, node: null, cause: null },
};

/** Returns the health of the witness. The nodes check it only while both are online. */
export function assessWitness(view: ConfiguredState): ServiceHealth {
  const { arbitration } = view.state;
  if (!arbitration || onlineNames(view.state).length < 2) return { is: 'stopped' };
  return HEALTH[witnessReadiness(view, arbitration).state];
}

/** Returns the events about the witness that are due after a review. */
export function witnessEntries(view: ConfiguredState, review: IncidentReview): IncidentUpdate['entries'] {
  const { arbitration } = view.state;
  const isOfWitness = ({ subject }: ServiceIncident): boolean => subject === WITNESS_SUBJECT;
  const about = { node: null, resource: null, cause: null, data: {} };
  const ended = review.recoveriesToReport.filter(isOfWitness);
  if (ended.length > 0)
    return [{ ...about, data: recoveryTime(ended), event: { code: 'witness-back', parameters: {} } }];
  if (!arbitration || !review.outagesToReport.some(isOfWitness)) return [];
  const parameters = { reason: witnessReadiness(view, arbitration).reason, consequence: withoutWitness(arbitration) };
  return [{ ...about, event: { code: 'witness-lost', parameters } }];
}
