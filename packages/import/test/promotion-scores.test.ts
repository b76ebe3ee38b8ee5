/** Tests when the import concludes that an agent never sets promotion scores. */
import { expect, it } from 'vitest';
import { importCluster } from '../src/index.ts';
import { filesOf, NOW_MS, pairs, primitive } from './old-cluster.ts';

const SCORE = pairs('instance_attributes', 'score', { 'master-db': '5' });

const stateOf = (agent: string, operation: string, attributes: string): string => {
  const [agentClass, provider, type] = agent.split(':');
  return `<node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="1">${attributes}</transient_attributes>
    <lrm id="1"><lrm_resources><lrm_resource id="db" class="${agentClass}" provider="${provider}" type="${type}">
      <lrm_rsc_op id="db_last_0" operation="${operation}" call-id="2" rc-code="0" op-status="0" interval="0"
        transition-key="1:1:0:a" transition-magic="0:0;1:1:0:a"/>
    </lrm_resource></lrm_resources></lrm></node_state>`;
};

it.each<readonly [string, string, string, string | null, boolean]>([
  ['a primary runs without any score', 'ocf:acme:db', 'promote', null, true],
  ['no primary runs', 'ocf:acme:db', 'start', null, false],
  ['a node has a transient score', 'ocf:acme:db', 'promote', 'transient', false],
  ['a node has a permanent score', 'ocf:acme:db', 'promote', 'permanent', false],
  ...['linbit:drbd', 'heartbeat:pgsqlms', 'heartbeat:mariadb', 'heartbeat:redis'].map(
    (agent) => [`the agent is ${agent}`, `ocf:${agent}`, 'promote', null, false] as const,
  ),
])('if %s, the setting is added and reported as listed', (_, agent, operation, score, isAdded) => {
  const files = filesOf({
    resources: `<clone id="ms">${pairs('meta_attributes', 'ms', { promotable: 'true' })}${primitive('db', agent)}</clone>`,
    status: stateOf(agent, operation, score === 'transient' ? SCORE : ''),
  });
  const cib = score === 'permanent' ? files.cib.replace('uname="beta"/>', `uname="beta">${SCORE}</node>`) : files.cib;
  const { document, account } = importCluster({ ...files, cib, beside: false, nowMs: NOW_MS });
  expect(document.includes('promotion-scores: false')).toBe(isAdded);
  expect(account.findings.some(({ reason }) => reason.includes('promotion-scores: false'))).toBe(isAdded);
});
