import type { AlertConfiguration, ClusterConfiguration } from '@nyx/config';
import type { JournalEntry, JournalKind } from '@nyx/contract';
import { expect, test } from 'vitest';
import { alertPayloadOf } from '../../member/alerts/alerting.ts';
import { emptyState } from '../state/cluster-state.ts';
import { emptyReporting, sealed } from '../state/reporting-data.ts';
import { alertsCausedBy } from './alert-selection.ts';

const mail = { to: 'mail', recipients: ['root'] } as const;
const operators: AlertConfiguration = {
  id: 'people',
  receiver: mail,
  events: ['service-down', 'service-back', 'multiple-active', 'problem', 'problem-resolved', 'witness', 'divergence'],
  timeoutMs: 1,
};
const curious: AlertConfiguration = {
  id: 'curious',
  receiver: mail,
  events: ['failover', 'fencing-delayed', 'fencing-started', 'fencing-succeeded', 'failure'],
  timeoutMs: 1,
};
const agent: AlertConfiguration = {
  id: 'agent',
  receiver: { to: 'ocf', program: '/alert.sh', recipients: [], parameters: {}, user: null },
  events: ['fencing-succeeded', 'fencing-failed', 'operation-finished', 'operation-failed', 'failure'],
  timeoutMs: 1,
};

const entry = (seq: number, kind: JournalKind, rest: Partial<JournalEntry> = {}): JournalEntry => ({
  seq,
  at: '2030-01-31T18:00:00Z',
  by: 'beta',
  kind,
  code: kind,
  parameters: {},
  message: `${kind} ${seq}`,
  node: null,
  resource: null,
  cause: null,
  data: {},
  ...rest,
});

/** Returns the alerts that the entries cause, each as "recipient sequence-number". */
const alertsFor = (...journal: readonly JournalEntry[]): readonly string[] =>
  journal.flatMap((each) =>
    [operators, curious, agent]
      .flatMap((alert) => alertsCausedBy(journal, alert, each))
      .map(({ alert, seq }) => `${alert} ${seq}`),
  );

test('sends each recipient only the kinds of events that it subscribes to', () => {
  expect(alertsFor(entry(1, 'service-down'), entry(2, 'problem'), entry(3, 'fencing-delayed'))).toEqual([
    'people 1',
    'people 2',
    'curious 3',
  ]);
  expect(alertsFor(entry(1, 'service-back'), entry(2, 'problem-resolved'))).toEqual(['people 1', 'people 2']);
});

test.each([
  ['witness', 'record-overwritten', 'witness-ready'],
  ['divergence', 'state-inconsistent', 'revocation-merged'],
] as const)('of the kind %s, sends %s but not %s', (kind, code, routine) => {
  expect(alertsFor(entry(1, kind, { code }), entry(2, kind, { code: routine }))).toEqual(['people 1']);
});

test('sends alert agents the results of operations and fencing, and sends no recipient a duplicate', () => {
  expect(alertsFor(entry(1, 'operation-finished'))).toEqual(['agent 1']);
  expect(alertsFor(entry(1, 'operation-finished', { data: { operation: 'monitor' } }))).toEqual([]);
  expect(alertsFor(entry(1, 'operation-failed'), entry(2, 'failure'))).toEqual(['agent 1', 'curious 2']);
  // A failed recurring monitor writes only a `failure` entry, with no `operation-failed` entry.
  expect(alertsFor(entry(1, 'failure', { data: { trigger: 'interval' } }))).toEqual(['curious 1', 'agent 1']);
  expect(alertsFor(entry(1, 'fencing-started'), entry(2, 'fencing-succeeded'))).toEqual([
    'curious 1',
    'curious 2',
    'agent 2',
  ]);
});

test('reports a failover in one alert after the cluster has settled', () => {
  const moved = (seq: number, resource: string): JournalEntry =>
    entry(seq, 'failover', { resource, node: 'beta', data: { from: 'alpha', to: 'beta' } });
  const journal = [moved(1, 'old'), entry(2, 'settled'), moved(3, 'disk'), moved(4, 'web'), entry(5, 'settled')];
  expect(alertsFor(...journal)).toEqual(['curious 1', 'curious 4']);
  expect(alertsFor(entry(1, 'settled'), entry(2, 'settled'))).toEqual([]);
  const configuration = { cluster: 'nyx' } as ClusterConfiguration;
  const payload = alertPayloadOf(
    { ...emptyState(), reporting: sealed({ ...emptyReporting(), journal }) },
    configuration,
    { seq: 4 },
  );
  expect(payload).toMatchObject({ kind: 'failover', text: 'disk and web moved from alpha to beta', node: 'beta' });
});
