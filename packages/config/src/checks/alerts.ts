/** Validates `alerts` (each alert has exactly the keys that its recipient type uses) and `clients`. */
import { t } from '@nyx/foundation';
import { quoted } from '../document/text-forms.ts';
import { EVENTS_FOR_PROGRAMS } from '../model/alert-events.ts';
import { LIMITS } from '../model/limits.ts';
import type { PartialDocument } from '../schema/document-schema.ts';
import { type CheckContext, pathName, readEntriesOf } from './check-context.ts';

type Alert = NonNullable<NonNullable<PartialDocument['alerts']>[string]>;
type Kind = NonNullable<Alert['to']>;
type AddressKey = 'webhook' | 'proxy' | 'recipients' | 'program' | 'parameters' | 'user';

/** The keys that each recipient type accepts. The first key is required. */
const ADDRESSED_BY: Readonly<Record<Kind, readonly [AddressKey, ...AddressKey[]]>> = {
  mattermost: ['webhook', 'proxy'],
  webhook: ['webhook', 'proxy'],
  mail: ['recipients'],
  ocf: ['program', 'recipients', 'parameters', 'user'],
};
const ADDRESS_KEYS: readonly AddressKey[] = ['webhook', 'proxy', 'recipients', 'program', 'parameters', 'user'];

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
  const probed = readEntriesOf(document.resources).filter(([, { clients }]) => clients !== undefined);
  for (const [index, [service, { clients: probe }]] of probed.entries()) {
    const path = ['resources', service, 'clients'];
    if (typeof probe === 'object' && probe.status !== undefined && /^tcp:/i.test(probe.url ?? ''))
      problems.report(places.key([...path, 'status']), {
        code: 'NYX_CONFIG_WRONG_VALUE',
        message: t`a TCP probe gets no HTTP status`,
        remedy: t`Remove \`status\`, or probe an HTTP URL.`,
      });
    if (index === LIMITS.clients)
      problems.report(places.key(path), {
        code: 'NYX_CONFIG_TOO_LARGE',
        message: t`${probed.length} resources have a client probe, but at most ${LIMITS.clients} are allowed`,
        remedy: t`Remove \`clients\` from the less important services.`,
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
      message: t`${pathName(path)} is missing the key ${quoted(needed)}, which an alert of type ${quoted(to)} requires`,
      remedy: t`Add ${quoted(EXAMPLES[needed] ?? needed)}.`,
    });
  }
  for (const key of ADDRESS_KEYS.filter((each) => !known.includes(each) && places.has([...path, each]))) {
    problems.report(places.key([...path, key]), {
      code: 'NYX_CONFIG_UNKNOWN_KEY',
      message: t`${pathName([...path, key])} does not apply to an alert of type ${quoted(to)}`,
      allowed: known.join(', '),
      remedy: t`Remove the key, or correct \`to\`.`,
    });
  }
}

function checkAddresses(
  { places, problems }: CheckContext,
  id: string,
  { to, webhook, proxy, recipients }: Alert,
): void {
  const path = ['alerts', id, 'webhook'];
  if (typeof webhook === 'string' && !/^https?:\/\/[^\s/]+/.test(webhook)) {
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: t`${pathName(path)} is not a URL`,
      allowed: t`a URL that begins with https:// or http://, or { secret: NAME }`,
      remedy: t`Enter the webhook's URL. Preferably store it in a secret, because anyone who knows the URL can post to it.`,
    });
  }
  if (typeof proxy === 'string' && !/^https?:\/\/[^\s/]+\/?$/.test(proxy)) {
    const place = ['alerts', id, 'proxy'];
    // Without a scheme, a password in the value is not recognized as one.
    problems.conceal(places.value(place));
    problems.report(places.value(place), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: t`${pathName(place)} is not the URL of a proxy`,
      allowed: t`a URL that begins with https:// or http://, or { secret: NAME }`,
      remedy: t`Write the proxy as \`http://HOST:PORT\`. If the URL has a password, store the URL in a secret.`,
    });
  }
  for (const [index, recipient] of to === 'mail' ? (recipients ?? []).entries() : []) {
    // A name without a domain, such as `root`, is a local mailbox.
    if (recipient === undefined || /^[^\s@<>,;-][^\s@<>,;]*(@[^\s@<>,;]+)?$/.test(recipient)) continue;
    const place = ['alerts', id, 'recipients', index];
    problems.report(places.value(place), {
      code: 'NYX_CONFIG_WRONG_VALUE',
      message: t`${pathName(place)} cannot be ${quoted(recipient)}`,
      allowed: t`a plain email address, such as \`admin@example.org\`, or a local mailbox, such as \`root\``,
      remedy: t`Write one address per entry, without a display name.`,
    });
  }
}

/**
 * Checks the kinds of events that an alert selects. Alert agents receive only low-level node and resource events, not
 * the summary events meant for operators.
 */
function checkEvents({ places, problems }: CheckContext, id: string, { to, events = [] }: Alert): void {
  const index = events.findIndex((event) => event !== undefined && !EVENTS_FOR_PROGRAMS.some((kind) => kind === event));
  if (to !== 'ocf' || index < 0) return;
  problems.report(places.value(['alerts', id, 'events', index]), {
    code: 'NYX_CONFIG_WRONG_VALUE',
    message: t`an alert agent cannot receive ${quoted(events[index] ?? '')} events`,
    allowed: EVENTS_FOR_PROGRAMS.join(', '),
    remedy: t`Use \`operation-finished\`, which reports every start and stop.`,
  });
}
