/** Handover checks between Pacemaker and Nyx. Each case changes one thing in a cluster where `web` runs on alpha. */
import { describe, expect, it } from 'vitest';
import { type HandOverInput, handOverObstacles } from '../src/index.ts';

const NOW_MS = 1_700_000_000_000;

/** The parameter digest that Pacemaker records for a resource without parameters. */
const NO_PARAMETERS = 'f2317cad3d54cec5d7d7aa7d0bf35cf8';

const operation = (name: string, code: number): string =>
  `<lrm_rsc_op id="web_last_0" operation_key="web_${name}_0" operation="${name}" call-id="5" rc-code="${code}" op-status="0"
    interval="0" transition-key="1:1:0:a" transition-magic="0:${code};1:1:0:a" last-rc-change="1600000000"
    op-digest="${NO_PARAMETERS}" crm_feature_set="3.16.1"/>`;

const nodeState = (id: number, name: string, record: string): string =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm id="${id}"><lrm_resources>
      <lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">${record}</lrm_resource>
    </lrm_resources></lrm>
  </node_state>`;

const cibWith = (constraints = '', beta = ''): string => `<cib have-quorum="1"><configuration>
  <crm_config><cluster_property_set id="p">
    <nvpair id="p-1" name="stonith-enabled" value="false"/>
    <nvpair id="p-2" name="maintenance-mode" value="true"/>
  </cluster_property_set></crm_config>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="beta">${beta}</node></nodes>
  <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>
  <constraints>${constraints}</constraints>
</configuration><status>
  ${nodeState(1, 'alpha', operation('start', 0))}
  ${nodeState(2, 'beta', operation('monitor', 7))}
</status></cib>`;

const documentWith = (rest: string, name = 'web'): string => `cluster: web
nodes:
  alpha: { id: 1, links: [10.0.0.1] }
  beta: { id: 2, links: [10.0.0.2] }
key-file: /etc/nyx/cluster.key
fencing: unfenced
resources: { ${name}: { agent: 'ocf:heartbeat:Dummy' } }
${rest}
`;

const statusWith = (activeOn: readonly string[], id = 'web', betaState = 'online'): HandOverInput['status'] =>
  ({
    nodes: [
      { name: 'alpha', state: 'online', standby: false },
      { name: 'beta', state: betaState, standby: betaState === 'standby' },
    ],
    resources: [{ id, activeOn }],
  }) as unknown as HandOverInput['status'];

const SAME: HandOverInput = {
  to: 'Nyx',
  cib: cibWith(),
  document: documentWith('defaults: { stickiness: 0 }'),
  status: statusWith(['alpha']),
  nowMs: NOW_MS,
};
const PREFERS_BETA = '<rsc_location id="l" rsc="web" node="beta" score="100"/>';
const STANDBY = '<instance_attributes id="a"><nvpair id="a-1" name="standby" value="on"/></instance_attributes>';

describe('a handover', () => {
  it.each(['Nyx', 'Pacemaker'] as const)('to %s is allowed if both see the same state and plan no changes', (to) => {
    expect(handOverObstacles({ ...SAME, to })).toEqual([]);
  });

  it('is allowed if a promotion is due, because no instance is promoted', () => {
    const score = '<nvpair id="s-1" name="master-web" value="5"/>';
    const cib = cibWith()
      .replace(/<primitive .*?>/, '<master id="web-clone">$&</master>')
      .replace(
        '<lrm ',
        `<transient_attributes id="1"><instance_attributes id="s">${score}</instance_attributes></transient_attributes>$&`,
      );
    expect(handOverObstacles({ ...SAME, to: 'Pacemaker', cib })).toEqual([]);
  });

  it("is refused if an init script's status succeeds everywhere, and names that cause", () => {
    const { nodes, resources } = statusWith(['alpha', 'beta']);
    const status = { nodes, resources: resources.map((each) => ({ ...each, agent: 'lsb:web' })) };
    expect(handOverObstacles({ ...SAME, status }).at(-1)).toMatch(/init\.d\/web status.*systemd:web/);
  });

  it.each<readonly [string, Partial<HandOverInput>, string]>([
    [
      'Nyx sees the resource on another node',
      { status: statusWith(['beta']) },
      'web runs on alpha according to Pacemaker, but on beta according to Nyx',
    ],
    [
      'Nyx sees the resource as stopped',
      { status: statusWith([]) },
      'web runs on alpha according to Pacemaker, but nowhere according to Nyx',
    ],
    [
      'Nyx does not have the resource',
      { document: documentWith('', 'other'), status: statusWith([], 'other') },
      'Pacemaker runs web on alpha, but Nyx has no such resource',
    ],
    ['Nyx is not ready', { status: statusWith(['alpha'], 'web', 'joining') }, 'Nyx is not ready on beta'],
    [
      'a node is in standby in only one of the two',
      { cib: cibWith('', STANDBY) },
      'beta is in standby in Pacemaker but not in Nyx (to follow Pacemaker, run `nyxctl standby beta`)',
    ],
    [
      'Nyx would move the resource',
      { document: documentWith('defaults: { stickiness: 0 }\nconstraints: [{ locate: web, prefer: beta }]') },
      'Nyx would move web from alpha to beta',
    ],
    [
      'Pacemaker would move the resource',
      { to: 'Pacemaker', cib: cibWith(PREFERS_BETA) },
      'Pacemaker would move web from alpha to beta',
    ],
    [
      'Nyx would manage nothing',
      { document: documentWith('maintenance: true') },
      'The Nyx configuration leaves all resources unmanaged',
    ],
  ])('is blocked if %s', (_case, otherwise, obstacle) => {
    expect(handOverObstacles({ ...SAME, ...otherwise })).toEqual([obstacle]);
  });
});

describe('a setting that the import replaces', () => {
  const withOption = (name: string, value: string): string =>
    cibWith().replace('</cluster_property_set>', `<nvpair id="p-3" name="${name}" value="${value}"/>$&`);

  it.each([
    ['no-quorum-policy=fence', withOption('no-quorum-policy', 'fence')],
    ['enable-startup-probes=false', withOption('enable-startup-probes', 'false')],
    ['remove-after-stop=true', withOption('remove-after-stop', 'true')],
    ['a ping node', cibWith().replace('</nodes>', '<node id="3" uname="router" type="ping"/>$&')],
  ])('is no obstacle in either direction: %s', (_, cib) => {
    for (const to of ['Nyx', 'Pacemaker'] as const) expect(handOverObstacles({ ...SAME, to, cib })).toEqual([]);
  });

  it('is an obstacle if Pacemaker would stop all resources, even those with their own target-role', () => {
    const started = '<meta_attributes id="m"><nvpair id="m-1" name="target-role" value="Started"/></meta_attributes>';
    const cib = withOption('stop-all-resources', 'true').replace(
      '/></resources>',
      `>${started}</primitive></resources>`,
    );
    expect(handOverObstacles({ ...SAME, to: 'Pacemaker', cib })).toEqual([
      expect.stringContaining('Pacemaker would stop web on alpha'),
    ]);
  });
});
