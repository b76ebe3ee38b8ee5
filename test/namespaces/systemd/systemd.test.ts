/** Tests systemd units as resources under a real systemd, with nyxd running as a unit too. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [192.168.2.121] }
fencing: unfenced
resources:
  web: { agent: systemd:web }
  worker: { agent: service:worker, operations: { monitor: { interval: 1s } } }
`;

/** A unit with `Restart=always` that records the state of nyxd.service whenever it is stopped. */
const UNIT = `[Service]
ExecStart=/bin/sleep infinity
ExecStop=/bin/sh -c 'systemctl show --value --property=ActiveState nyxd.service >>/mnt/shared/stops'
Restart=always
`;

/** A unit that counts its starts, and blocks in its start and stop while the file /run/hold-job exists. */
const WORKER_UNIT = `[Unit]
After=gate.service
[Service]
ExecStartPre=/bin/sh -c 'echo start >>/run/starts; while test -e /run/hold-job; do sleep 0.05; done'
ExecStart=/bin/sleep infinity
ExecStop=/bin/sh -c 'while test -e /run/hold-job; do sleep 0.05; done'
`;

/**
 * A generator that keeps systemd unresponsive. During `daemon-reexec`, systemd accepts no connections until its
 * generators have exited.
 */
const GENERATOR = `#!/bin/sh
while test -e /run/hold-systemd; do touch /run/systemd-held; sleep 0.05; done
`;

/**
 * A `systemctl` wrapper that simulates an unresponsive systemd. When armed for a verb, it starts a `daemon-reexec` just
 * before the next call with that verb, and keeps systemd unavailable until that call has failed. It hides the system
 * bus, which would otherwise queue the call.
 */
const SYSTEMCTL = `#!/bin/sh
mv "/run/interrupt-$1" /run/hold-systemd 2>/dev/null || exec /usr/bin/systemctl "$@"
/usr/bin/systemctl daemon-reexec >/dev/null 2>&1 &
until test -e /run/systemd-held; do sleep 0.05; done
DBUS_SYSTEM_BUS_ADDRESS=unix:path=/run/no-bus /usr/bin/systemctl "$@"
status=$?
rm /run/hold-systemd
wait
rm /run/systemd-held
echo $status >"/run/interrupted-$1"
exit $status
`;

/**
 * Prints the failure events of the `worker` resource. Skips the warning about failover, which a one-node
 * cluster reports even when healthy.
 */
const WORKER_FAILURES = "nyxctl events | grep worker | grep -iP 'fail(?!over|s now)'";

