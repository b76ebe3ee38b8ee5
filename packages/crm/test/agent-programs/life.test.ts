/** Agents' calls to Pacemaker-compatible commands during promotion, manager restarts and fencing. */
import { existsSync, statSync } from 'node:fs';
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { document, GROUP } from '../core/two-nodes.ts';
import { reached } from '../io/managers-on-rings.ts';
import { ProgramFixture } from './program-fixture.ts';

const STATEFUL = '/usr/lib/ocf/resource.d/heartbeat/Stateful';
const hasStateful = existsSync(STATEFUL);
if (!hasStateful) console.log(`skipping the Stateful agent test: ${STATEFUL} is not installed`);

describe('a command called by an agent', () => {
  const fixture = new ProgramFixture(['alpha', 'beta'], document());

  beforeAll(async () => {
    await Promise.all([fixture.boot('alpha'), fixture.boot('beta')]);
    await reached(
      () =>
        fixture.manager('alpha').status().settled && GROUP.every((each) => fixture.placesOf(each).join() === 'alpha'),
      () => fixture.describe(),
    );
    fixture.layOut();
    await Promise.all([fixture.listen('alpha'), fixture.listen('beta')]);
  }, 60_000);

  afterAll(() => fixture.close());

  it.skipIf(!hasStateful)(
    'writes promotion scores that are readable locally at once, and on the other node soon after',
    async () => {
      const score = (node: string): Promise<string> =>
        fixture.run(node, 'crm_attribute -p web -N alpha -G -q').then(({ stdout }) => stdout.trim());
      const variables = {
        OCF_ROOT: '/usr/lib/ocf',
        OCF_RESKEY_state: `${fixture.directory}/stateful`,
        OCF_RESKEY_CRM_meta_timeout: '20000',
        HA_RSCTMP: fixture.directory,
      };
      const seen: string[] = [];
      for (const action of ['start', 'monitor', 'promote', 'monitor', 'demote', 'stop']) {
        const { exitCode } = await fixture.run('alpha', `${STATEFUL} ${action}`, variables);
        seen.push(`${action} ${exitCode} ${await score('alpha')}`);
      }
      expect(seen).toEqual(['start 0 5', 'monitor 0 5', 'promote 0 10', 'monitor 8 10', 'demote 0 5', 'stop 0 ']);
      await fixture.run('alpha', 'crm_attribute -p web -v 7');
      const read = await fixture.run('beta', 'until [ "$(crm_attribute -p web -N alpha -G -q)" = 7 ]; do :; done');
      expect(read.exitCode).toBe(0);
    },
  );

  it('uses an owner-only socket that ignores malformed requests', async () => {
    expect(statSync(fixture.socketOf('alpha')).mode & 0o777).toBe(0o600);
    for (const nonsense of ['GET / HTTP/1.1\r\n\r\n', '\0\0\0\x04\0\0\0\x09', '\0\0']) {
      const socket = connect(fixture.socketOf('alpha'));
      socket.end(nonsense);
      const answer = await new Promise((resolve) => {
        const received: Buffer[] = [];
        socket.on('data', (chunk: Buffer) => received.push(chunk));
        socket.on('error', () => {});
        socket.on('close', () => resolve(Buffer.concat(received).length));
      });
      expect(answer).toBe(0);
    }
    expect((await fixture.run('alpha', 'crm_node -n')).stdout).toBe('alpha\n');
  });

  it('preserves arbitrary argument values', async () => {
    const value = `two words, "quotes" & <tags>\nand a line, ${'ü'.repeat(5000)}`;
    await fixture.run('alpha', 'crm_attribute -n text -N alpha -v "$VALUE"', { VALUE: value });
    expect((await fixture.run('alpha', 'crm_attribute -n text -N alpha -G -q')).stdout).toBe(`${value}\n`);
    const { stdout } = await fixture.run('alpha', 'cibadmin -Q');
    expect(stdout).toContain('value="two words, &quot;quotes&quot; &amp; &lt;tags&gt;&#10;and a line, üü');
  });

  it('waits for a restarting manager and gets its answer', async () => {
    await fixture.silence('alpha');
    const written = fixture.run('alpha', 'crm_attribute -p web -v 42 && crm_attribute -p web -G -q');
    await fixture.killManager('alpha');
    await fixture.startManager('alpha');
    await fixture.listen('alpha');
    expect(await written).toEqual({ exitCode: 0, stdout: '42\n', stderr: '' });
  });

  it('fails with "not connected" if no manager is running', async () => {
    await fixture.silence('beta');
    const { exitCode, stderr } = await fixture.run('beta', 'crm_resource -Q -r web -z -g cpu');
    expect([exitCode, stderr]).toEqual([102, expect.stringContaining('not connected')]);
    await fixture.listen('beta');
  });

  it('fences a node, but not again within the tolerance period', async () => {
    await reached(
      () => fixture.manager('alpha').status().settled,
      () => fixture.describe(),
    );
    expect(await fixture.run('alpha', 'stonith_admin --tolerance 5s --tag drbd --fence beta')).toMatchObject({
      exitCode: 0,
    });
    expect(fixture.fenced).toEqual(['beta']);
    expect(await fixture.run('alpha', 'stonith_admin --tolerance 1h --tag drbd --fence beta')).toMatchObject({
      exitCode: 0,
    });
    expect(fixture.fenced).toEqual(['beta']);
    expect((await fixture.run('alpha', 'crm_node -l')).stdout).toBe('1 alpha member\n2 beta lost\n');
    const history = await fixture.run('alpha', "stonith_admin -H '*' --output-as xml | grep fence_event");
    expect(history.stdout).toMatch(/^ *<fence_event action="off" target="beta" .* status="success" .*\/>\n$/);
  });
});
