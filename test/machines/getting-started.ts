/**
 * Sets up the reference deployment on two fresh machines by following `docs/getting-started.md`, with longer timeouts
 * and a watchdog.
 */
import { parseDocument } from 'yaml';
import { BMC_PASSWORD, DISK, submitChange } from './disk-checks.ts';
import { documentedBlock, guideLines, runGuideBlock, withLongTimeouts } from './documented-setup.ts';
import { eventually, report } from './findings.ts';
import { copyPackage } from './installed-machine.ts';
import type { Pair } from './machine.ts';
import type { VirtualMachine } from './virtual-machine.ts';

/** The watchdog timeout, long enough for the increased membership timeouts that these slow virtual machines use. */
const WATCHDOG_TIMEOUT = '240s';
/**
 * `drbdadm` kills a `drbdsetup` that takes more than 5 s, which can happen while an emulated machine boots. The agent
 * then either fails its start, which bans the resource from that node, or reports success for a disk that never
 * connects.
 */
export const EXTEND_DRBD_TIMEOUTS =
  "sed -i 's/^global {/& cmd-timeout-short 600; cmd-timeout-medium 600;/' /etc/drbd.d/global_common.conf";
export const SITE = '/etc/nginx/sites-enabled/default';

/**
 * Adapts a documented command to the test machines. The disk has another name, the simulated BMCs do not list their
 * cipher suites, and the links must be given explicitly because each machine's private QEMU networks look like shared
 * ones.
 */
const adaptCommand = (line: string): string =>
  line
    .replace('/dev/sdb', DISK)
    .replace('lanplus=1', 'lanplus=1 cipher=3')
    .replace(/^nyxctl setup .*/, '$& --link 12.0.1.1 --link 10.77.1.1')
    .replace(/^nyxctl (setup|join|resource|fence) .*/, '$& --timeout 10min');

/**
 * Increases all timeouts in the current configuration. Needed after each command that adds a resource or fence device
 * with default timeouts.
 */
async function extendTimeouts(machine: VirtualMachine): Promise<void> {
  const document = parseDocument(withLongTimeouts(await machine.must('nyxctl config show')));
  document.set('watchdog', { timeout: WATCHDOG_TIMEOUT });
  await machine.write('/root/long-timeouts.yaml', document.toString());
  await submitChange(machine, 'config apply /root/long-timeouts.yaml');
}

/** Runs the guide on both machines. `webhook` is the URL at which they reach the fake chat server. */
export async function followGettingStarted(machines: Pair<VirtualMachine>, webhook: string): Promise<void> {
  const [first, second] = machines;
  const secrets = { bmc: BMC_PASSWORD, mattermost: webhook };
  const type = (machine: VirtualMachine, title: string): Promise<string> =>
    runGuideBlock(machine, title, secrets, adaptCommand);
  await Promise.all(
    machines.map(async (machine) => {
      await copyPackage(machine);
      // Debian enables and starts nginx when it installs the package.
      await machine.must('systemctl enable --now nginx');
      await type(machine, 'on both hosts');
      await machine.must(EXTEND_DRBD_TIMEOUTS);
    }),
  );
  const [invitation] = /^\S{20,}$/m.exec(await type(first, 'on nyx-primary')) ?? [];
  await extendTimeouts(first);
  await first.must('cp /root/long-timeouts.yaml /etc/nyx/nyx.yaml && systemctl restart nyxd');
  await eventually('the cluster is created', async () =>
    (await first.run('nyxctl config show')).stdout.includes('watchdog'),
  );
  const joined = await second.must(adaptCommand(guideLines('on nyx-secondary').join()), `${invitation}\n`);
  report('the second machine joins', joined.includes('are connected over 2 links'));
  for (const machine of machines) await type(machine, 'on both hosts, secrets');
  await type(first, 'on either host, fence devices');
  await type(second, 'on either host, the service');
  await extendTimeouts(first);
  for (const machine of machines) await machine.write(SITE, documentedBlock('guides/drbd.md', SITE));
  const replicate = adaptCommand(guideLines('on both hosts, one after the other').join());
  for (const machine of machines) await submitChange(machine, replicate.replace('nyxctl ', ''), '--yes');
  await extendTimeouts(first);
}
