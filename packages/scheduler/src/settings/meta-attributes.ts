/** Converts between settings and meta attributes, which are their text form in a CIB and in an agent's environment. */

import { memoized } from '@nyx/foundation';
import type { MetaAttributes } from '../model/resource.ts';
import { INFINITY, parseScore } from '../model/score.ts';
import { type AllSettings, DEFAULT_SETTINGS, type Settings } from '../model/settings.ts';
import { parseIntervalMs } from '../rules/calendar.ts';

export type SettingName = keyof AllSettings;

interface Form<Value> {
  /** Returns `undefined` for an invalid text. */
  readonly read: (text: string) => Value | undefined;
  /** By default, the value as a string, and no attribute for `null`. */
  readonly write?: (value: Value) => string;
}

const FLAGS = new Map([
  ...['true', 'on', 'yes', 'y', '1'].map((word) => [word, true] as const),
  ...['false', 'off', 'no', 'n', '0'].map((word) => [word, false] as const),
]);

/** Returns the truth value that a CIB means by the text, or `undefined` if it is none. */
export const readFlag = (text = ''): boolean | undefined => FLAGS.get(text.trim().toLowerCase());

const flag = { read: readFlag };
const score = { read: (text: string) => parseScore(text) ?? undefined };
const count = {
  read: (text: string) => (/^\s*[+-]?\d/.test(text) ? Math.max(0, Number.parseInt(text, 10)) : undefined),
};

/** Reads the keys of `values`, in any case. */
const oneOf = <const Value>(values: Readonly<Record<string, Value>>) => ({
  read: (text: string) => Object.entries(values).find(([word]) => word === text.toLowerCase())?.[1],
});

const threshold: Form<number | null> = {
  read(text) {
    const value = parseScore(text);
    return value === null ? undefined : value > 0 && value < INFINITY ? value : null;
  },
  write: (value) => String(value ?? 'INFINITY'),
};

const timeout: Form<number | null> = {
  read(text) {
    const ms = parseIntervalMs(text);
    return ms === null ? undefined : ms > 0 ? ms : null;
  },
  write: (ms) => (ms === null ? '0' : `${ms}ms`),
};

const role = oneOf({
  started: 'Started',
  promoted: 'Started',
  master: 'Started',
  unpromoted: 'Unpromoted',
  slave: 'Unpromoted',
  stopped: 'Stopped',
});

const requirement = oneOf({ nothing: 'nothing', quorum: 'quorum', fencing: 'fencing', unfencing: 'unfencing' });

const recovery: Form<AllSettings['multipleActive']> = {
  ...oneOf({ stop_start: 'stop-start', stop_unexpected: 'stop-unexpected', stop_only: 'stop-only', block: 'block' }),
  write: (policy) => policy.replace('-', '_'),
};

const ATTRIBUTES: { readonly [Name in SettingName]: readonly [attribute: string, form: Form<AllSettings[Name]>] } = {
  priority: ['priority', score],
  stickiness: ['resource-stickiness', score],
  migrationThreshold: ['migration-threshold', threshold],
  failureTimeoutMs: ['failure-timeout', timeout],
  targetRole: ['target-role', role],
  isManaged: ['is-managed', flag],
  maintenance: ['maintenance', flag],
  critical: ['critical', flag],
  requires: ['requires', requirement],
  multipleActive: ['multiple-active', recovery],
  liveMigration: ['allow-migrate', flag],
  builtIn: ['built-in', flag],
  instances: ['clone-max', count],
  perNode: ['clone-node-max', count],
  minimum: ['clone-min', count],
  unique: ['globally-unique', flag],
  interleave: ['interleave', flag],
  ordered: ['ordered', flag],
  notify: ['notify', flag],
  promotable: ['promotable', flag],
  promoted: ['promoted-max', count],
  promotedPerNode: ['promoted-node-max', count],
  hasPromotionScores: ['promotion-scores', flag],
};
const NAMES = Object.keys(ATTRIBUTES) as readonly SettingName[];

/** Returns the name of the setting's meta attribute. */
export const attributeOf = (name: SettingName): string => ATTRIBUTES[name][0];

/** The setting of each meta attribute that has one. */
export const SETTING_NAMES: ReadonlyMap<string, SettingName> = new Map(NAMES.map((name) => [attributeOf(name), name]));

/** Returns the settings among the meta attributes. An invalid text sets the default value, and so hides an inherited one. */
export const settingsIn = (meta: MetaAttributes): Settings =>
  Object.fromEntries(
    Object.entries(meta).flatMap(([attribute, text]) => {
      const name = SETTING_NAMES.get(attribute);
      return name === undefined ? [] : [[name, ATTRIBUTES[name][1].read(text) ?? DEFAULT_SETTINGS[name]]];
    }),
  );

function textOf<Name extends SettingName>(name: Name, value: AllSettings[Name] | undefined): string | undefined {
  const [, { write }] = ATTRIBUTES[name];
  return value === undefined ? undefined : write ? write(value) : value?.toString();
}

/** Returns the settings as an agent sees them. */
export const metaAttributes = memoized((settings: Settings): MetaAttributes => {
  const meta: Record<string, string> = {};
  for (const name of NAMES) {
    const text = textOf(name, settings[name]);
    if (text !== undefined) meta[attributeOf(name)] = text;
  }
  return meta;
});
