/** Routine work on the reference stack with DRBD. Each scenario starts and ends with two healthy guests. */
import { parseDocument, visit } from 'yaml';
import {
  activeFirst,
  checkRoles,
  checkServes,
  eventsSince,
  isSyncedSecondary,
  statusOf,
  submitChange,
  write,
} from './disk-checks.ts';
import { catchesUp, type Fault } from './failover-triggers.ts';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { type Pair, until } from './machine.ts';
import { ignoredSenders } from './observers.ts';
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

/** The scenarios, by the name that selects them on the command line. */
export const ROUTINE_WORK: Readonly<Record<string, Fault>> = {
  rename: { inject: volumeIsRenamed, outage: null },
  'poweroff-then-cut': { inject: linksFailDuringPoweroff, outage: null },
  'cut-then-poweroff': { inject: linksFailBeforePoweroff, outage: null },
};
