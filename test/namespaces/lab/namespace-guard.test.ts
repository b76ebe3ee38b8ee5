import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { bringUp } from '../../../tools/lab/bring-up.ts';
import { networkNamespaceOf, onlyInNamespace, REFUSED_STATUS } from '../../../tools/lab/controller/namespace-guard.ts';
import type { Lab } from '../../../tools/lab/lab-client.ts';
import { LabDirectory } from '../../../tools/lab/lab-directory.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { skipReasonForSystemd } from '../systemd-host.ts';

/** An `nsenter` that reports no error, but enters no namespace. */
const FAULTY_NSENTER = '#!/bin/sh\nwhile case $1 in --* | [0-9]*) ;; *) false ;; esac; do shift; done\nexec "$@"\n';

const directory = mkdtempSync(join(tmpdir(), 'nyx-guard-test-'));
/** The commands of these tests only create this file, so that they send no traffic even if the guard fails. */
const trace = join(directory, 'trace');

function breakNsenter(): void {
  writeFileSync(join(directory, 'nsenter'), FAULTY_NSENTER, { mode: 0o755 });
  vi.stubEnv('PATH', `${directory}:${process.env.PATH}`);
}

const statusOf = async (child: ChildProcess): Promise<unknown> => (await once(child, 'exit'))[0];

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(trace, { force: true });
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

it("never accepts the caller's network namespace as that of a test machine", () => {
  expect(() => onlyInNamespace(networkNamespaceOf(process.pid))).toThrow('outside the lab');
});

describe.skipIf(!canMakeNodes)('a lab whose nsenter enters no namespace', () => {
  let lab: Lab;
  beforeAll(async () => {
    const options = { nodes: 2, fencingTakesSeconds: 0, owned: true, service: 'sleep infinity' };
    lab = await bringUp(new LabDirectory(join(directory, 'lab')), options);
  });
  afterAll(() => lab?.down());

  it.each(['client', 'nyx-primary'])('refuses a command for %s', async (machine) => {
    expect((await lab.exec(machine, ['hostname'])).stdout).toBe(`${machine}\n`);
    breakNsenter();
    const { status, stderr } = await lab.exec(machine, ['touch', trace]);
    expect([status, existsSync(trace)]).toEqual([REFUSED_STATUS, false]);
    expect(stderr).toContain('outside the lab');
  });

  it('refuses a command for the switch', async () => {
    await lab.execOnSwitch(['true']);
    breakNsenter();
    await expect(lab.execOnSwitch(['touch', trace])).rejects.toMatchObject({ data: { status: REFUSED_STATUS } });
    expect(existsSync(trace)).toBe(false);
  });
});

describe.skipIf(!canMakeNodes || skipReasonForSystemd() !== null)('a site whose nsenter enters no namespace', () => {
  const site = useHosts(1);

  it.each(['client', 'nyx-primary'])('refuses a command for the network of %s', async (name) => {
    expect(await statusOf(site().spawnIn(name, ['true'], { stdio: 'ignore' }))).toBe(0);
    breakNsenter();
    const status = await statusOf(site().spawnIn(name, ['touch', trace], { stdio: 'ignore' }));
    expect([status, existsSync(trace)]).toEqual([REFUSED_STATUS, false]);
  });

  it('refuses a command for a host', async () => {
    site().first.powerOn();
    await site().first.until('true');
    breakNsenter();
    const { status } = await site().first.run(`touch ${trace}`);
    expect([status, existsSync(trace)]).toEqual([REFUSED_STATUS, false]);
  });
});
