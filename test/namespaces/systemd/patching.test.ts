/** Tests that restarts, reloads and real package upgrades are no failures, and leave failure detection intact. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Examination, JournalEntry } from '@nyx/contract';
import { beforeAll, describe, expect, it } from 'vitest';
import { installUnconfigured, skipReasonForHosts, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const FENCE_AGENT = join(import.meta.dirname, '..', '..', '..', 'tools', 'lab', 'agents', 'fence_nyx_lab');

/** With this interval, only a kernel event can reveal a failure during the test. */
const RARELY = 'operations: { monitor: { interval: 1h } }';
const CLUSTER = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
options: { fencing-grace-period: 60s }
defaults: { migration-threshold: 100 }
fencing:
  power: { agent: fence_nyx_lab, targets: [nyx-primary, nyx-secondary], parameters: { ip: /mnt/shared/power } }
resources:
`;
const RESOURCES = `  app: { agent: systemd:app, operations: { monitor: { interval: 1h, timeout: 8s } } }
  cache: { agent: systemd:redis-server, ${RARELY} }
  database: { agent: systemd:postgresql@15-test, ${RARELY} }
  proxy: { agent: ocf:heartbeat:nginx, ${RARELY} }
  script: { agent: ocf:heartbeat:Dummy, operations: { monitor: { interval: 2s } } }
