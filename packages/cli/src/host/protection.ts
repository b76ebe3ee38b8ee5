/** The protections against split brain from which `setup` lets the operator choose. */
import { marked } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { CommandContext, GivenOptions } from '../command.ts';
import { hangingText } from '../screens/text.ts';

export const WITNESS_PRICE =
  'If the witness and the idle node fail at the same moment, the active node stops its services. Do not let those two share a host, a power outlet or a switch.';

export const WATCHDOG_LIMITS =
  'A paused virtual machine pauses its watchdog, and softdog needs a running kernel. Prefer a hardware watchdog, and fence virtual machines through the hypervisor.';

export const PROTECTIONS = {
  'fence-device': {
    description:
      'A BMC, PDU or hypervisor powers off a lost node. Survives a crash, a hang and a network partition. Waits for an operator if the device fails together with its host.',
    next: marked`No resource starts until you add a fence device: [[nyxctl fence-device add --help]]`,
  },
  witness: {
    description: `For two nodes. A third machine or an S3 bucket decides which node continues, and a watchdog resets the other. Survives a crash, a hang, a network partition and a power cut. ${WATCHDOG_LIMITS}`,
    next: marked`No resource starts until the second node has joined and you add the witness: [[nyxctl witness add URL]]`,
  },
  none: {
    description:
      'Survives a crash and a power cut. After a hang or a network partition, a service runs on two nodes at once and can corrupt its data.',
    next: 'Fencing is disabled. With more than one node, a service can run twice.',
  },
} as const;

export type Protection = keyof typeof PROTECTIONS;

const CHOICES = 'fence-device, witness or none';

export const PROTECTION_OPTION = { value: 'KIND', help: `Protection against split brain: ${CHOICES}` };

const isProtection = (text: string): text is Protection => Object.hasOwn(PROTECTIONS, text);

/** Returns the value of `--protection`, or asks on the terminal. There is no default. Throws a {@link UsageError}. */
export async function chooseProtection({ terminal }: CommandContext, options: GivenOptions): Promise<Protection> {
  const given = options.value('protection');
  for (const [name, { description }] of Object.entries(PROTECTIONS)) {
    if (given !== null && given !== name) continue;
    for (const line of hangingText(`${name}: `, description, terminal.columns)) terminal.note(line);
  }
  const choice = given ?? (await terminal.ask?.(`Which protection will the cluster use (${CHOICES})? `)) ?? '';
  if (isProtection(choice)) return choice;
  throw new UsageError(
    choice === '' ? 'A new cluster needs a protection against split brain.' : `Unknown protection "${choice}".`,
    `Pass --protection with ${CHOICES}.`,
  );
}
