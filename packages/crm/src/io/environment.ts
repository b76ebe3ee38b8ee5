/** The pure functions that the manager core depends on: hashing, parsing a configuration, and scheduling. */
import { createHash } from 'node:crypto';
import { type Schedule, schedule } from '@nyx/scheduler';
import { type ClusterConfiguration, RENAMED_KEYS, readConfiguration } from '../configuration/index.ts';
import type { DocumentReading, Environment } from '../controller/replica/context.ts';

export const sha256 = (text: string): string => createHash('sha256').update(text, 'utf8').digest('hex');

const NO_SETTINGS = JSON.stringify({ timeoutMs: null, onFail: null });
/** Fields that were added in later releases, each with the JSON of its default value. */
const LATER_KEYS: ReadonlyMap<string, string> = new Map([
  ['migrateTo', NO_SETTINGS],
  ['migrateFrom', NO_SETTINGS],
]);

/** Omits a newer field that has its default value, because digests are stored and compared across releases. */
const unlessUnused = (key: string, value: unknown): unknown =>
  LATER_KEYS.has(key) && LATER_KEYS.get(key) === JSON.stringify(value) ? undefined : value;

/** Gives renamed fields their former names and keeps their order, so that a rename does not change any digest. */
function withDigestFields(configuration: ClusterConfiguration): object {
  const result = { ...configuration };
  for (const { section, field, digestField } of RENAMED_KEYS) {
    const entries = Object.entries(result[section]).map(([key, value]) => [key === field ? digestField : key, value]);
    result[section] = Object.fromEntries(entries);
  }
  return result;
}

/** Parses a configuration without host-specific checks, so that every node gets the same result. */
export function readDocument(document: string, origin: string): DocumentReading {
  const result = readConfiguration(document, origin);
  if (result.ok) {
    const digest = sha256(JSON.stringify(withDigestFields(result.configuration), unlessUnused));
    const { configuration, featureLevel } = result;
    return { ok: true, configuration, document: result.document, digest, featureLevel };
  }
  const errors = result.errors.filter((error) => error.severity === 'error');
  const first = errors[0];
  return {
    ok: false,
    refusal: {
      code: first?.code ?? 'NYX_CONFIG_UNKNOWN_KEY',
      message: errors.map((error) => error.rendered).join('\n\n'),
      ...(first ? { remedy: first.remedy } : {}),
    },
  };
}

/** The plan cache size: enough for the current state and a few proposed changes. */
const PLANS_MAX = 4;

/**
 * Wraps the scheduler with a cache. Many events do not change the scheduler's input, and status, commands and the
 * controller all request the same plan. A cached plan is valid until its `recheckAtMs`.
 */
function cachingSchedule(plan: Environment['schedule']): Environment['schedule'] {
  const known = new Map<string, Schedule>();
  return (model) => {
    const { nowMs, ...rest } = model;
    const key = JSON.stringify(rest);
    const remembered = known.get(key);
    known.delete(key);
    const isValid = remembered && (remembered.recheckAtMs === null || nowMs < remembered.recheckAtMs);
    const current = isValid ? remembered : plan(model);
    known.set(key, current);
    const oldest = known.keys().next().value;
    if (known.size > PLANS_MAX && oldest !== undefined) known.delete(oldest);
    return current;
  };
}

/** Returns an environment that caches recently parsed configurations and plans, which are requested repeatedly. */
export function cachingEnvironment(plan: Environment['schedule'] = schedule): Environment {
  const known = new Map<string, DocumentReading>();
  return {
    digest: sha256,
    schedule: cachingSchedule(plan),
    readDocument(document, origin) {
      const key = `${origin}\n${document}`;
      const remembered = known.get(key);
      if (remembered) return remembered;
      const reading = readDocument(document, origin);
      known.set(key, reading);
      const oldest = known.keys().next().value;
      if (known.size > 8 && oldest !== undefined) known.delete(oldest);
      return reading;
    },
  };
}
