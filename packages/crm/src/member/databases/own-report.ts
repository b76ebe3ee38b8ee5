/** Turns the facts about this node's copy of a database into its report, and limits how often that is sent. */

import type { DatabaseFacts } from '@nyx/agents/contract';
import { truncated } from '@nyx/foundation';
import type { DatabaseReport } from '../../replicated/messages/database-messages.ts';
import { PROMOTABLE_LAG_SECONDS } from '../../replicated/rules/database-copies.ts';

/** Every report causes a plan, so values that change all the time are sent only this often. */
const FIGURES_EVERY_MS = 10_000;
const PROGRESS_EVERY_MS = 1000;
/** The primary compares its position with that of a replica which lags less than this. */
const NEAR_SECONDS = 3;
const MESSAGE_LENGTH_MAX = 300;

export interface ReportExtras extends Pick<DatabaseReport, 'resource' | 'commitsWait' | 'rebuild'> {
  /** The record has a current replica, so no decision needs a position. */
  readonly isSteady: boolean;
  /** Why the order to connect has failed. */
  readonly followError: string | null;
}

export function reportFrom(facts: DatabaseFacts, { isSteady, followError, ...extras }: ReportExtras): DatabaseReport {
  const { role, data, wasPrimary, promotionMark } = facts;
  const server = role === 'primary' || role === 'replica' ? facts : null;
  const replica = role === 'replica' ? facts : null;
  const linkError = role === 'silent' ? facts.reason : replica?.link === 'none' ? followError : null;
  const fault = replica?.fault ?? (linkError === null ? null : { kind: 'link' as const, message: linkError });
  return {
    ...extras,
    // Redis makes the copy itself, after its files have been set aside.
    rebuild:
      extras.rebuild && replica?.copiedBytes !== undefined
        ? { ...extras.rebuild, copiedBytes: replica.copiedBytes }
        : extras.rebuild,
    role,
    data,
    wasPrimary,
    promotionMark,
    isEmpty: server?.isEmpty ?? false,
    isAhead: replica?.isAhead ?? false,
    unused: replica?.unused ?? null,
    position: isSteady ? null : (replica?.position ?? null),
    description: isSteady ? null : (server?.description ?? null),
    run: replica?.run ?? null,
    link: replica?.link ?? 'none',
    fault:
      fault && fault.message.length > MESSAGE_LENGTH_MAX
        ? { ...fault, message: truncated(fault.message, MESSAGE_LENGTH_MAX, '...') }
        : fault,
    lagSeconds: replica?.lagSeconds ?? 0,
  };
}

const withoutFigures = ({ position, description, lagSeconds, rebuild, ...rest }: DatabaseReport) => ({
  ...rest,
  hasFigures: description !== null,
  isLagging: lagSeconds > PROMOTABLE_LAG_SECONDS,
  rebuild: rebuild && { ...rebuild, copiedBytes: 0 },
});

/** Whether `report` is due, `ageMs` after the cluster has got `known`. */
export function isDue(report: DatabaseReport, known: DatabaseReport, ageMs: number): boolean {
  if (isSame(report, known)) return false;
  if (!isSame(withoutFigures(report), withoutFigures(known))) return true;
  const isCatchingUp = report.link === 'streaming' && report.position !== null;
  if (isCatchingUp && report.lagSeconds < NEAR_SECONDS) return true;
  return (
    ageMs >=
    (isCatchingUp || report.rebuild?.copiedBytes !== known.rebuild?.copiedBytes ? PROGRESS_EVERY_MS : FIGURES_EVERY_MS)
  );
}

/** Both come from {@link reportFrom}. A different order of their keys could only cause a needless report. */
const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
