/** Situations in which a failed resource or a setting keeps the service down. */
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { nodeOf } from '../../../../tools/lab/cluster-session.ts';
import { requireCommand } from '../../../../tools/lab/system-command.ts';
import type { HostSite } from '../../host-site.ts';
import { statusOn, untilServed } from '../../support/installed-hosts.ts';
import { CONFIGURATION, FAULTS, onBoth, untilReported } from './cluster.ts';
import { advised, confirmed, type Scene, type Situation, untilProblem } from './scene.ts';

const FORBIDDEN = 'A stop, a ban, standby or maintenance mode';
const BROKEN_FILE = '/etc/nginx/conf.d/broken.conf';

async function untilFailedOnBoth({ active, untilUnserved }: Scene): Promise<void> {
  await untilReported(
    active,
    'failures on both nodes',
    ({ failures, settled, verdict }) =>
      settled && verdict.state === 'down' && new Set(failures.map(({ node }) => node)).size === 2,
  );
  await untilUnserved();
}

async function breakNginx(scene: Scene): Promise<void> {
  await onBoth(scene.site, `echo mistake >${BROKEN_FILE}`);
  await scene.active.must('systemctl stop nginx');
  await untilFailedOnBoth(scene);
}

/** Makes one ext4 disk appear on both hosts as /dev/san. */
async function attachDisk(site: HostSite): Promise<void> {
  const image = join(site.shared, 'san');
  await requireCommand('mkfs.ext4', ['-q', image, '16M']);
  const device = (await requireCommand('losetup', ['--find', '--show', image])).trim();
  // The kernel defers the detachment until the last user has closed the device, so even a killed test leaves none behind.
  const holder = openSync(device, 'r');
  onTestFinished(() => closeSync(holder));
  await requireCommand('losetup', ['--detach', device]);
  await onBoth(site, `mknod /dev/san b ${await requireCommand('stat', ['--format=%Hr %Lr', device])}`);
}

const unmanaged = (setting: string, remedy: string): Situation => ({
  name: `undoes ${setting}`,
  follows: ['a resource is unmanaged'],
  async run({ active, printed, untilUnserved }) {
    await active.must(`nyxctl ${setting} --yes && systemctl stop nginx`);
    await untilProblem(active, /is-managed/, 'down');
    await untilUnserved();
    await active.must(confirmed(printed(remedy)));
  },
});

