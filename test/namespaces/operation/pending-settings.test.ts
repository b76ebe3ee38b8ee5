/** Changes the settings that `nyxd` reads only at its start, and runs the commands that the status then prints. */
import type { Examination, HealthProblem } from '@nyx/contract';
import { beforeAll, describe, expect, it } from 'vitest';
import { BMC_USER } from '../host-site.ts';
import { installUnconfigured, skipReasonForHosts, untilStatus } from '../support/installed-hosts.ts';
import { DEADLINE_MS, useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const deviceOf = (node: string, ip: string): string =>
  `power-${node}: { agent: fence_ipmilan, targets: [${node}], parameters: { ip: ${ip}, username: nyx, password: { secret: bmc }, lanplus: "1", cipher: "3" } }`;

const CONFIGURATION = `cluster: web
nodes: { nyx-primary: { id: 1, links: [10.77.1.1] }, nyx-secondary: { id: 2, links: [10.77.1.2] } }
timing: { profile: vm, merge-interval: 900ms }
fencing: { ${deviceOf('nyx-primary', '10.0.9.1')}, ${deviceOf('nyx-secondary', '10.0.9.2')} }
resources: { web: { agent: "systemd:web" } }`;

const isPending = ({ code }: HealthProblem): boolean => code === 'NYX_CLUSTER_SETTINGS_PENDING';
const commandsIn = (step: string): string[] => step.match(/(?<=: )(nyx|system)ctl .*?(?=\. |$)/g) ?? [];

/** The second run may fail, because the first has stopped the manager. */
const pasteTwice = (host: SystemdHost, command: string) =>
  host.must(`${command} && { ${command}; test -s /etc/nyx/nyx.yaml; }`);

describe.skipIf(!canMakeNodes || skipReasonForHosts() !== null)(
  'a pending setting',
  { timeout: 5 * DEADLINE_MS },
  () => {
    const site = useHosts();
    const onAll = (commands: string) => Promise.all(site().hosts.map((host) => host.must(commands)));
    const service = () => onAll('systemctl show --value --property=MainPID web');
    const edit = (script: string) =>
      site().first.must(`nyxctl config show | sed '${script}' | nyxctl config apply --yes -`);
    const untilWhole = (host: SystemdHost, holds: (problems: readonly HealthProblem[]) => boolean) =>
      untilStatus(
        host,
        'all nodes online, with the expected problems',
        ({ settled, nodes, verdict }) =>
          settled && nodes.every(({ state }) => state === 'online') && holds(verdict.problems),
      );

    async function stepOf(host: SystemdHost): Promise<string> {
      const isOwn = (problem: HealthProblem) => isPending(problem) && problem.nodes.includes(host.name);
      const { verdict } = await untilWhole(host, (problems) => problems.some(isOwn));
      return verdict.problems.find(isOwn)?.nextStep?.text ?? '';
    }

    async function restartInTurn(effect: string): Promise<void> {
      for (const host of site().hosts) {
        const step = await stepOf(host);
        expect(step).toContain(effect);
        for (const command of commandsIn(step)) await pasteTwice(host, command);
        await untilWhole(host, () => true);
      }
      await untilWhole(site().first, (problems) => !problems.some(isPending));
    }

    beforeAll(async () => {
      await installUnconfigured(site());
      await site().first.must('nyxctl key generate && mv /etc/nyx/cluster.key /mnt/shared');
      await onAll(`set -e; umask 077; mkdir -p /etc/nyx/secrets; cd /etc/nyx; cp /mnt/shared/cluster.key .
      echo ${BMC_USER.password} >secrets/bmc; echo '${CONFIGURATION}' >nyx.yaml
      systemctl set-environment NYX_RESTART_WITHIN=1min; systemctl start nyxd`);
      await untilStatus(site().first, 'the service', ({ resources }) => resources[0]?.state === 'started');
    }, BUILD_DEADLINE_MS);

    it('outlasts a new file and a new manager, and ends with restarts that keep the service running', async () => {
      const before = await service();
      await edit('s/900ms/800ms/');
      await site().first.must(
        'nyxctl config show --output /etc/nyx/nyx.yaml && kill -KILL $(pgrep -f "[n]yx-manager")',
      );
      await restartInTurn('Services keep running');
      for (const ring of await onAll('nyxctl ring --json')) expect(JSON.parse(ring).timing.mergeIntervalMs).toBe(800);
      expect(await service()).toEqual(before);
    });

    it('is no obstacle to the repair of an empty file that the doctor advises', async () => {
      const { first } = site();
      await first.must('chmod 640 /etc/nyx/nyx.yaml; : >/etc/nyx/nyx.yaml');
      const { findings }: Examination = JSON.parse((await first.run('nyxctl doctor --json')).stdout);
      const [command = 'false'] = commandsIn(
        findings.find(({ kind }) => kind === 'configuration-file-empty')?.remedy ?? '',
      );
      await pasteTwice(first, command);
      expect(await first.must('stat --printf %a /etc/nyx/nyx.yaml')).toBe('640');
    });

    it('ends with a reload on a node whose file was edited', async () => {
      const { second } = site();
      await second.must("echo 'defaults: { stickiness: 3 }' >>/etc/nyx/nyx.yaml");
      await edit('$a transport: multicast');
      for (const command of commandsIn(await stepOf(second))) expect(await second.must(command)).toContain('multicast');
      await untilWhole(second, (problems) => !problems.some(isPending));
    });

    it('ends with a restart of all nodes if the port or every link has changed', async () => {
      const { first, hosts } = site();
      const before = await service();
      await edit('s/10.77.1/10.0.1/g; $a ring-port: 334');
      const [begin = '', stop = '', start = '', end = ''] = commandsIn(await stepOf(first));
      await pasteTwice(first, begin);
      for (const command of [stop, start]) for (const host of hosts) await pasteTwice(host, command);
      await untilWhole(first, () => true);
      await pasteTwice(first, end);
      await untilWhole(first, (problems) => !problems.some(isPending));
      await onAll('ss -lun | grep "10.0.1..:334"');
      expect(await service()).toEqual(before);
    });

    it('warns of the interruption without fencing, and then of a watchdog that cannot be opened', async () => {
      const before = await service();
      await edit('s/^fencing:.*/fencing: unfenced/; $a watchdog: { device: /dev/missing, timeout: 120s }');
      await restartInTurn('interrupts the services');
      await untilWhole(site().first, (problems) => problems.some(({ code }) => code === 'NYX_RING_WATCHDOG_FAILED'));
      expect(await service()).not.toEqual(before);
    });
  },
);
