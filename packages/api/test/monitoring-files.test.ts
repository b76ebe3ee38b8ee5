/**
 * Tests the Prometheus and Grafana files in `deploy/monitoring`: each alert fires when it should, and every panel has
 * data.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { StatusView } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { evaluate, hasPromtool, metricsOf, NEEDS_PROMTOOL, promtool, type Series, seriesOf } from './promtool.ts';
import {
  failedResourceStatus,
  failoverStatus,
  healthyStatus,
  linkDownStatus,
  lostUnfencedStatus,
  unfencedStatus,
  witnessStatus,
} from './statuses.ts';

const fileOf = (name: string): string => fileURLToPath(new URL(`../../../deploy/monitoring/${name}`, import.meta.url));
const ALERTS = fileOf('nyx-alerts.yaml');

const JOB = 'web';
const INSTANCE = 'alpha:2224';
const scraped = async (status: StatusView): Promise<readonly Series[]> =>
  seriesOf(await metricsOf(status), JOB, INSTANCE);

const inquorateStatus = (): StatusView => {
  const status = healthyStatus();
  return { ...status, quorum: { ...status.quorum, quorate: false, votes: 1, twoNode: false } };
};

function acknowledgedStatus(): StatusView {
  const { verdict, at } = unfencedStatus();
  const acknowledgments = verdict.problems.map(({ id, summary }) => ({
    id,
    summary,
    by: 'root',
    reason: 'a lab',
    at,
    seq: 0,
  }));
  return unfencedStatus({ acknowledgments });
}

const splitBrainStatus = (): StatusView =>
  healthyStatus({}, { warnings: [{ code: 'NYX_CLUSTER_DATA_PARTED', message: 'split brain', remedy: 'Reconnect.' }] });

const irreplaceableStatus = (): StatusView =>
  healthyStatus({
    takeoverGaps: [{ node: 'nyx-primary', resources: ['nyx-service'], why: 'no device', uncertain: false }],
  });

/**
 * Overrides the value of a series. This is needed because the fixture certificate expires in 2027, while Prometheus
 * tests start in 1970.
 */
const withSeries = (series: readonly Series[], name: string, value: string): readonly Series[] =>
  series.map((each) => (each.series.startsWith(`${name}{`) ? { ...each, values: `${value}x75` } : each));

describe.skipIf(!hasPromtool)(`the alert rules${NEEDS_PROMTOOL}`, () => {
  const firing = 'count by (alertname) (ALERTS{alertstate="firing"})';
  const expectAlerts = (series: readonly Series[], names: readonly string[]): void => {
    const answer = names.map((name) => [`alertname="${name}"`, 1] as const);
    expect(evaluate(series, { [firing]: answer }, [ALERTS])).toBe('');
  };

  it('are valid', () => {
    expect(promtool(['check', 'rules', ALERTS])).toBe('');
  });

  it.each([
    ['the cluster is healthy', healthyStatus, []],
    ['a resource has failed', failedResourceStatus, ['NyxServiceDown']],
    ['the quorum is lost', inquorateStatus, ['NyxQuorumLost']],
    ['a node is lost', lostUnfencedStatus, ['NyxNodeLost', 'NyxServiceDown']],
    ['a node cannot be fenced', failoverStatus, ['NyxFenceDeviceFailing', 'NyxNodeLost', 'NyxServiceDown']],
    ['no node could take over', irreplaceableStatus, ['NyxRedundancyLost']],
    ['the witness is ready', () => witnessStatus('ready'), []],
    ['a node cannot use the witness', () => witnessStatus('unusable'), ['NyxWitnessUnusable']],
    ['the witness stays disarmed', () => witnessStatus('disarmed'), ['NyxWitnessNotReady']],
    ['a link is down', linkDownStatus, ['NyxLinkDown']],
    ['the cluster runs unfenced', unfencedStatus, ['NyxUnfenced']],
    ['that is acknowledged', acknowledgedStatus, []],
    ['a replica is in split brain', splitBrainStatus, ['NyxClusterCritical']],
  ] as const)('fire only the expected alerts when %s', async (_, status, names) => {
    const general = status().verdict.severity === 'ok' ? [] : ['NyxClusterUnhealthy'];
    expectAlerts(await scraped(status()), [...names, ...general]);
  });

  it('fire before a certificate expires', async () => {
    const series = await scraped(healthyStatus());
    const name = 'nyx_certificate_expiry_timestamp_seconds';
    expectAlerts(withSeries(series, name, String(10 * 86_400)), ['NyxCertificateEndsSoon']);
    expectAlerts(withSeries(series, name, String(30 * 86_400)), []);
    const shortLived = withSeries(series, 'nyx_certificate_lifetime_seconds', String(6 * 86_400));
    expectAlerts(withSeries(shortLived, name, String(2 * 86_400)), []);
    expectAlerts(withSeries(shortLived, name, String(86_400)), ['NyxCertificateEndsSoon']);
  });

  it('fire for a node that stops responding, but not for other scrape targets', () => {
    const labels = `{job="${JOB}",instance="${INSTANCE}"}`;
    const down = { series: `up${labels}`, values: '1x20 0x50' };
    expectAlerts([down, { series: `nyx_up${labels}`, values: '1x20 stale' }], ['NyxNodeSilent']);
    expectAlerts([down], []);
  });
});

interface Panel {
  readonly title: string;
  readonly targets: readonly { readonly expr: string }[];
}

describe.skipIf(!hasPromtool)(`the dashboard${NEEDS_PROMTOOL}`, () => {
  it('gets data for every query', async () => {
    const { panels } = JSON.parse(readFileSync(fileOf('nyx-dashboard.json'), 'utf8')) as { panels: readonly Panel[] };
    const queries = panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
    expect(queries.length).toBeGreaterThanOrEqual(panels.length);
    const series = withSeries(await scraped(failedResourceStatus()), 'nyx_events_total', '0+1');
    const answers = queries.map((query) => {
      const asked = query.replaceAll('$cluster', JOB).replaceAll('$__rate_interval', '5m');
      return [`count(${asked}) > bool 0`, [['', 1]]] as const;
    });
    expect(evaluate(series, Object.fromEntries(answers))).toBe('');
  });
});
