/**
 * `fence-device measure`: power-cycles a node in standby through each of its fencing levels. A failover test uses only the first
 * level that works, and the turns of a fence race stay long until every level has been measured.
 */
import type { ApiClient } from '@nyx/api/client';
import { describeDuration, listedInFull, marked, NyxError } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { confirmAction, YES } from '../terminal/confirmation.ts';

/** The host can take minutes to boot. */
const TIMEOUT_MS = 600_000;

/** Returns the first device of each level that powers `node` off, and whether that level has been measured. */
export async function powerLevelsOf(
  api: ApiClient,
  node: string,
): Promise<readonly { readonly device: string; readonly isMeasured: boolean }[]> {
  const { devicesFor, isFabricLevel, readConfiguration } = await import('@nyx/config');
  const [{ document }, { fencing }] = await Promise.all([api.configuration(), api.status()]);
  const read = readConfiguration(document, 'the current configuration');
  if (!read.ok) return [];
  return devicesFor(read.configuration, node)
    .filter((device) => !isFabricLevel(read.configuration, device))
    .map(({ id: device }) => ({
      device,
      isMeasured: fencing.devices.some(({ id, lastOffMs }) => id === device && lastOffMs !== null),
    }));
}

/** Throws the most common refusals, so that the user is not asked to confirm first. */
async function checkPossible({ api, program }: CommandContext, node: string): Promise<void> {
  const { seenBy, nodes } = await api().status();
  const refusal = (message: string, remedy: string) =>
    new NyxError('NYX_CLUSTER_MEASUREMENT_REFUSED', message, { remedy });
  if (seenBy === node)
    throw refusal(
      `the measurement would power off ${node}, where this command is running`,
      marked`On another node, run: [[${program} fence-device measure ${node}]]`,
    );
  if (nodes.some(({ name, state }) => name === node && state === 'online'))
    throw refusal(`${node} is not in standby`, marked`Put it in standby first: [[${program} standby ${node}]]`);
}

async function agree(
  context: CommandContext,
  node: string,
  devices: readonly string[],
  options: GivenOptions,
): Promise<boolean> {
  const { terminal } = context;
  terminal.note(
    `${node} will be powered off without a shutdown, and on again, through each of: ${listedInFull(devices)}.`,
  );
  terminal.note(`No service can fail over to ${node} until you take it out of standby.`);
  return confirmAction(context, options, `Power off ${node}?`);
}

const failure = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_CLI_MEASUREMENT_FAILED', message, remedy === undefined ? {} : { remedy });

/** Power-cycles the node and waits until it has rejoined. Returns the device's slowest recent `off`, in milliseconds. */
async function measure(context: CommandContext, node: string, device: string, timeoutMs: number): Promise<number> {
  const api = context.api();
  const stop = AbortSignal.any([context.signal, AbortSignal.timeout(timeoutMs)]);
  const { acceptance, outcome } = await api.measureFencing(node, device, { timeoutMs });
  if (outcome?.settled !== true)
    throw new NyxError('NYX_API_TIMED_OUT', `Timed out waiting for ${device} to power off ${node}.`);
  const aborted = (await api.events(acceptance.seq)).events.find(({ data }) => data.endsFailoverTest === true);
  if (aborted)
    throw failure(aborted.message, marked`Fix the fence device, run \`nyxctl cleanup\`, and measure it again.`);
  try {
    for await (const { nodes, settled, fencing } of api.followStatus(stop)) {
      const isBack = nodes.some(({ name, state }) => name === node && (state === 'standby' || state === 'online'));
      if (!isBack || !settled) continue;
      const offMs = fencing.devices.find(({ id }) => id === device)?.lastOffMs ?? null;
      if (offMs === null) throw failure(`${node} has rejoined, but ${device} has not been measured`);
      return offMs;
    }
  } catch (error) {
    if (!stop.aborted) throw error;
  }
  throw failure(`${node} has not rejoined since ${device} powered it off`, `If ${node} is still off, power it on.`);
}

export const fenceMeasure: Command = {
  argumentsUsage: 'NODE [DEVICE]',
  options: {
    ...YES,
    timeout: { value: 'DURATION', help: 'Maximum time to wait for each power cycle (default: 10min)' },
  },
  details: [
    'Powers a node off and on again through each of its fence devices that has never powered a host off, or through DEVICE. ' +
      'The node must be in standby, so no service is interrupted. Run the command on another node.',
    'In a two-node cluster, failover from a hung or dead host takes about 25 s until every device has been measured. A failover ' +
      'test measures only the first device of a node. Devices under `with` are measured together with the device that lists them.',
    'A host behind a PDU must be set to boot when its power returns.',
  ],
  examples: ['nyxctl fence-device measure nyx-secondary', 'nyxctl fence-device measure nyx-secondary pdu-a --yes'],
  async run(context, [node = '', given], options): Promise<ExitCode> {
    const { terminal, program } = context;
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_MS);
    const levels = await powerLevelsOf(context.api(), node);
    if (levels.length === 0) throw new NyxError('NYX_CLUSTER_NO_FENCE_DEVICE', `no fence device can power off ${node}`);
    const devices = given ? [given] : levels.flatMap(({ device, isMeasured }) => (isMeasured ? [] : device));
    if (devices.length > 0) {
      await checkPossible(context, node);
      if (!(await agree(context, node, devices, options))) return EXIT.failed;
    }
    const measured: { readonly device: string; readonly offMs: number }[] = [];
    for (const device of devices) {
      const offMs = await measure(context, node, device, timeoutMs);
      measured.push({ device, offMs });
      terminal.print(`${device} powers a host off within ${describeDuration(offMs)}. ${node} has rejoined.`);
    }
    context.result({ node, measured });
    terminal.print(
      devices.length === 0
        ? `Every fence device of ${node} has been measured.`
        : terminal.styles.dim(marked`Next: [[${program} unstandby ${node}]]`),
    );
    return EXIT.done;
  },
};