export const RESOURCE_SITUATIONS: readonly Situation[] = [
  {
    name: 'repairs a service that fails on every host, and finds the cause afterward',
    follows: ['a resource failed', 'The service fails on every host', 'Logs, and finding the cause'],
    async run(scene) {
      const { site, active, printed } = scene;
      await breakNginx(scene);
      await active.must(printed('nyxctl maintenance on'));
      await onBoth(site, `rm ${BROKEN_FILE}`);
      await active.must(printed('nyxctl maintenance off'));
      await active.must(printed('nyxctl cleanup'));
      await untilServed(site);
      for (const line of ['nyxctl outages', 'nyxctl events --since 0', 'nyxctl logs RESOURCE', 'journalctl -u nyxd'])
        expect(await active.must(printed(line)), line).toContain('nginx');
      expect(await active.must(printed('nyxctl why RESOURCE'))).toContain('web');
      expect(await active.must(`cd /tmp && ${printed('nyxctl report')}`)).toContain('.tar');
      expect((await active.run(printed('nyxctl doctor'))).stdout).toMatch(/fenc/i);
    },
  },
  {
    name: 'repairs only the host on which the prerequisite does not run',
    follows: ['The service has failed on every host, and'],
    configuration: `${CONFIGURATION}  base: { agent: ocf:heartbeat:Dummy }
constraints: [{ colocate: web, with: base }, { order: [base, web] }]`,
    async run(scene) {
      const { site, active, idle, printed } = scene;
      await breakNginx(scene);
      const repaired = nodeOf(await statusOn(active), 'base') === active.name ? idle : active;
      await repaired.must(`rm ${BROKEN_FILE}`);
      await advised(repaired, 'nyxctl cleanup');
      await untilFailedOnBoth(scene);
      await repaired.must(printed('nyxctl cleanup'));
      await untilServed(site, repaired);
      await onBoth(site, `rm -f ${BROKEN_FILE}`);
    },
  },
  {
    name: 'moves a separated resource of higher priority to make room',
    follows: ['Under `separate: A, from: B`'],
    configuration: `${CONFIGURATION}  db: { agent: ocf:heartbeat:Dummy, priority: 10 }
constraints: [{ separate: web, from: db }]`,
    async run({ site, active, idle, untilUnserved }) {
      await active.must(`echo mistake >${BROKEN_FILE} && systemctl stop nginx`);
      await untilUnserved();
      await active.must(await advised(active, 'nyxctl move db'));
      await untilServed(site, idle);
      await active.must(`rm ${BROKEN_FILE}`);
    },
  },
  {
    name: 'mounts a shared disk that has appeared late',
    follows: ['A shared disk could be mounted'],
    async run(scene) {
      const { site, active, printed } = scene;
      const disk =
        'disk: { agent: ocf:heartbeat:Filesystem, parameters: { device: /dev/san, directory: /media, fstype: ext4 } }';
      await active.must(`echo '${CONFIGURATION.replace('app:', `${disk}\n      app:`)}' >/tmp/nyx.yaml
        nyxctl config apply --yes --no-wait /tmp/nyx.yaml`);
      await untilFailedOnBoth(scene);
      await attachDisk(site);
      await advised(active, 'nyxctl cleanup disk');
      await active.must(printed('nyxctl cleanup'));
      await (await untilServed(site)).must('mountpoint /media');
    },
  },
  {
    name: 'starts a promotable clone that has failed on every host',
    follows: ['A promotable clone other than DRBD'],
    configuration: `${CONFIGURATION}  data: { promotable: {}, primitive: { agent: ocf:faulty:Stateful } }
constraints: [{ colocate: web, with: promoted data }, { order: [promote data, web] }]`,
    async run(scene) {
      const { site, active, printed } = scene;
      await active.must('nyxctl stop data --yes');
      await onBoth(site, `touch ${FAULTS}/Stateful.start`);
      await active.must('nyxctl start data --no-wait');
      await untilFailedOnBoth(scene);
      await onBoth(site, `rm ${FAULTS}/*`);
      await advised(active, `nyxctl cleanup data --node ${active.name}`);
      await active.must(printed('nyxctl cleanup --node NODE', active.name));
    },
  },
  {
    name: 'stops a resource by hand that the cluster cannot stop',
    follows: ['A resource cannot be stopped'],
    async run({ active, idle, printed, untilUnserved }) {
      await idle.must('systemctl stop nyxd');
      await active.must(`touch ${FAULTS}/Dummy.stop && nyxctl restart web --yes --no-wait`);
      await untilProblem(active, /NYX_CLUSTER_STOP_BLOCKED/, 'down');
      await untilUnserved();
      await active.must('rm /run/resource-agents/Dummy-app.state');
      await active.must(printed('nyxctl cleanup'));
    },
  },
  {
    name: 'restarts a service that hangs',
    follows: ['the resources run, but the client probe'],
    async run({ active, printed, untilUnserved }) {
      await active.must('kill -STOP $(pgrep -P "$(cat /run/nginx.pid)")');
      await untilUnserved();
      const command = await advised(active, 'nyxctl restart');
      expect(command).toBe(printed('nyxctl restart RESOURCE'));
      await active.must(confirmed(command));
    },
  },
  {
    name: 'undoes a mistyped address',
    follows: ['Undo a configuration change'],
    async run({ active, printed, untilUnserved }) {
      await active.must('nyxctl resource set address ip=192.168.2.253 --yes --no-wait');
      await untilProblem(active, /web/, 'down');
      await untilUnserved();
      const versions = (await active.must(printed('nyxctl config history'))).match(/(?<=^\W*)\d+/gm) ?? [];
      const before = versions.toSorted((one, other) => Number(one) - Number(other)).at(-2);
      expect(await active.must(confirmed(printed('nyxctl config rollback VERSION', before)))).toContain(
        '192.168.2.253',
      );
    },
  },
  {
    name: 'ends the standby of all nodes',
    follows: ['all nodes are in standby', FORBIDDEN],
    async run({ active, printed, untilUnserved }) {
      await active.must('nyxctl standby --all --yes');
      await untilProblem(active, /standby/, 'down');
      await untilUnserved();
      await active.must(printed('nyxctl unstandby --all'));
    },
  },
  unmanaged('resource set web is-managed=false', 'nyxctl resource unset WEB is-managed'),
  unmanaged('defaults set is-managed=false', 'nyxctl defaults unset is-managed'),
  {
    name: 'ends maintenance mode',
    follows: ['an operator started it', FORBIDDEN],
    async run({ active, printed, untilUnserved }) {
      await active.must('nyxctl maintenance on');
      await untilProblem(active, /root/, 'maintenance');
      await active.must('systemctl stop nginx');
      await untilUnserved();
      const command = await advised(active, 'nyxctl maintenance off');
      expect(command).toBe(printed('nyxctl maintenance off'));
      await active.must(command);
    },
  },
  {
    name: 'starts a stopped service',
    follows: ['an operator stopped it', FORBIDDEN],
    async run({ active, printed, untilUnserved }) {
      await active.must('nyxctl stop web --yes --reason backup');
      await untilProblem(active, /root.*backup/, 'stopped');
      await untilUnserved();
      const command = await advised(active, 'nyxctl start');
      expect(command).toBe(printed('nyxctl start RESOURCE'));
      await active.must(command);
    },
  },
  {
    name: 'lifts a ban on the remaining node',
    follows: ['a ban forbids', FORBIDDEN],
    async run({ active, idle, printed, untilUnserved }) {
      await active.must(`nyxctl ban web ${idle.name} --yes && systemctl stop nyxd`);
      await untilProblem(idle, /web/, 'down');
      await untilUnserved();
      expect(await idle.must(printed('nyxctl why RESOURCE'))).toContain(idle.name);
      await idle.must(confirmed(printed('nyxctl unban RESOURCE NODE', idle.name)));
    },
  },
];