const reason = skipReasonForSystemd();
if (reason !== null) process.stderr.write(`the tests of systemd are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)('a systemd unit as a resource', () => {
  const site = useHosts();
  let host: SystemdHost;
  const property = (name: string, unit = 'web.service'): Promise<string> =>
    host.must(`systemctl show --value --property=${name} ${unit}`);
  const untilRuns = (): Promise<string> => host.until('systemctl is-active web.service');
  const untilStarted = (): Promise<string> =>
    host.until(`test "$(nyxctl status --json | grep -c '"state": "started"')" = 2`);
  const failures = async (): Promise<string> => (await host.run(WORKER_FAILURES)).stdout;
  /** Runs `commands`, and makes systemd unresponsive during the next `systemctl` call that uses the given verb. */
  const withoutAnswer = async (verb: string, commands: string): Promise<void> => {
    await host.must(`rm -f /run/interrupted-${verb}; touch /run/interrupt-${verb}; ${commands}`);
    expect(await host.until(`cat /run/interrupted-${verb}`)).toBe('1');
  };
  const lastStop = (): string | undefined =>
    readFileSync(join(site().shared, 'stops'), 'utf8').trim().split('\n').at(-1);

  beforeAll(async () => {
    const { first, shared } = site();
    host = first;
    host.powerOn();
    writeFileSync(join(shared, 'nyx.yaml'), CONFIGURATION);
    writeFileSync(join(shared, 'web.service'), UNIT);
    writeFileSync(join(shared, 'worker.service'), WORKER_UNIT);
    writeFileSync(join(shared, 'hold'), GENERATOR);
    writeFileSync(join(shared, 'systemctl'), SYSTEMCTL);
    await host.until('systemctl is-system-running');
    await host.must(`${join(import.meta.dirname, '..', '..', '..', 'deploy', 'install')}
      mkdir -p /etc/nyx
      cp /mnt/shared/nyx.yaml /etc/nyx/
      cp /mnt/shared/*.service /etc/systemd/system/
      install -D /mnt/shared/hold /etc/systemd/system-generators/hold
      install -D /mnt/shared/systemctl /usr/local/sbin/systemctl
      nyxctl key generate
      systemctl daemon-reload
      systemctl start nyxd.service`);
  });

  it('is started, is ordered to stop after nyxd, and has Restart= disabled', async () => {
    await untilRuns();
    expect((await property('Before')).split(' ')).toContain('nyx-dependencies.target');
    expect(await property('Restart')).toBe('no');
  });

  it('is restarted when its cgroup reports that its process has died', async () => {
    // Before killing the unit, wait for its first monitor, which sets up the cgroup watch under test. An earlier kill
    // would be detected by the monitor instead.
    await host.until("nyxctl status --details | grep web | grep -q 'kernel event'");
    const before = await property('MainPID');
    await host.must(`kill -KILL ${before}`);
    await host.until(`test "$(systemctl show --value --property=MainPID web.service)" -gt ${before}`);
    expect(await host.must('nyxctl events')).toContain('a kernel event');
  });

  it('appears in a report, whose logs come from journald', async () => {
    await untilStarted();
    await host.must('nyxctl report /run/report.tar.gz --timeout 10min');
    const file = (name: string) => host.must(`tar -xOf /run/report.tar.gz --wildcards '*/${name}'`);
    expect(await file('nyxd.log')).toContain('info  start of web: ok');
    expect(await file('system.log')).toMatch(/systemd: Started .*web/);
    await host.must('test ! -e /var/lib/nyx/log/nyxd.log');
  });

  it('keeps running while nyxd restarts', async () => {
    // Wait until Nyx has recorded the unit's start, not just until its process exists. Restarting nyxd during the start
    // would make Nyx repeat it.
    await untilStarted();
    const before = await property('MainPID');
    await host.must('systemctl restart nyxd.service');
    await untilStarted();
    expect(await property('MainPID')).toBe(before);
  });

  it.each([
    ['stop', 'deactivating'],
    ['start', 'activating'],
  ])('has the result of a %s reported that outlasts a restart of nyxd', async (verb, state) => {
    if (verb === 'stop') await untilStarted();
    const count = (pattern: string): string => `journalctl -u nyxd | grep -cE '${pattern}'`;
    const [joins, results] = [count('joined the cluster'), count(`${verb} of worker .*completed`)];
    const before = [(await host.run(joins)).stdout, (await host.run(results)).stdout].map(Number);
    await host.run(`touch /run/hold-job; nyxctl ${verb} worker --yes --timeout 1s`);
    await host.until(`systemctl is-active worker.service | grep -x ${state}`);
    await host.must('systemctl restart nyxd.service');
    await host.until(`test $(${joins}) -gt ${before[0]}`);
    await host.must('rm /run/hold-job');
    await host.until(`test $(${results}) -gt ${before[1]}`);
    expect(await failures()).toBe('');
  });

  it('keeps its process when a monitor gets no answer from systemd', async () => {
    const before = await property('MainPID', 'worker.service');
    await withoutAnswer('show', 'true');
    // Interrupt a second monitor too. Once that one has begun, the first interrupted monitor is known to have finished.
    await withoutAnswer('show', 'true');
    expect([await failures(), await property('MainPID', 'worker.service')]).toEqual(['', before]);
  });

  it.each([
    ['stop', 'inactive'],
    ['start', 'active'],
  ])('is asked again to %s when systemd did not get the request', async (verb, state) => {
    await withoutAnswer(verb, `nyxctl ${verb} worker`);
    expect([await failures(), await property('ActiveState', 'worker.service')]).toEqual(['', state]);
  });

  it.each([
    ['stop', 'deactivating', ''],
    ['start', 'activating', 'start'],
  ])('completes a %s once when the connection is lost during the job', async (verb, state, starts) => {
    await host.must(': >/run/starts; touch /run/hold-job');
    const command = host.must(`nyxctl ${verb} worker`);
    await host.until(`systemctl is-active worker.service | grep -qx ${state}`);
    await host.must('systemctl daemon-reexec; rm /run/hold-job');
    await command;
    expect([await failures(), await host.must('cat /run/starts')]).toEqual(['', starts]);
  });

  it('has its queued start cancelled by a stop', async () => {
    await host.must(`nyxctl stop worker
      touch /run/hold-gate
      systemd-run --no-block --unit=gate --service-type=oneshot sh -c 'while test -e /run/hold-gate; do sleep 0.05; done'
      nyxctl resource set worker operations.start.timeout=10s --yes
      nyxctl start worker || true`);
    await host.until(WORKER_FAILURES);
    expect(await host.must('nyxctl events --json')).toContain('with worker.service in the state dead');
    await host.until('test -z "$(systemctl show --value --property=Job worker.service)"');
  });

  it('is stopped together with nyxd, and its drop-in file is removed', async () => {
    await host.must('systemctl stop nyxd.service');
    expect(await property('ActiveState')).toBe('inactive');
    expect(lastStop()).toBe('deactivating');
    await host.until('test ! -e /run/systemd/system/web.service.d');
  });

  it('completes a stop that was already queued when nyxd began to shut down', async () => {
    await host.must('systemctl start nyxd.service');
    await untilRuns();
    await host.must(`touch /run/hold-client
      systemd-run --unit=client -p Requires=web.service -p After=web.service \\
        -p ExecStop="sh -c 'while test -e /run/hold-client; do sleep 0.05; done'" sleep infinity`);
    await host.until('nyxctl stop web --no-wait');
    await host.until('systemctl is-active client.service | grep -qx deactivating');
    await host.must('systemctl stop --no-block nyxd.service && rm /run/hold-client');
    await host.until('systemctl is-active nyxd.service | grep -qx inactive');
    expect(await property('ActiveState')).toBe('inactive');
    await host.must('systemctl start nyxd.service');
    await host.until('nyxctl start web');
  });

  it('is stopped by nyxd when the host shuts down', async () => {
    await untilRuns();
    writeFileSync(join(site().shared, 'stops'), '');
    await host.run('systemctl poweroff');
    await host.off;
    expect(lastStop()).toBe('deactivating');
  });
});
