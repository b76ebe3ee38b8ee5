/** A mistyped change is refused or warned about, before it can disturb the running service. */
import type { ConfigurationPlan } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { outputOf, useCluster } from './bed.ts';
import { canMakeNodes } from './permission.ts';

const NODE = 'nyx-primary';

describe.skipIf(!canMakeNodes)('a change with a typing error', () => {
  const cluster = useCluster({ isWatched: false });

  it.each([
    ['resource add second ocf:heartbeat:IPaddr2 ip=192.168.2.2366 --group nyx-service', 'NYX_CONFIG_ADDRESS'],
    ['resource set res_ip ip=10.77.1.2', 'is a link address of nyx-secondary'],
    ['resource set res_nginx resource-stickiness=200', 'Set `stickiness` instead'],
  ])('`%s` is refused', async (words, reason) => {
    const { version } = await cluster().lab.api(NODE).configuration();
    const { status, stderr } = await cluster().nyxctl(NODE, ...words.split(' '), '--yes');
    expect([status === 0, stderr.replace(/\s+/g, ' ')]).toEqual([false, expect.stringContaining(reason)]);
    expect(await cluster().lab.api(NODE).configuration()).toMatchObject({ version });
  });

  it("has the agent's objection as a warning in the plan", async () => {
    const command = 'nyxctl config show | sed s/enp2s0/enp2s9/ | nyxctl config plan - --json';
    const plan: ConfigurationPlan = JSON.parse(await outputOf(cluster(), NODE, 'sh', '-c', command));
    expect(plan.check.problems.filter(({ code }) => code === 'NYX_CONFIG_AGENT_REJECTS')).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('res_ip') },
    ]);
  });

  it("has the agent's objection as a warning in the preview of a form", async () => {
    const { version } = await cluster().lab.api(NODE).configuration();
    const change = { noun: 'resource', verb: 'set', id: 'res_nginx', set: { configfile: '/etc/nginx/typo.conf' } };
    const answer = await outputOf(
      cluster(),
      NODE,
      ...['curl', '-sS', '--unix-socket', '/run/nyx/api.sock', 'http://localhost/api/v1/configuration/draft'],
      ...['--json', JSON.stringify({ base: version, change })],
    );
    expect(JSON.parse(answer)).toMatchObject({
      problems: [{ severity: 'warning', message: expect.stringContaining('/etc/nginx/typo.conf') }],
      proposal: { plan: { changed: true } },
    });
  });
});
