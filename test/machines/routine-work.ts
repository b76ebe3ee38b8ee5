/** Routine work on the reference stack with DRBD. Each scenario starts and ends with two healthy guests. */
import { parseDocument, visit } from 'yaml';
import {
  activeFirst,
  checkRoles,
  checkServes,
  eventsSince,
  hasDrbdState,
  isSyncedSecondary,
  statusOf,
  submitChange,
  write,
} from './disk-checks.ts';
import { catchesUp, type Fault } from './failover-triggers.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { type Pair, until } from './machine.ts';
import { ignoredSenders } from './observers.ts';
import { powerOnByHand } from './power-on.ts';
import { failOver } from './time-account.ts';
import type { Guest } from './user-mode/guest.ts';

/** Renames a resource and the references to it. The agents' parameters stay, so it manages the same volume. */
function withRenamed(configuration: string, from: string, to: string): string {
  const document = parseDocument(configuration);
  visit(document, {
    Pair: (_, { key }) => (String(key) === 'parameters' ? visit.SKIP : undefined),
    Scalar(_, scalar) {
      if (typeof scalar.value === 'string') scalar.value = scalar.value.replace(new RegExp(`(?<=^| )${from}$`), to);
    },
  });
  return document.toString();
}

async function volumeIsRenamed(...guests: Pair<Guest>): Promise<void> {
  const [guest] = guests;
  const { lastEvent } = await until('the status', DEADLINE_MS, () => statusOf(guest));
  const { document } = await until('the configuration', DEADLINE_MS, () =>
    guest.api<{ document: string }>('configuration'),
  );
  await submitChange(guest, 'configuration', { document: withRenamed(document, 'data', 'volume') }, 'PUT');
  await eventually('the volume is promoted under its new name', async () => {
    const status = await statusOf(guest);
    const instances = status?.resources.find(({ id }) => id === 'volume')?.instances ?? [];
    return status?.settled === true && instances.some(({ role }) => role === 'Promoted');
  });
  const harm = (await eventsSince(guest, lastEvent)).filter(
    ({ kind }) => kind === 'operation-failed' || kind === 'fencing-started',
  );
  report('no operation failed and no node was fenced', harm.length === 0, harm.map(({ message }) => message).join());
  const [holder, other] = await activeFirst(guests);
  await checkServes(holder, 'the service runs again');
  await eventually('the other replica is up to date', () => isSyncedSecondary(other));
  await checkRoles(holder, other);
}

/** Runs `depart`, which shuts the active guest down and cuts its links. The other guest must survive and take over. */
async function successorSurvives(holder: Guest, other: Guest, depart: () => Promise<unknown>): Promise<void> {
  const bootId = (): Promise<string> => other.must('cat /proc/sys/kernel/random/boot_id');
  const bootBefore = await bootId();
  // During a partition each node sends its own alerts.
  ignoredSenders.add(holder.addressOn('service'));
  await failOver(other, depart);
  ignoredSenders.clear();
  report('the successor was not fenced', (await bootId()) === bootBefore);
  await checkServes(other, 'the successor runs the service');
  await write(other, 'after the peer was shut down');
  await holder.plugIn();
  await catchesUp(holder, other);
}

const linksFailDuringPoweroff = (holder: Guest, other: Guest): Promise<void> =>
  successorSurvives(holder, other, async () => {
    const { lastEvent } = await until('the status', DEADLINE_MS, () => statusOf(other));
    // A guest needs seconds for DRBD's notifications and demotion, so the links fail before the shutdown ends.
    await holder.run('systemctl --no-block poweroff');
    await eventually('the shutdown begins to stop nginx', async () =>
      (await eventsSince(other, lastEvent)).some(
        ({ resource, data }) => resource === 'page' && data.operation === 'stop',
      ),
    );
    holder.disconnect('link0', 'link1');
  });

/** The peer cannot learn of this shutdown. */
const linksFailBeforePoweroff = (holder: Guest, other: Guest): Promise<void> =>
  successorSurvives(holder, other, () => {
    holder.disconnect('link0', 'link1');
    return holder.run('systemctl --no-block poweroff');
  });

/** The survivor's disk returns as `Consistent`, for which the agent sets no promotion score. */
async function peerDiesWhileStopped(holder: Guest, other: Guest): Promise<void> {
  const volume = (await statusOf(other))?.replicas[0]?.resource;
  await submitChange(other, `resources/${volume}/stop`);
  await eventually('DRBD is down on both machines', async () => {
    const status = await statusOf(other);
    return status?.settled === true && status.replicas.length === 0;
  });
  await holder.powerOff();
  await eventually(
    'the dead peer is fenced',
    async () => (await statusOf(other))?.nodes.some(({ state }) => state === 'fenced') === true,
  );
  await submitChange(other, `resources/${volume}/start`);
  await eventually('the survivor is promoted', () => hasDrbdState(other, 'ro:Primary'));
  await checkServes(other, 'the survivor runs the service');
  await write(other, 'after the volume was restarted alone');
  await powerOnByHand(holder);
  await catchesUp(holder, other);
}

/** An unfit primary can make no claim, so it relies on DRBD to continue without one. */
async function secondaryStops(holder: Guest, other: Guest): Promise<void> {
  await holder.must('dmesg --clear');
  await submitChange(holder, `nodes/${other.name}/standby`);
  await eventually('the secondary has outdated its disk', () => hasDrbdState(holder, 'UpToDate/Outdated'));
  report('DRBD neither froze nor called its handler', !/susp\(| fence-peer/.test(await holder.must('dmesg')));
  await eventually(
    'the primary claims by itself',
    async () => (await statusOf(other))?.overrides.some(({ node }) => node === holder.name) === true,
  );
  await submitChange(holder, `nodes/${other.name}/unstandby`);
  await catchesUp(other, holder);
}

/** The scenarios, by the name that selects them on the command line. */
export const ROUTINE_WORK: Readonly<Record<string, Fault>> = {
  rename: { inject: volumeIsRenamed, outage: null },
  'stop-then-peer-dies': { inject: peerDiesWhileStopped, outage: null },
  'secondary-stops': { inject: secondaryStops, outage: null },
  'poweroff-then-cut': { inject: linksFailDuringPoweroff, outage: null },
  'cut-then-poweroff': { inject: linksFailBeforePoweroff, outage: null },
};
