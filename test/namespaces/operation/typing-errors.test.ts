/** A mistyped change is refused or warned about, before it can disturb the running service. */
import type { ConfigurationPlan } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const NODE = 'nyx-primary';
const AGENT = 'ocf:lab:Recorder';
const ACTIONS = '/run/recorder-actions';

describe.skipIf(!canMakeNodes)('a change with a typing error', () => {
  const cluster = useCluster({ isWatched: false });

  it.each([
    ['resource add second ocf:heartbeat:IPaddr2 ip=192.168.2.2366 --group nyx-service', 'NYX_CONFIG_ADDRESS'],
    ['resource set res_ip ip=10.77.1.2', 'is a link address of nyx-secondary'],
    ['resource add second ocf:heartbeat:IPaddr2 ip=192.168.2.235', 'which res_ip has too'],
    ['resource set res_ip ip=192.168.2.122', 'nyx-secondary already has the address'],
    ['resource set res_ip nic=enp2s0\u200B', 'zero-width space'],
    ['resource set res_nginx resource-stickiness=200', 'Set `stickiness` instead'],
  ])('`%s` is refused', async (words, reason) => {
    const { version } = await cluster().lab.api(NODE).configuration();
    const { status, stderr } = await cluster().nyxctl(NODE, ...words.split(' '), '--yes');
    expect([status === 0, stderr.replace(/\s+/g, ' ')]).toEqual([false, expect.stringContaining(reason)]);
    expect(await cluster().lab.api(NODE).configuration()).toMatchObject({ version });
  });

  it("has the agent's objection as a warning in the plan, on request", async () => {
    const command = 'nyxctl config show | sed s/enp2s0/enp2s9/ | nyxctl config plan - --validate-all --json';
    const plan: ConfigurationPlan = JSON.parse(await outputOf(cluster(), NODE, 'sh', '-c', command));
    expect(plan.check.problems.filter(({ code }) => code === 'NYX_CONFIG_AGENT_REJECTS')).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('res_ip') },
    ]);
  });

  it('reaches its agent in no preview, but only in a validation that is audited', async () => {
    const shell = (script: string) => outputOf(cluster(), NODE, 'sh', '-ec', script);
    const post = (path: string, body: unknown) =>
      outputOf(
        cluster(),
        NODE,
        ...['curl', '-fsS', '--unix-socket', '/run/nyx/api.sock', `http://localhost/api/v1/${path}`],
        ...['--json', JSON.stringify(body)],
      );
    const recorded = async () => (await shell(`sort -u ${ACTIONS}`)).trim().split('\n');
    await shell(`cp -a /usr/lib/ocf/resource.d /srv/agents
      install -D '${import.meta.dirname}/../../../tools/lab/agents/Recorder' /srv/agents/lab/Recorder
      mount -n --bind /srv/agents /usr/lib/ocf/resource.d`);
    await shell(`nyxctl config show | sed '/^resources:/a\\  draft: { agent: ${AGENT} }' >/run/draft.yaml`);
    const document = await shell('cat /run/draft.yaml');
    const { version: base } = await cluster().lab.api(NODE).configuration();
    const change = { noun: 'resource', verb: 'add', id: 'draft', agent: AGENT };

    await shell('nyxctl config check /run/draft.yaml');
    await post('configuration/check', { document });
    for (const preview of [
      await shell('nyxctl config plan /run/draft.yaml'),
      await shell('nyxctl config plan /run/draft.yaml --json'),
      await shell(`echo n | script -qc 'nyxctl resource add draft ${AGENT} --replace' /dev/null`),
      await post('configuration/plan', { document }),
      await post('configuration/draft', { base, change }),
    ])
      expect(preview).toContain('start draft');
    expect(await recorded()).toEqual(['meta-data']);

    expect(await shell('nyxctl config plan /run/draft.yaml --validate-all')).toContain('on this node: draft.');
    expect(await recorded()).toEqual(['meta-data', 'validate-all']);
    await expect.poll(() => shell('nyxctl audit --json'), { timeout: 30_000 }).toMatch(/"validated": ?"draft"/);
  });
});
