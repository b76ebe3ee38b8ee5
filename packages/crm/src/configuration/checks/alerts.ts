/** Validates `alerts` (each alert has exactly the keys that its recipient type uses) and `clients`. */
import { nearestWord } from '@nyx/foundation';
import type { PartialDocument } from '../document-schema.ts';
import { listedNames, quoted } from '../text-forms.ts';
import { type CheckContext, pathName, readEntriesOf } from './check-context.ts';

type Alert = NonNullable<NonNullable<PartialDocument['alerts']>[string]>;
type Kind = NonNullable<Alert['to']>;
type AddressKey = 'webhook' | 'recipients' | 'program' | 'parameters' | 'user';

/** The keys that each recipient type accepts. The first key is required. */
const ADDRESSED_BY: Readonly<Record<Kind, readonly [AddressKey, ...AddressKey[]]>> = {
  mattermost: ['webhook'],
  webhook: ['webhook'],
  mail: ['recipients'],
  ocf: ['program', 'recipients', 'parameters', 'user'],
};
const ADDRESS_KEYS: readonly AddressKey[] = ['webhook', 'recipients', 'program', 'parameters', 'user'];

const EXAMPLES: Readonly<Partial<Record<AddressKey, string>>> = {
  webhook: 'webhook: { secret: NAME }',
  recipients: 'recipients: [admin@example.org]',
  program: 'program: /etc/nyx/alert.sh',
};

export function checkAlerts(context: CheckContext): void {
  for (const [id, alert] of readEntriesOf(context.document.alerts)) {
    if (alert.to !== undefined) checkKeys(context, id, alert.to);
    checkAddresses(context, id, alert);
    checkEvents(context, id, alert);
  }
}

export function checkClients({ document, places, problems }: CheckContext): void {
  const services = Object.keys(document.resources ?? {});
  for (const [service] of readEntriesOf(document.clients)) {
    if (services.includes(service)) continue;
    const near = nearestWord(service, services);
    problems.report(places.key(['clients', service]), {
      code: 'NYX_CONFIG_UNKNOWN_REFERENCE',
      message: `${quoted(service)} is no resource directly under \`resources\``,
      allowed: services.length === 0 ? 'the id of a resource; there is none' : listedNames(services),
      remedy: near === null ? 'Name the group or clone that clients use as a whole.' : `Did you mean ${quoted(near)}?`,
    });
  }
}

function checkKeys({ places, problems }: CheckContext, id: string, to: Kind): void {
  const path = ['alerts', id];
  const known = ADDRESSED_BY[to];
  const [needed] = known;
  if (!places.has([...path, needed])) {
    problems.report(places.value([...path, 'to']), {
      code: 'NYX_CONFIG_MISSING_KEY',
      message: `${pathName(path)} lacks the key ${quoted(needed)}, which ${quoted(to)} needs`,
      remedy: `Add ${quoted(EXAMPLES[needed] ?? needed)}.`,
    });
  }
  for (const key of ADDRESS_KEYS.filter((each) => !known.includes(each) && places.has([...path, each]))) {
    problems.report(places.key([...path, key]), {
      code: 'NYX_CONFIG_UNKNOWN_KEY',
      message: `${pathName([...path, key])} means nothing to ${quoted(to)}`,
      allowed: known.join(', '),
      remedy: 'Remove the key, or correct `to`.',
    });
  }
}

function checkAddresses({ places, problems }: CheckContext, id: string, { to, webhook, recipients }: Alert): void {
  const path = ['alerts', id, 'webhook'];
  if (typeof webhook === 'string' && !/^https?:\/\/[^\s/]+/.test(webhook)) {
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: `${pathName(path)} cannot be ${quoted(webhook)}`,
      allowed: 'an address that begins with https:// or http://, or { secret: NAME }',
      remedy: 'Copy the address of the webhook, best into a secret: who knows it can write there.',
    });
  }
  for (const [index, recipient] of to === 'mail' ? (recipients ?? []).entries() : []) {
    // A name without a domain, such as `root`, is a local mailbox.
    if (recipient === undefined || /^[^\s@<>,;-][^\s@<>,;]*(@[^\s@<>,;]+)?$/.test(recipient)) continue;
    const place = ['alerts', id, 'recipients', index];
    problems.report(places.value(place), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: `${pathName(place)} cannot be ${quoted(recipient)}`,
      allowed: 'an address of mail by itself, such as `admin@example.org`, or a mailbox of the host, such as `root`',
      remedy: 'Write the address without a name, and each in an entry of its own.',
    });
  }
}

/** Alert agents receive only low-level node and resource events, not the summary events meant for operators. */
function checkEvents({ places, problems }: CheckContext, id: string, { to, events = [] }: Alert): void {
  const index = events.findIndex((event) => event !== undefined && FOR_PEOPLE.includes(event));
  if (to !== 'ocf' || index < 0) return;
  problems.report(places.value(['alerts', id, 'events', index]), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: `an alert agent is told of operations, and cannot be told of ${quoted(events[index] ?? '')}`,
    allowed: 'fencing, failure, node, operation',
    remedy: 'Write `operation`: it is told of each start and stop.',
  });
}

const FOR_PEOPLE: readonly string[] = ['service', 'redundancy', 'failover'];
