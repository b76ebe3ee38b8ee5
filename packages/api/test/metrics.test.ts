/** Tests that every metric series exists from the start and agrees with the status. */
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { localApi } from './fixtures.ts';
import { hasPromtool, NEEDS_PROMTOOL, promtool } from './promtool.ts';
import { ScriptedCluster } from './scripted-cluster.ts';
import {
  failedResourceStatus,
  failoverStatus,
  healthyStatus,
  linkDownStatus,
  managerDownStatus,
  unfencedStatus,
} from './statuses.ts';

const soleNodeStatus = () =>
  healthyStatus({
    takeoverGaps: [
      { node: 'nyx-primary', resources: ['nyx-service'], why: 'nyx-secondary was fenced', uncertain: false },
    ],
  });

let service: ScriptedCluster;
let app: FastifyInstance;
beforeEach(async () => {
  service = new ScriptedCluster();
  app = await localApi(service);
});
afterEach(() => app.close());

/**
 * Returns the names of Nyx's own series. The exporter-compatible series are excluded because their labels vary with the
 * state.
 */
const ownNames = async (): Promise<string[]> => [...(await samples()).keys()].filter((name) => name.startsWith('nyx_'));

/** Returns the samples as a map from `name{labels}` to value. */
async function samples(): Promise<Map<string, string>> {
  const { body } = await app.inject('/metrics');
  const lines = body.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return new Map(lines.map((line) => [line.slice(0, line.lastIndexOf(' ')), line.slice(line.lastIndexOf(' ') + 1)]));
}

describe('the metrics', () => {
  it('have the same series in every cluster state', async () => {
    const names = await ownNames();
    const withoutVersion = (name: string): string => name.replace(/,version=".*"/, '');
    for (const status of [failedResourceStatus(), linkDownStatus()]) {
      service.show(status);
      expect((await ownNames()).map(withoutVersion)).toEqual(names.map(withoutVersion));
    }
  });

  it('follow the Prometheus text format, with HELP and TYPE before the samples of each family', async () => {
    const { body, headers } = await app.inject('/metrics');
    expect(headers['content-type']).toBe('text/plain; version=0.0.4; charset=utf-8');
    for (const family of body.trimEnd().split(/^(?=# HELP)/m)) {
      const [help = '', type = '', ...lines] = family.trimEnd().split('\n');
      const name = help.split(' ')[2] ?? '';
      expect(type).toMatch(new RegExp(`^# TYPE ${name} (gauge|counter|untyped)$`));
      for (const line of lines)
        expect(line).toMatch(
          new RegExp(`^${name}(\\{[a-z_]+="[^"]*"(,[a-z_]+="[^"]*")*\\})? (NaN|[+-]Inf|-?[0-9.e-]+)$`),
        );
    }
  });

  it.skipIf(!hasPromtool)(`pass the checks of promtool${NEEDS_PROMTOOL}`, async () => {
    for (const status of [healthyStatus(), failedResourceStatus(), failoverStatus(), managerDownStatus()]) {
      service.show(status);
      const { body } = await app.inject('/metrics');
      expect(promtool(['check', 'metrics'], body)).toBe('');
    }
  });

  it.each([
    [failedResourceStatus, 'nyx_resources{state="failed"}', '1'],
    [failedResourceStatus, 'nyx_resource_failures{resource="res_nginx",node="nyx-primary"}', '2'],
    [failedResourceStatus, 'nyx_failures', '2'],
    [linkDownStatus, 'nyx_link_up{peer="nyx-secondary",link="0"}', '0'],
    [linkDownStatus, 'nyx_link_up{peer="nyx-secondary",link="1"}', '1'],
    [linkDownStatus, 'nyx_link_round_trip_seconds{peer="nyx-secondary",link="0"}', 'NaN'],
    [linkDownStatus, 'nyx_link_round_trip_seconds{peer="nyx-secondary",link="1"}', '0.00024'],
    [failoverStatus, 'nyx_node_state{node="nyx-primary",state="fencing"}', '1'],
    [failoverStatus, 'nyx_fencing_pending_attempt{target="nyx-primary"}', '2'],
    [failoverStatus, 'nyx_fencing_delay_seconds', '2.15'],
    [healthyStatus, 'nyx_node_info{node="nyx-secondary",version="0.2.0"}', '1'],
    [failoverStatus, 'nyx_node_state{node="nyx-primary",state="fencing"}', '1'],
    [failoverStatus, 'nyx_node_state{node="nyx-primary",state="online"}', '0'],
    [unfencedStatus, 'nyx_fencing_enabled', '0'],
    [unfencedStatus, 'nyx_takeover_missing{node="nyx-primary"}', '0'],
    [soleNodeStatus, 'nyx_takeover_missing{node="nyx-primary"}', '1'],
    [failedResourceStatus, 'nyx_service_down{service="nyx-service"}', '1'],
    [unfencedStatus, 'nyx_service_down{service="nyx-service"}', '0'],
    [unfencedStatus, 'nyx_certificate_expiry_timestamp_seconds', String(Date.parse('2027-01-01T00:00:00Z') / 1000)],
  ] as const)('%o: %s is %s', async (make, series, value) => {
    service.show(make());
    expect((await samples()).get(series)).toBe(value);
  });

  it('count events by kind, starting at zero', async () => {
    expect((await samples()).get('nyx_events_total{kind="fencing-started"}')).toBe('0');
    service.append('fencing-started', 'A fence agent was started.');
    service.append('fencing-failed', 'It failed.');
    service.append('fencing-started', 'A fence agent was started.');
    const after = await samples();
    expect(after.get('nyx_events_total{kind="fencing-started"}')).toBe('2');
    expect(after.get('nyx_events_total{kind="fencing-failed"}')).toBe('1');
  });

  it('escape special characters in labels', async () => {
    const [first] = service.status().resources;
    if (first === undefined) throw new Error('the status must have resources');
    service.show({ resources: [{ ...first, id: 'a"b\\c\nd\x1b' }] });
    expect((await samples()).get('nyx_resource_active{resource="a\\"b\\\\c\\nd\ufffd",node="nyx-primary"}')).toBe('1');
  });
});