`;
const NAMES = ['app', 'cache', 'database', 'proxy', 'script'];
const CONSTRAINTS = `constraints: [${NAMES.map((name) => `{ locate: ${name}, prefer: nyx-primary }`).join(', ')}]\n`;

/** A unit that blocks in its start and stop while the file /run/hold-job exists, and in its start for /run/hold-start. */
const APP_UNIT = `[Service]
ExecStartPre=/bin/sh -c 'while test -e /run/hold-job -o -e /run/hold-start; do sleep 0.2; done'
ExecStart=/bin/sleep infinity
ExecReload=/bin/true
ExecStop=/bin/sh -c 'while test -e /run/hold-job; do sleep 0.2; done'
`;

const mainPid = (unit: string): string => `systemctl show --value --property=MainPID ${unit}`;
/** The command that prints the main process of each resource that has one. */
const PROCESSES = {
  app: mainPid('app'),
  cache: mainPid('redis-server'),
  database: mainPid('postgresql@15-test'),
  proxy: "pgrep -f '^nginx: master'",
};

/** redis-server restarts its unit after it is unpacked. postgresql-15 stops its units before, and does not start them. */
const SERVICE_PACKAGES = ['nginx', 'nginx-common', 'redis-server', 'redis-tools'];
const PACKAGES = ['libc6', 'systemd', 'resource-agents', 'postgresql-15', 'needrestart', ...SERVICE_PACKAGES];
const REINSTALL = `DEBIAN_FRONTEND=noninteractive apt-get </dev/null install --reinstall --yes --no-install-recommends \
  -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confold`;
/** An apt option that hides the agents' shell library for longer than the monitor interval of the resource `script`. */
const HIDE_LIBRARY = `-o 'DPkg::Pre-Invoke::=cd /usr/lib/ocf/lib/heartbeat; mv ocf-shellfuncs away; sleep 3; mv away ocf-shellfuncs'`;

const DAEMON = '[Service]\nExecStart=/bin/sleep infinity\n';
const AT_BOOT = '[Install]\nWantedBy=multi-user.target\n';
const UNITS = '/etc/systemd/system';
const HAZARDOUS_FILES = {
  [`${UNITS}/risky.service`]: DAEMON,
  [`${UNITS}/risky.service.d/override.conf`]: '[Service]\nRestart=always\n',
  [`${UNITS}/risky.socket`]: `[Socket]\nListenStream=/run/risky\n${AT_BOOT}`,
  [`${UNITS}/risky.timer`]: `[Timer]\nOnActiveSec=1y\n${AT_BOOT}`,
  [`${UNITS}/risky.path`]: `[Path]\nPathExists=/run/never\n${AT_BOOT}`,
  [`${UNITS}/client.service`]: `[Unit]\nWants=risky.service\n${DAEMON}${AT_BOOT}`,
  [`${UNITS}/wrapper.service`]: '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/echo\n',
  '/usr/share/dbus-1/system-services/test.Risky.service':
    '[D-BUS Service]\nName=test.Risky\nSystemdService=risky.service\n',
  '/etc/init.d/legacy': '#!/bin/sh\n',
};

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of patching are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)('patching a host', () => {
  const site = useHosts();
  let active: SystemdHost;
  let standby: SystemdHost;
  /** The resources that the tests have killed, in order. */
  const killed: string[] = [];

  const untilWatched = () =>
    untilStatus(
      active,
      'every resource started and watched on the first node',
      ({ settled, nodes, resources }) =>
        settled &&
        nodes.every(({ state }) => state === 'online') &&
        resources.length === NAMES.length &&
        resources.every(
          ({ id, state, node, detection }) =>
            state === 'started' && node === active.name && (id === 'script' || detection?.kind === 'kernel-event'),
        ),
    );

  /** Kills each resource, waits for its recovery, and checks that these are the only failures so far. */
  async function expectOnlyKillsToFail(...resources: readonly (keyof typeof PROCESSES)[]): Promise<void> {
    for (const resource of resources) {
      await untilWatched();
      const pid = await active.until(`${PROCESSES[resource]} | grep -vx 0`);
      await active.run(`kill -STOP ${pid}; kill -KILL $(pgrep -P ${pid}) ${pid}`);
      killed.push(resource);
      await active.until(`${PROCESSES[resource]} | grep -vx -e 0 -e ${pid}`);
    }
    await untilWatched();
    const lines = (await active.must('nyxctl events --since 0 --json')).split('\n');
    const events = lines.map((line) => JSON.parse(line) as JournalEntry);
    const bad = events.filter(({ kind }) => ['failure', 'failover', 'fencing-started'].includes(kind));
    expect(
      bad.map(({ resource }) => resource),
      bad.map(({ message }) => message).join('\n'),
    ).toEqual(killed);
  }

  beforeAll(async () => {
    const { first, second, shared, hosts } = site();
    [active, standby] = [first, second];
    writeFileSync(join(shared, 'nyx.yaml'), CLUSTER + RESOURCES + CONSTRAINTS);
    writeFileSync(join(shared, 'app.service'), APP_UNIT);
    await installUnconfigured(site());
    for (const host of hosts) {
      await host.must(`set -e
        install -D /mnt/shared/nyx.yaml /etc/nyx/nyx.yaml
        cp /mnt/shared/app.service ${UNITS}; cp ${FENCE_AGENT} /usr/sbin
        rm -rf /etc/postgresql/* /var/lib/man-db/auto-update /etc/apt/apt.conf.d/*packagekit /etc/apt/apt.conf.d/*debconf
        systemctl set-environment NYX_RESTART_WITHIN=2min`);
    }
    await active.must(`pg_createcluster --start-conf=manual 15 test -- --no-sync &&
      nyxctl key generate && cp -p /etc/nyx/cluster.key /mnt/shared`);
    await standby.must('cp -p /mnt/shared/cluster.key /etc/nyx');
    await Promise.all(hosts.map((host) => host.must('systemctl enable --now nyxd')));
    await untilWatched();
  }, 600_000);

  it.each([
    'for each in 1 2 3; do systemctl reset-failed app; systemctl restart app; done',
    'systemctl reload app && systemctl daemon-reload && systemctl daemon-reexec && systemctl restart dbus',
  ])('keeps watching a unit after: %s', async (command) => {
    await active.must(command);
    await expectOnlyKillsToFail('app');
  });

  it("waits for a restart that takes longer than the monitor's timeout", async () => {
    await active.must(`mkdir ${UNITS}/app.service.d
      printf '[Service]\\nExecStartPre=/bin/sleep 9\\n' >${UNITS}/app.service.d/slow.conf
      systemctl daemon-reload && systemctl restart app && rm -r ${UNITS}/app.service.d && systemctl daemon-reload`);
    await expectOnlyKillsToFail('app');
  });

  it('reports a unit as down until a restart from outside the cluster has finished', async () => {
    const health = 'curl -s -o /dev/null -w %{http_code} --unix-socket /run/nyx/api.sock http://nyx/healthz/app';
    await active.must('touch /run/hold-start; systemctl restart --no-block app');
    await untilStatus(standby, 'app starting', ({ resources }) => resources[0]?.state === 'starting');
    // A restart soon after the failure of the previous test counts as part of that outage.
    expect(await standby.must('nyxctl status')).toMatch(/^.*\(down\): app is (starting|down)[\s\S]*package\s+upgrade/);
    expect(await active.must(health)).toBe('503');
    await active.must('rm /run/hold-start');
    await active.until(`${health} | grep 200`);
    await expectOnlyKillsToFail();
  });

  it('completes a stop whose job is replaced by a restart from outside the cluster', async () => {
    await active.must('touch /run/hold-job');
    const stopping = active.must('nyxctl stop app');
    await active.until('systemctl is-active app | grep -x deactivating');
    await active.must('systemctl restart --no-block app; rm /run/hold-job');
    await stopping;
    await active.must('! systemctl is-active app && nyxctl start app');
    await expectOnlyKillsToFail();
  });

  it('survives a reinstall of libc, systemd, the agents and the services, and needrestart', {
    timeout: 900_000,
  }, async () => {
    const pids = () => Promise.all([mainPid('nyxd'), PROCESSES.cache].map((command) => active.must(command)));
    const [nyxd, cache] = await pids();
    await active.must(`${REINSTALL} ${HIDE_LIBRARY} ${PACKAGES.join(' ')}`);
    await active.until('systemctl is-active postgresql@15-test');
    await untilWatched();
    expect(await pids()).not.toContain(cache);
    expect(await active.must('needrestart -l -r a 2>&1')).toMatch(/app\.service.*deferred.*nyxd\.service/s);
    expect(await pids()).toContain(nyxd);
    await expectOnlyKillsToFail('app', 'cache', 'database', 'proxy');
  });

  it('keeps watching nginx after a binary upgrade, a failed start of its unit and a restart of nyxd', async () => {
    const before = await active.must(PROCESSES.proxy);
    await active.must('/etc/init.d/nginx upgrade');
    await active.until(`test ! -e /proc/${before}`);
    await active.must('! systemctl restart nginx && test ! -e /run/nginx.pid && systemctl restart nyxd');
    await expectOnlyKillsToFail('proxy', 'app');
  });

  it('starts no service on the standby', { timeout: 600_000 }, async () => {
    await standby.must(`${REINSTALL} ${SERVICE_PACKAGES.join(' ')}`);
    expect((await standby.run("pgrep -l 'nginx|redis'")).stdout).toBe('');
  });

  it('has a doctor that names each hazardous unit setting, with a fix that works', async () => {
    const findings = async () =>
      (JSON.parse((await active.run('nyxctl doctor --json')).stdout) as Examination).findings.filter(({ kind }) =>
        /^NYX_CONFIG_(STARTED|UNIT)_/.test(kind),
      );
    const apply = (units: readonly string[], more = '') => {
      const added = units.map((unit) => `  ${unit}: { agent: systemd:${unit}, target-role: Stopped${more} }\n`);
      writeFileSync(join(site().shared, 'next.yaml'), CLUSTER + RESOURCES + added.join('') + CONSTRAINTS);
      return active.must('nyxctl config apply --yes /mnt/shared/next.yaml');
    };
    for (const [path, text] of Object.entries(HAZARDOUS_FILES))
      await active.must(`printf %s '${text}' | install -D /dev/stdin ${path}`);
    await active.must(`cp /lib/systemd/system/postgresql.service ${UNITS}/umbrella.service
      echo auto >/etc/postgresql/15/test/start.conf
      systemctl enable risky.socket risky.timer risky.path client && systemctl start postgresql`);
    await apply(['risky', 'wrapper', 'legacy', 'umbrella']);
    const found = await findings();
    const causes = [
      'risky.socket can',
      'risky.timer can',
      'risky.path can',
      'client.service can',
      'D-Bus',
      'Restart=',
      'can start postgresql@15-test',
    ];
    const states = [
      'wrapper.service has RemainAfterExit',
      'legacy.service is generated',
      'umbrella.service only groups',
    ];
    const expected = [...causes, ...states];
    const named = found.map(({ message }) => expected.find((each) => message.includes(each)) ?? message);
    expect(named.toSorted()).toEqual(expected.toSorted());
    for (const { command } of found.flatMap(({ commands }) => commands)) await active.must(command);

    await active.must('systemctl disable client');
    await apply(['risky', 'wrapper'], ', operations: { monitor: [] }');
    expect(await findings()).toEqual([]);
  });
});
