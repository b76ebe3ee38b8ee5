/** Runs the real IPMI fence agents and `ipmitool` against a simulated BMC, and checks where the password appears. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { FenceAction } from '../../../packages/agents/src/index.ts';
import { AgentFixture, until } from '../../../packages/agents/test/agent-fixture.ts';
import { SimulatedBmc } from '../../../tools/lab/servers/bmc.ts';

const AGENT = '/usr/sbin/fence_ipmilan';
const PASSWORD = "-Zq81$x'*";

async function startBmc() {
  const fixture = new AgentFixture();
  let state = 'ON';
  const control = createServer(({ url }, response) => {
    if (url?.endsWith('/off')) state = 'OFF';
    response.end(state);
  }).listen(fixture.path('power'));
  const probe = createSocket('udp4').bind(0, '127.0.0.1');
  await once(probe, 'listening');
  const { address, port } = probe.address();
  await once(probe.close(), 'close');
  const power = `--unix-socket ${fixture.path('power')} http://power/host`;
  const account = { user: 'nyx', password: PASSWORD };
  const bmc = new SimulatedBmc({ name: 'host', address, port, power, directory: fixture.path('bmc'), ...account });
  onTestFinished(async () => {
    bmc.close();
    control.close();
    await fixture.close();
  });
  const bound = new RegExp(`0100007F:0*${port.toString(16)} `, 'i');
  await until('the BMC listens', () => bound.test(readFileSync('/proc/net/udp', 'latin1')));
  const { fencing } = fixture.agents();
  const common = { ip: address, ipport: `${port}`, username: 'nyx', lanplus: '1', cipher: '3', power_wait: '0' };
  const run = (agent: string, action: FenceAction, parameters: Record<string, string>) =>
    fencing.execute(
      fixture.fenceRequest(agent, action, { parameters: { ...common, ...parameters }, timeoutMs: 90_000 }),
    );
  /** Installs the real agent, with a spy in front of `ipmitool`. Both record what they are given in the file `seen`. */
  const observe = (agent: string, prefix = ''): string => {
    const spy = fixture.program('ipmitool', `echo "$*" >>${fixture.path('seen')}; exec /usr/bin/ipmitool "$@"`);
    const real = fixture.program(agent, readFileSync(AGENT, 'utf8').replace('/usr/bin/ipmitool', spy));
    fixture.fenceAgent(agent, `tee -a ${fixture.path('seen')} | ${prefix} ${real}`);
    return spy;
  };
  return { run, observe, seen: () => fixture.read('seen'), state: () => state };
}

describe.runIf([AGENT, '/usr/bin/ipmitool', '/usr/bin/ipmi_sim'].every(existsSync))('an IPMI fence agent', () => {
  test.each([
    ['fence_ipmilan', { password: PASSWORD }],
    ['fence_idrac', { passwd: PASSWORD, lanplus: '0', auth: 'md5' }],
    ['fence_ilo4', { passwd: 'overridden', password: `"${PASSWORD}" ` }],
  ])('%s powers off with %o, and no command line has the password', async (agent, parameters) => {
    const { run, observe, seen, state } = await startBmc();
    observe(agent);
    expect(await run(agent, 'off', parameters)).toMatchObject({ succeeded: true });
    expect(state()).toBe('OFF');
    expect(seen()).toMatch(/^-E .* chassis power off$/m);
    expect(seen()).not.toContain('Zq81');
  });

  test('fails with a wrong password, and does not retry with it on the command line', async () => {
    const { run, observe, seen, state } = await startBmc();
    observe('fence_ipmilan');
    expect(await run('fence_ipmilan', 'off', { password: 'Zq81' })).toMatchObject({ status: 'done', succeeded: false });
    expect(state()).toBe('ON');
    expect(seen()).not.toContain('Zq81');
  });

  test('still powers off if it clears the environment', async () => {
    const { run, observe, state } = await startBmc();
    observe('fence_ipmilan', 'env -i');
    expect(await run('fence_ipmilan', 'off', { password: PASSWORD })).toMatchObject({ succeeded: true });
    expect(state()).toBe('OFF');
  });

  test.each(['use_sudo', 'ipmitool_path', 'password_script'] as const)('is run as configured with %s', async (name) => {
    const { run, observe, seen } = await startBmc();
    const values = {
      ipmitool_path: observe('fence_imm'),
      use_sudo: '1',
      password_script: `echo ${btoa(PASSWORD)} | base64 -d`,
    };
    const parameters = { password: PASSWORD, sudo_path: '/usr/bin/env -i', [name]: values[name] };
    expect(await run('fence_imm', 'status', parameters)).toMatchObject({ power: 'on' });
    expect(seen()).not.toContain('call-ipmitool');
  });
});
