/**
 * Tests that queries written for Pacemaker and Corosync give the same results with Nyx. The queries come from the two
 * dashboards that SUSE ships with `ha_cluster_exporter`.
 */
import type { ReplicatedVolume, StatusView } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { type Answer, evaluate, hasPromtool, metricsOf, NEEDS_PROMTOOL, seriesOf } from './promtool.ts';
import { failedResourceStatus, failoverStatus, healthyStatus, linkDownStatus, lostUnfencedStatus } from './statuses.ts';

const JOB = 'web';
const INSTANCE = '10.0.1.1:2224';

async function expectAnswers(status: StatusView, answers: Readonly<Record<string, Answer>>): Promise<void> {
  const series = [
    ...seriesOf(await metricsOf(status), JOB, INSTANCE),
    { series: `node_uname_info{job="${JOB}",instance="10.0.1.1:9100",nodename="nyx-primary"}`, values: '1x75' },
  ];
  const queries = Object.entries(answers).map(
    ([query, answer]) => [query.replaceAll('$dc_instance', INSTANCE).replaceAll('$cluster', JOB), answer] as const,
  );
  expect(evaluate(series, Object.fromEntries(queries))).toBe('');
}

const OF_DC = 'instance="$dc_instance"';
const NODES = 'ha_cluster_pacemaker_nodes';
const RESOURCES = 'ha_cluster_pacemaker_resources';
const VOTES = 'ha_cluster_corosync_quorum_votes';
const SCRAPED = `instance="${INSTANCE}",job="${JOB}"`;

const RUNNING = [
  ['res_filesystem', 'ocf:heartbeat:Filesystem'],
  ['res_ip', 'ocf:heartbeat:IPaddr2'],
  ['res_mattermost', 'ocf:nyx:Mattermost'],
  ['res_nginx', 'ocf:heartbeat:nginx'],
] as const;

describe.skipIf(!hasPromtool)(`the queries of SUSE's dashboards${NEEDS_PROMTOOL}`, () => {
  it('show a healthy cluster as healthy', async () => {
    await expectAnswers(healthyStatus(), {
      // The query with which the dashboard finds the DC, whose metrics it shows.
      [`label_replace((${NODES}{job='$cluster',status='dc'} == 1), 'ip', '$1', 'instance', '(.*):.*') + on(node, ip) group_left label_replace(label_replace(0 * node_uname_info{job='$cluster'}, 'node', '$1', 'nodename', '(.*)'), 'ip', '$1', 'instance','(.*):.*')`]:
        [[`${SCRAPED},ip="10.0.1.1",node="nyx-primary",status="dc",type="member"`, 1]],
      [`count(${NODES}{${OF_DC}, status="online"} == 1) / count(count(${NODES}{${OF_DC}}) by (node))`]: [['', 1]],
      [`sum(${NODES}{status="unclean", ${OF_DC}}) by (node)`]: [
        ['node="nyx-primary"', 0],
        ['node="nyx-secondary"', 0],
      ],
      [`sum(${NODES}{${OF_DC}}) by (type)`]: [['type="member"', 5]],
      [`count(${RESOURCES}{${OF_DC}, status="active"} == 1) / count(count(${RESOURCES}{${OF_DC}}) by (resource,node))`]:
        [['', 1]],
      [`sum(${RESOURCES}{${OF_DC}} == 1) by(resource, node, status, role, agent)`]: RUNNING.map(([id, agent]) => [
        `agent="${agent}",node="nyx-primary",resource="${id}",role="started",status="active"`,
        1,
      ]),
      [`${VOTES}{${OF_DC},type="expected_votes"}`]: [[`__name__="${VOTES}",${SCRAPED},type="expected_votes"`, 2]],
      [`${VOTES}{${OF_DC},type="highest_expected"}`]: [[`__name__="${VOTES}",${SCRAPED},type="highest_expected"`, 2]],
      [`${VOTES}{${OF_DC}, type="total_votes"}`]: [[`__name__="${VOTES}",${SCRAPED},type="total_votes"`, 2]],
      [`${VOTES}{${OF_DC}, type="quorum"}`]: [[`__name__="${VOTES}",${SCRAPED},type="quorum"`, 1]],
      [`ha_cluster_corosync_quorate{${OF_DC}}`]: [[`__name__="ha_cluster_corosync_quorate",${SCRAPED}`, 1]],
      [`ha_cluster_corosync_ring_errors{${OF_DC}}`]: [[`__name__="ha_cluster_corosync_ring_errors",${SCRAPED}`, 0]],
      [`ha_cluster_pacemaker_config_last_change{${OF_DC}} * 1000`]: [[SCRAPED, Date.parse('2026-01-01T11:00:00Z')]],
      [`ha_cluster_pacemaker_node_attributes{${OF_DC}}`]: [
        [`__name__="ha_cluster_pacemaker_node_attributes",${SCRAPED},name="rack",node="nyx-primary",value="r1"`, 1],
        [`__name__="ha_cluster_pacemaker_node_attributes",${SCRAPED},name="rack",node="nyx-secondary",value="r2"`, 1],
      ],
      [`clamp_min(clamp_max(ha_cluster_pacemaker_location_constraints{${OF_DC}}, 1000000), -1000000)`]: [
        [`${SCRAPED},constraint="3",node="nyx-primary",resource="nyx-service",role="started"`, 50],
        [`${SCRAPED},constraint="4",node="nyx-secondary",resource="nyx-data",role="master"`, -1_000_000],
      ],
      // Queries from the multi-cluster overview dashboard.
      [`count(count(${NODES}{status="online"} == 1) by (job,node)) by (job) / count(count(${NODES}) by (job,node)) by (job)`]:
        [[`job="${JOB}"`, 1]],
      [`count(count(${RESOURCES}{status="active"} == 1) by (resource,node,job)) by (job,node)`]: [
        [`job="${JOB}",node="nyx-primary"`, 4],
      ],
      'count(ha_cluster_corosync_quorate == 1) by (job) / count(ha_cluster_corosync_quorate) by (job)': [
        [`job="${JOB}"`, 1],
      ],
    });
  });

  it('show failed resources, fail counts and migration thresholds', async () => {
    const failures = { node: 'nyx-primary', resource: 'res_nginx' };
    const labels = `node="${failures.node}",resource="${failures.resource}"`;
    await expectAnswers(failedResourceStatus(), {
      [`sum(ha_cluster_pacemaker_fail_count{${OF_DC}}) by(resource, node) > 0`]: [[labels, 2]],
      [`sum(ha_cluster_pacemaker_migration_threshold{${OF_DC},${labels}}) by(resource, node)`]: [[labels, 3]],
      [`sum(${RESOURCES}{${OF_DC}}) by (status)`]: [
        ['status="active"', 3],
        ['status="blocked"', 0],
        ['status="failed"', 1],
        ['status="orphaned"', 0],
      ],
      [`count(${RESOURCES}{${OF_DC}, status="active"} == 1) / count(count(${RESOURCES}{${OF_DC}}) by (resource,node))`]:
        [['', 0.75]],
    });
  });

  it('show a lost node as unclean until it is fenced', async () => {
    const unclean = `sum(${NODES}{status="unclean"}) by (node)`;
    const online = `count(${NODES}{status="online"} == 1)`;
    const ofNode = (name: string, value: number) => [`node="${name}"`, value] as const;
    await expectAnswers(lostUnfencedStatus(), {
      [unclean]: [ofNode('nyx-primary', 0), ofNode('nyx-secondary', 1)],
      [online]: [['', 1]],
      [`sum(${RESOURCES}{status="active"})`]: [['', 4]],
    });
    await expectAnswers(failoverStatus(), { [unclean]: [ofNode('nyx-primary', 1), ofNode('nyx-secondary', 0)] });
  });

  it('show a link that is down to a member as a faulty ring', async () => {
    const rings = 'sum(ha_cluster_corosync_rings) by (address, number)';
    await expectAnswers(linkDownStatus(), {
      ha_cluster_corosync_ring_errors: [[`__name__="ha_cluster_corosync_ring_errors",${SCRAPED}`, 1]],
      [rings]: [
        ['address="10.77.1.1",number="1"', 1],
        ['address="10.0.1.1",number="0"', 0],
      ],
    });
    // Losing a node must not be reported as a link error.
    await expectAnswers(lostUnfencedStatus(), {
      ha_cluster_corosync_ring_errors: [[`__name__="ha_cluster_corosync_ring_errors",${SCRAPED}`, 0]],
    });
  });
});

