/** Takes two bare machines through `docs/getting-started.md`, to the reference deployment. Only times are longer, and a watchdog is added. */
import { parseDocument } from 'yaml';
import { ask, BOARD_PASSWORD, DISK } from './disk-checks.ts';
import { documentedBlock, firstHourLines, typeFirstHour, withPatience } from './documented-setup.ts';
import { eventually, report } from './findings.ts';
import { bringPackage } from './installed-machine.ts';
import type { Pair } from './two-machines.ts';
import type { VirtualMachine } from './virtual-machine.ts';

/** As long as the patient timing needs it. */
const WATCHDOG_TIMEOUT = '240s';
/**
 * `drbdadm` kills a `drbdsetup` that takes more than 5 s, which an emulated machine can need while it boots. The agent then fails
 * its start, which bans the resource from that node, or reports success for a disk that never connects.
 */
const EXTEND_DRBD_TIMEOUTS =
  "sed -i 's/^global {/& cmd-timeout-short 600; cmd-timeout-medium 600;/' /etc/drbd.d/global_common.conf";
const SITE = '/etc/nginx/sites-enabled/default';

/**
 * What the machines have otherwise than the hosts of the page: the name of the disk, boards that do not tell their ciphers, and networks
 * that look like common ones, though each machine has its own.
 */
const asHere = (line: string): string =>
  line
    .replace('/dev/sdb', DISK)
    .replace('lanplus=1', 'lanplus=1 cipher=3')
    .replace(/^nyxctl setup .*/, '$& --link 12.0.1.1 --link 10.77.1.1')
    .replace(/^nyxctl (setup|join|resource|fence) .*/, '$& --timeout 10min');

/** What a command has added has the times of a quick host. */
async function bePatient(machine: VirtualMachine): Promise<void> {
  const document = parseDocument(withPatience(await machine.must('nyxctl config show')));
  document.set('watchdog', { timeout: WATCHDOG_TIMEOUT });
  await machine.write('/root/patient.yaml', document.toString());
  await ask(machine, 'config apply /root/patient.yaml');
}

/** `webhook`: where the machines reach the chat. */
export async function walkFirstHour(machines: Pair, webhook: string): Promise<void> {
  const [first, second] = machines;
  const secrets = { bmc: BOARD_PASSWORD, mattermost: webhook };
  const type = (machine: VirtualMachine, title: string): Promise<string> =>
    typeFirstHour(machine, title, secrets, asHere);
  await Promise.all(
    machines.map(async (machine) => {
      await bringPackage(machine);
      // As Debian leaves it.
      await machine.must('systemctl enable --now nginx');
      await type(machine, 'on both hosts');
      await machine.must(EXTEND_DRBD_TIMEOUTS);
    }),
  );
  const [invitation] = /^\S{20,}$/m.exec(await type(first, 'on nyx-primary')) ?? [];
  await bePatient(first);
  await first.must('cp /root/patient.yaml /etc/nyx/nyx.yaml && systemctl restart nyxd');
  await eventually('the cluster is founded', async () =>
    (await first.run('nyxctl config show')).stdout.includes('watchdog'),
  );
  const joined = await second.must(asHere(firstHourLines('on nyx-secondary').join()), `${invitation}\n`);
  report('the second machine joins', joined.includes('are connected over 2 links'));
  for (const machine of machines) await type(machine, 'on both hosts, secrets');
  await type(first, 'on either host, fence devices');
  await type(second, 'on either host, the service');
  await bePatient(first);
  for (const machine of machines) await machine.write(SITE, documentedBlock('guides/drbd.md', SITE));
  const replicate = asHere(firstHourLines('on both hosts, one after the other').join());
  for (const machine of machines) await ask(machine, replicate.replace('nyxctl ', ''), '--yes');
  await bePatient(first);
}
