/**
 * Chooses the fencing level for an attempt: the first one that answers this node's queries. An agent can wait for a dead
 * BMC for longer than a whole turn, while the PDU behind it would answer at once.
 *
 * The choice is local knowledge. It must never affect when a turn begins or ends: see `delay.ts`.
 */

import { type FenceDevice, fencingLevelOf } from '@nyx/config';
import { checkMsOf } from './delay.ts';
import type { LevelContact, PowerView } from './power-status-handler.ts';
import type { Levels } from './targets.ts';

/** A query is overdue after this time, plus {@link CHECK_MARGIN} times the level's usual response time. */
const OVERDUE_MS = 1000;
const CHECK_MARGIN = 1.5;

/** This node's contact with a level. `lacksStatus`: the level did not report a status while its target was healthy either. */
type ContactOf = (device: FenceDevice) => LevelContact & { readonly lacksStatus: boolean };

export interface LevelChoice {
  /** The level to use if the attempt begins now. */
  readonly device: FenceDevice;
  /** When the pending query to the preferred level is overdue, or `null`. Its reply can change the choice. */
  readonly overdueMs: number | null;
}

/** Chooses among `levels`. If none answers, the choice is the first, so that every level is tried in the end. */
export function chooseLevel(view: PowerView, levels: Levels, contactOf: ContactOf): LevelChoice {
  const candidates = levels.flatMap((device) => {
    const { askedMs, latest, lacksStatus } = contactOf(device);
    const limitMs = OVERDUE_MS + CHECK_MARGIN * checkMsOf(view, device);
    const overdueMs = askedMs === null ? null : Math.floor(askedMs + limitMs);
    if (overdueMs !== null && view.nowMs + 1 > overdueMs) return [];
    // An agent such as `fence_kdump` rejects every status query. That does not make it unreachable.
    const isRejected = lacksStatus && latest !== null && latest.tookMs < limitMs;
    const hasFailed = latest === null || isRejected ? isFailing(view, device) : !latest.hasAnswered;
    return hasFailed ? [] : [{ device, overdueMs, awaitsFirstReply: askedMs !== null && latest === null }];
  });
  const [preferred] = candidates;
  if (!preferred) return { device: levels[0], overdueMs: null };
  const { device } = candidates.find(({ awaitsFirstReply }) => !awaitsFirstReply) ?? preferred;
  return { device, overdueMs: preferred.overdueMs };
}

/** The routine checks are the only evidence about a level that has not been queried. */
const isFailing = ({ state, configuration }: PowerView, device: FenceDevice): boolean =>
  fencingLevelOf(configuration, device).some(({ id }) => state.devices[id]?.state === 'failing');
