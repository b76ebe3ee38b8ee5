/**
 * Sends an alert from members that are waiting for other nodes, and so cannot even write to the event log. For example,
 * only one host returns after a power failure, and all services stay down until an operator acts. The members cannot
 * record a delivery, so each sends the alert once, in its turn.
 */

import { isSupporting, placedPrimitives, topLevelOf } from '@nyx/config';
import { joinSentences, listed, t } from '@nyx/foundation';
import type { AlertEffect, Effects } from '../../effects.ts';
import type { Replica } from '../../replicated/replica.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { ALERT_TURN_MS, blankIncident, findOpenIncident } from '../../replicated/state/incidents.ts';
import { isKeptStopped } from '../../replicated/state/overrides.ts';
import { usesWitness } from '../../replicated/state/witness-terms.ts';
import { isoTime } from '../../replicated/state/writer.ts';

const TIMER = 'alerts/waiting';
/** After a power failure, the boot times of the hosts can differ by more than half a minute. */
const GRACE_PERIOD_MS = 60_000;

export class WaitingAlert {
  #timer: 'idle' | 'armed' | 'due' = 'idle';
  #isAlerted = false;

  takeTimer(id: string): void {
    if (id === TIMER && this.#timer === 'armed') this.#timer = 'due';
  }

  /** Call after each step. `epochMs` is wall-clock time. */
  follow(replica: Replica, self: string, epochMs: number, effects: Effects): void {
    const { state, configuration, round } = replica;
    const isWaiting =
      round?.agreement?.kind === 'waiting' && state.committed.bootstrap !== null && configuration !== null;
    if (!isWaiting) {
      this.#timer = 'idle';
      this.#isAlerted &&= !replica.inSync;
      return;
    }
    if (this.#timer === 'idle') {
      const delayMs = GRACE_PERIOD_MS + replica.memberNames.indexOf(self) * ALERT_TURN_MS;
      this.#timer = 'armed';
      effects.timers.push({ type: 'arm', id: TIMER, delayMs });
    }
    if (this.#isAlerted || this.#timer !== 'due') return;
    this.#isAlerted = true;
    const present = replica.memberNames;
    const absent = configuration.nodes.map(({ name }) => name as string).filter((name) => !present.includes(name));
    const wanted = placedPrimitives(configuration).filter((placed) => !isKeptStopped(state, placed));
    const services = [...new Set(wanted.map(topLevelOf))].filter((id) => !isSupporting(configuration, id));
    if (services.length === 0 || absent.length === 0) return;
    // Record the incidents, so that the cluster sends a recovery alert after this node has rejoined.
    const known = new Map(reportingOf(state).incidents.map((incident) => [incident.subject, incident]));
    for (const subject of services) {
      const open = findOpenIncident(reportingOf(state).incidents, subject);
      const incident = open ?? blankIncident(subject, { epochMs, clusterMs: state.clusterMs });
      known.set(subject, { ...incident, alert: 'sent-outside-primary' });
    }
    reportingOf(state).incidents = [...known.values()];
    const [here, away] = [listed(present), listed(absent)];
    const wait = present.length === 1 ? t`${here} is waiting for ${away}.` : t`${here} are waiting for ${away}.`;
    const text = joinSentences([
      t`${listed(services)} may be down.`,
      usesWitness(state)
        ? t`${here} is waiting for ${away}, because the witness has not allowed it to continue alone.`
        : wait,
      // Only the status knows whether a recovery is advisable: an absent node may be running behind a firewall.
      t`For the next step, run: [[${self}# nyxctl status]]`,
    ]);
    effects.alerts = configuration.alerts
      .filter(({ events }) => events.includes('service-down') && !configuration.observing)
      .map(
        ({ id }): AlertEffect => ({
          alert: id,
          atMs: epochMs,
          payload: {
            cluster: configuration.cluster,
            kind: 'service-down',
            seq: reportingOf(state).lastSeq + 1,
            at: isoTime(epochMs),
            text,
            node: null,
            nodeId: null,
            resource: services[0] ?? null,
            data: { services: services.join(', '), certain: false },
          },
        }),
      );
  }
}