describe('DRBD metrics', () => {
  const volume: ReplicatedVolume = {
    resource: 'r0',
    volume: '0',
    role: 'Primary',
    disk: 'UpToDate',
    quorate: true,
    counters: { size: 1000, written: 4112, 'al-writes': 1 },
    copies: [{ nodeId: '1', role: 'Secondary', disk: 'Inconsistent', counters: { sent: 56, 'out-of-sync': 250 } }],
  };
  const linesOf = async (change: Partial<ReplicatedVolume>): Promise<readonly string[]> =>
    (await metricsOf(healthyStatus(), [{ ...volume, ...change }]))
      .split('\n')
      .filter((line) => line.startsWith('ha_cluster_drbd_'))
      .map((line) => line.slice('ha_cluster_drbd_'.length));

  it('include the states and counters of local volumes and peer replicas', async () => {
    expect(await linesOf({})).toEqual([
      'resources{resource="r0",volume="0",role="Primary",disk_state="uptodate"} 1',
      'quorum{resource="r0",volume="0"} 1',
      'written{resource="r0",volume="0"} 4112',
      'al_writes{resource="r0",volume="0"} 1',
      'connections{resource="r0",volume="0",peer_node_id="1",peer_role="Secondary",peer_disk_state="inconsistent"} 1',
      'connections_sync{resource="r0",volume="0",peer_node_id="1"} 75',
      'connections_sent{resource="r0",volume="0",peer_node_id="1"} 56',
    ]);
  });

  it('omit values that DRBD does not report', async () => {
    expect(await linesOf({ quorate: null, counters: {}, copies: [] })).toEqual([
      'resources{resource="r0",volume="0",role="Primary",disk_state="uptodate"} 1',
    ]);
  });
});

it('gives a resource the role of its operation in progress', async () => {
  expect(await metricsOf(failedResourceStatus())).toContain('node="nyx-primary",resource="res_nginx",role="starting"');
});
