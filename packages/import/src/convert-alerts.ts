/** Converts Pacemaker alert agents to Nyx alerts. A recipient with its own settings becomes a separate alert. */

import type { AlertConfiguration, AlertEvent, ConfiguredParameters } from '@nyx/config';
import { parseIntervalMs, type XmlElement } from '@nyx/scheduler';
import { flagOf, type ResourceConversion } from './convert-resources.ts';
import { blocking, changed } from './findings.ts';
import { usableNames } from './names.ts';

type AlertConversion = Pick<ResourceConversion, 'decisions' | 'parameter'>;

/** Pacemaker's user and default timeout for alert agents. */
const USER = 'hacluster';
const TIMEOUT_MS = 30_000;
const [TIMEOUT_MIN_MS, TIMEOUT_MAX_MS] = [100, 300_000];

/** Maps Pacemaker's `select_*` elements to kinds of events, in output order. */
const SELECTIONS: readonly (readonly [element: string, events: readonly AlertEvent[]])[] = [
  ['select_fencing', ['fencing-succeeded', 'fencing-failed']],
  ['select_nodes', ['node-joined', 'node-lost', 'node-left']],
  ['select_resources', ['operation-finished', 'operation-failed', 'failure']],
];

/** The settings of an alert or of one of its recipients. */
interface Settings {
  readonly parameters: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
}

/**
 * Converts all alerts. It takes the whole `configuration` element, because alerts can refer to sets elsewhere in it.
 */
export function convertAlerts(
  conversion: AlertConversion,
  configuration: XmlElement | undefined,
): readonly AlertConfiguration[] {
  const written = childrenOf(childrenOf(configuration, 'alerts')[0], 'alert');
  const ids = written.flatMap((alert) => [alert, ...childrenOf(alert, 'recipient')]).map(idOf);
  const { nameOf } = usableNames(ids, 'resource');
  const settingsOf = (element: XmlElement, inherited: Settings): Settings => ({
    parameters: { ...inherited.parameters, ...pairsIn(conversion, configuration, element, 'instance_attributes') },
    meta: { ...inherited.meta, ...pairsIn(conversion, configuration, element, 'meta_attributes') },
  });
  return written.flatMap((alert): readonly AlertConfiguration[] => {
    const events = eventsOf(alert);
    const shared = settingsOf(alert, { parameters: {}, meta: {} });
    if (!isEnabled(conversion, alert, shared)) return [];
    if (events.length === 0) {
      conversion.decisions.set(idOf(alert), blocking(NO_ATTRIBUTES));
      return [];
    }
    const converted = (id: string, { parameters, meta }: Settings, recipients: readonly string[]) => ({
      id: nameOf(id),
      receiver: {
        to: 'ocf' as const,
        program: alert.attributes.path ?? '',
        recipients,
        parameters: parametersOf(conversion, id, parameters),
        user: USER,
      },
      events,
      timeoutMs: Math.min(TIMEOUT_MAX_MS, Math.max(TIMEOUT_MIN_MS, parseIntervalMs(meta.timeout ?? '') || TIMEOUT_MS)),
    });
    const recipients = childrenOf(alert, 'recipient');
    if (recipients.length === 0) return [converted(idOf(alert), shared, [])];
    const each = recipients
      .map((recipient) => ({ recipient, settings: settingsOf(recipient, shared) }))
      .filter(({ recipient, settings }) => isEnabled(conversion, recipient, settings));
    const [alike, apart] = [true, false].map((isAlike) =>
      each.filter(({ settings }) => (JSON.stringify(settings) === JSON.stringify(shared)) === isAlike),
    ) as [typeof each, typeof each];
    const recipientOf = ({ recipient }: (typeof each)[number]): string => recipient.attributes.value ?? '';
    return [
      ...(alike.length === 0 ? [] : [converted(idOf(alert), shared, alike.map(recipientOf))]),
      ...apart.map((one) => converted(idOf(one.recipient), one.settings, [recipientOf(one)])),
    ];
  });
}

export const NO_ATTRIBUTES = 'Nyx does not send node attribute changes to alert agents';

const idOf = ({ attributes }: XmlElement): string => attributes.id ?? '';

const childrenOf = (element: XmlElement | undefined, name: string): readonly XmlElement[] =>
  element?.children.filter((child) => child.name === name) ?? [];

/** Without a `select` element, an agent receives all events except attribute changes. */
function eventsOf(alert: XmlElement): readonly AlertEvent[] {
  const [selection] = childrenOf(alert, 'select');
  return SELECTIONS.filter(([name]) => !selection || childrenOf(selection, name).length > 0).flatMap(
    ([, events]) => events,
  );
}

function isEnabled({ decisions }: AlertConversion, element: XmlElement, { meta }: Settings): boolean {
  if (flagOf(meta.enabled, true)) return true;
  decisions.set(idOf(element), changed('the alert or recipient is omitted because it is disabled'));
  return false;
}

const parametersOf = (
  { parameter }: AlertConversion,
  id: string,
  values: Settings['parameters'],
): ConfiguredParameters =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, parameter(id, name, value)]));

/** Returns the name-value pairs from an element's sets of this kind, including sets included through `id-ref`. */
function pairsIn(
  { decisions }: AlertConversion,
  root: XmlElement | undefined,
  element: XmlElement,
  kind: string,
): Readonly<Record<string, string>> {
  const sets = childrenOf(element, kind).map((set) => (root && withId(root, set.attributes['id-ref'])) ?? set);
  const pairs = sets.flatMap((set) => {
    if (childrenOf(set, 'rule').length === 0) return childrenOf(set, 'nvpair');
    decisions.set(idOf(set), blocking('Nyx does not support time-based rules in alert settings'));
    return [];
  });
  return Object.fromEntries(pairs.map(({ attributes: { name = '', value = '' } }) => [name, value]));
}

function withId(element: XmlElement, id: string | undefined): XmlElement | undefined {
  if (id === undefined || element.attributes.id === id) return id === undefined ? undefined : element;
  for (const child of element.children) {
    const found = withId(child, id);
    if (found) return found;
  }
  return undefined;
}
