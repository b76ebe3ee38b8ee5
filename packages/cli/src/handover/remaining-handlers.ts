/** Keeps a handover from leaving a DRBD handler (decision 0129) or feature with which a failover would fail. */
import { describeUnsupportedDrbd } from '@nyx/config';
import { listedInFull } from '@nyx/foundation';
import { type Handover, type Host, onAllHosts, promptOf, readDocument, refuseFor } from './handover.ts';

type Handler = Host['handlers'][number];

/** Returns each clause once, with the nodes to which it applies. */
function byNodes(hosts: readonly Host[], clausesOf: (host: Host) => readonly string[]): readonly string[] {
  const all = hosts.flatMap((host) => clausesOf(host).map((clause) => ({ clause, node: host.node })));
  return [...Map.groupBy(all, ({ clause }) => clause)].map(
    ([clause, alike]) => `On ${listedInFull(alike.map(({ node }) => node))}, ${clause}`,
  );
}

/** Pacemaker stays in control after a refusal, so the edit must work under Pacemaker too. */
function editOf({ stockHandler, manualVolumes }: Host, { volume, kind, needs }: Handler): string {
  if (manualVolumes.includes(volume)) return `Define ${volume} in one resource section without an include`;
  return kind === 'fence-peer'
    ? `Write fence-peer "${stockHandler}"; instead, which the handover then replaces`
    : `Remove the call of ${needs} from that handler or its script`;
}

const describe = ({ kind, volume, path }: Handler): string => `DRBD's ${kind} handler of ${volume} in ${path}`;

export const refusePacemakerHandlers = (hosts: readonly Host[]): void =>
  refuseFor(
    byNodes(hosts, (host) =>
      host.handlers
        .filter(({ needs }) => needs !== null)
        .map((each) => `${describe(each)} calls ${each.needs}, which fails without Pacemaker. ${editOf(host, each)}`),
    ),
  );

/** `--yes` is no consent, because a script passes it without knowing of the handler. */
async function confirmUnknownHandlers(handover: Handover, hosts: readonly Host[]): Promise<void> {
  const doubts = byNodes(hosts, ({ handlers, manualVolumes }) => [
    ...handlers.map((each) => `Nyx cannot tell whether ${describe(each)} works without Pacemaker`),
    ...manualVolumes.map(
      (name) =>
        `Nyx cannot read the DRBD configuration of ${name}, and changes neither its handlers nor its fencing policy`,
    ),
  ]);
  if (doubts.length === 0) return;
  const risks = [...doubts, 'If a fence-peer handler fails, DRBD refuses the promotion in a failover'];
  const [isAccepted, ask] = [handover.options.has('keep-drbd-handlers'), promptOf(handover)];
  if (!isAccepted && !ask) refuseFor([...risks, 'If the handlers work without Pacemaker, add --keep-drbd-handlers']);
  for (const risk of risks) handover.context.terminal.print(`${risk}.`);
  if (!isAccepted && !(await ask?.('Keep these handlers?'))) refuseFor(['The handlers were not accepted']);
}

const refuseUnsupported = (hosts: readonly Host[]): void =>
  refuseFor(
    byNodes(hosts, ({ unsupportedDrbd }) =>
      unsupportedDrbd.map(describeUnsupportedDrbd).map(({ message, remedy }) => `${message}. ${remedy}`),
    ),
  );

/** Checks the features and handlers of the volumes in `document`, which need not be applied yet. Changes nothing. */
export async function checkVolumes(handover: Handover, document: string): Promise<void> {
  const volumes = readDocument(document).disks.map(({ name }) => name);
  const hosts = await onAllHosts(handover, 'inspect', volumes);
  refuseUnsupported(hosts);
  refusePacemakerHandlers(hosts);
  await confirmUnknownHandlers(handover, hosts);
}
