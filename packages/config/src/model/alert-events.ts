/** The kinds of events that an alert can select. */
import type { JournalKind } from '@nyx/contract';

/** The default for Mattermost, webhook and email alerts. */
export const OPERATOR_EVENTS = [
  'service-down',
  'service-back',
  'multiple-active',
  'problem',
  'problem-resolved',
  'witness',
  'divergence',
] as const;

/** The kinds that Pacemaker's alert agents understand. They expect all of these, and do their own filtering. */
export const EVENTS_FOR_PROGRAMS = [
  'fencing-succeeded',
  'fencing-failed',
  'node-joined',
  'node-lost',
  'node-left',
  'operation-finished',
  'operation-failed',
  'failure',
] as const;

export const ALERT_EVENTS = [
  ...OPERATOR_EVENTS,
  ...EVENTS_FOR_PROGRAMS,
  'failover',
  'fencing-delayed',
  'fencing-started',
  'powered-on',
  'power-on-failed',
  'unfencing-failed',
] as const satisfies readonly JournalKind[];
