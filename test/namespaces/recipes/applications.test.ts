/** Runs the examples of `docs/guides/applications.md` as printed, on two hosts with the package's files and systemd. */
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { pageAt } from '../../documentation/command-lines.ts';
import { Share } from '../../documentation/shares.ts';
import { installUnconfigured, skipReasonForHosts, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const MODULES = join(import.meta.dirname, '../../../node_modules');
const NODE = '/usr/lib/nyx/bin/node';
const PAGE = pageAt('docs/guides/applications.md').replace(/^ {3}/gm, '');
const FILES = [...PAGE.matchAll(/ as `(\/\S+)`[^\n]*\n\n```\w+\n(.*?)\n```/gs)];
const [START_COUNTER = '', ADD = '', READ = '', START_WORKER = '', HANG = '', LOG = '', ...UNUSED] = [
  ...PAGE.matchAll(/```sh\n(.*?)\n```/gs),
].map(([, command]) => command);

/** The timing keeps a busy machine from partitioning the group, which would lose additions. */
const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
timing: vm
fencing: unfenced`;

/** SIGUSR2 makes this program unhealthy. SIGTERM makes it exit with the code in its second argument. */
const PROGRAM = `import { connectRing } from '/usr/lib/nyx/client/index.js';
let isHealthy = true;
process.on('SIGUSR2', () => { isHealthy = false; });
process.on('SIGTERM', () => process.exit(Number(process.argv[3] ?? 0)));
const ring = await connectRing();
const supervised = await ring.supervise({ name: process.argv[2], intervalMs: 4000, recovery: 'restart', isHealthy: () => isHealthy });
await supervised.start();
console.log('instance', supervised.instance, 'is ready as', process.pid);`;

const save = (path: string, text: string): string => `cat >${path} <<'END'\n${text}\nEND\n`;
const logged = (unit: string, pattern: string): string => `journalctl -u ${unit} -o cat | grep "${pattern}"`;
const mainProcess = (unit: string): string => `systemctl show --value -p MainPID ${unit}`;

describe.skipIf(!canMakeNodes || skipReasonForHosts() !== null)('an application', () => {
  const site = useHosts();
  const pages = new Share('applications');
  let host: SystemdHost;

  async function untilCounted(value: number): Promise<void> {
    for (const each of site().hosts) await each.until(`${pages.take(READ)} | grep -w ${value}`);
  }
  const untilReady = (unit: string, instance = '.*'): Promise<string> =>
    host.until(logged(unit, `^instance ${instance} is ready as $(${mainProcess(unit)})$`));
  const untilDeclined = (reason: string): Promise<string> => host.until(logged('nyxd', reason));
  async function startUnit(name: string, settings = '', exitCode = 0): Promise<void> {
    const unit = `[Service]\nExecStart=${NODE} /opt/program.mjs ${name} ${exitCode}\n${settings}`;
    for (const each of site().hosts) await each.must(save(`/etc/systemd/system/${name}.service`, unit));
    await host.must(`systemctl start ${name}`);
    await untilReady(name);
  }

  beforeAll(async () => {
    const { first, second, hosts } = site();
    host = first;
    await installUnconfigured(site());
    for (const each of hosts) {
      await each.must(`mkdir -p /etc/nyx /opt; systemd-sysusers; ${save('/etc/nyx/nyx.yaml', CONFIGURATION)}`);
      for (const [, path = '', text = ''] of FILES) await each.must(save(path, text));
    }
    await first.must(
      `${save('/opt/program.mjs', PROGRAM)}nyxctl key generate && cp -p /etc/nyx/cluster.key /mnt/shared`,
    );
    await second.must('cp -p /mnt/shared/cluster.key /etc/nyx');
    await Promise.all(hosts.map((each) => each.must('systemctl start nyxd')));
    await untilStatus(first, 'both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  }, BUILD_DEADLINE_MS);

  it('finds the protocol, and types that accept the examples and reject a mistake', async () => {
    await host.must('grep -q "^message ClientFrame" /usr/lib/nyx/client/client.proto');
    const wrong = "import { connectRing } from '@nyx/client';\n(await connectRing()).join(1);";
    const { stdout } = await host.run(`cd /opt; ${save('wrong.mts', wrong)}
      mkdir -p node_modules/@nyx; ln -s /usr/lib/nyx/client node_modules/@nyx
      ${MODULES}/.bin/tsc --noEmit --checkJs --noImplicitAny false --useUnknownInCatchVariables false --module nodenext \\
        --lib esnext --types node --typeRoots ${MODULES}/@types counter.mjs worker.mjs wrong.mts`);
    expect(stdout).toMatch(/^wrong\.mts\(2,\d+\): error TS2345.*\n$/);
  });

  it('cannot connect as another user than root', async () => {
    expect((await host.run(`runuser -u nobody ${NODE} /opt/counter.mjs`)).stderr).toContain('ring.sock (EACCES)');
  });

  it('has the same counter on both nodes, also after a late start and a crash', async () => {
    const { second, hosts } = site();
    await host.must(`${START_COUNTER} && ${ADD}`);
    await second.must(START_COUNTER);
    await Promise.all(hosts.map((each) => each.must(`set -e; for _ in $(seq 10); do ${ADD}; done`)));
    await untilCounted(21);
    await host.must('systemctl kill --signal=KILL counter');
    await second.must(ADD);
    await untilCounted(22);
    expect(pages.left).toEqual([]);
    expect(UNUSED).toEqual([]);
  });

  it('is restarted in its unit and with its state after a hang and a crash', async () => {
    await host.must(START_WORKER);
    await host.until('nyxctl registry get worker.done');
    expect(await host.must('nyxctl ring')).toMatch(/worker +checked/);
    const { supervised } = JSON.parse(await host.must('nyxctl ring --json'));
    expect(supervised).toMatchObject([
      { name: 'nyx-manager', vital: true },
      { name: 'worker', vital: false },
    ]);
    await host.must(HANG);
    await host.until(`${LOG} | grep 'instance 1 continues after job [1-9]'`);
    await host.must('systemctl kill --signal=KILL worker');
    await host.until(`${LOG} | grep 'instance 2 continues after job [1-9]'`);
    expect(await host.must(`pgrep -fx '${NODE} /opt/worker.mjs'`)).toBe(await host.must(mainProcess('worker')));
  });

  it('registers again after a restart of nyxd, and stays stopped after systemctl stop', async () => {
    await host.must('systemctl restart nyxd');
    await host.until(`${LOG} | grep 'instance 0 continues after job [1-9]'`);
    await host.must('systemctl stop worker');
    await untilDeclined('worker.service was stopped');
    expect(await host.must(mainProcess('worker'))).toBe('0');
    await untilCounted(22);
  });

  it("is restarted after it obeys the ring's SIGTERM, in any kind of unit, and starts no other unit", async () => {
    await startUnit('plain', '[Unit]\nWants=web.service');
    await startUnit('always', 'Restart=always');
    await host.must(`systemd-run --unit=transient ${NODE} /opt/program.mjs transient`);
    await untilReady('transient');
    await host.must('systemctl stop web; systemctl kill --signal=USR2 plain always transient');
    for (const unit of ['plain', 'always', 'transient']) await untilReady(unit, '[1-9]');
    expect(await host.must(mainProcess('web'))).toBe('0');
  });

  it('is started again after a start that fails', async () => {
    await startUnit('flaky', "ExecStartPre=/bin/sh -c '! rm /run/obstacle'");
    await host.must('touch /run/obstacle; systemctl kill --signal=KILL flaky');
    await untilReady('flaky', '[2-9]');
  });

  it('stays stopped if it exits with an error during systemctl stop', async () => {
    await startUnit('rude', '', 1);
    await host.must('systemctl stop rude');
    await untilDeclined('rude.service was stopped');
    await host.must('systemctl is-failed rude');
  });

  it.each([
    ['--scope', 'is not in a systemd service'],
    ['--unit=parent -p Type=oneshot', 'is not the main process of parent.service'],
  ])('cannot request restarts as a child of systemd-run %s', async (options, reason) => {
    await host.run(`systemd-run ${options} sh -c '${NODE} /opt/program.mjs child 2>/run/refusal; true'`);
    expect(await host.must('cat /run/refusal')).toContain(reason);
  });

  it('is recovered only by the cluster once its unit is a resource', async () => {
    await startUnit('adopted');
    await untilStatus(host, 'both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    await host.must('nyxctl resource add adopted systemd:adopted --yes');
    await host.until('test -e /run/systemd/system/adopted.service.d/50-nyx.conf');
    for (const reason of ['the cluster manages adopted.service', 'the program belongs to a resource']) {
      await host.must('systemctl kill --signal=KILL adopted');
      await untilDeclined(reason);
      await untilReady('adopted');
      await untilStatus(host, 'the recovery', ({ settled, resources }) => settled && resources[0]?.state === 'started');
    }
    await host.must('nyxctl stop adopted --yes');
    expect((await host.run(`pgrep -f '^${NODE} /opt/program.mjs adopted'`)).stdout).toBe('');
  });
});
