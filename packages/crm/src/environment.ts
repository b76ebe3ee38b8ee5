/** The pure functions that the manager core depends on: hashing, parsing a configuration, and scheduling. */
import { createHash } from 'node:crypto';
import { readConfiguration, toDocument } from '@nyx/config';
import { forAnyReader } from '@nyx/foundation';
import { VERSION } from '@nyx/foundation/version';
import { type Schedule, schedule } from '@nyx/scheduler';
import type { DocumentReading, Environment } from './replicated/apply/context.ts';
import { FEATURE_LEVEL } from './replicated/apply/feature-level.ts';
import { readSnapshot, validReporting } from './storage/state-reader.ts';

export const sha256 = (text: string): string => createHash('sha256').update(text, 'utf8').digest('hex');

/** Parses a configuration without host-specific checks, so that every node gets the same result. */
export function readDocument(document: string, origin: string): DocumentReading {
  const result = readConfiguration(document, origin);
  if (result.ok) {
    // The file form omits default values, so a release that adds a setting does not change the digest of a file without it.
    const digest = sha256(JSON.stringify(toDocument(result.configuration)));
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
    const current = isValid ? remembered : forAnyReader(() => plan(model));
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
    nyxVersion: VERSION,
    featureLevel: FEATURE_LEVEL,
    digest: sha256,
    readSnapshot,
    readReporting: (text) => validReporting(JSON.parse(text)),
    schedule: cachingSchedule(plan),
    readDocument(document, origin) {
      const key = `${origin}\n${document}`;
      const remembered = known.get(key);
      if (remembered) return remembered;
      const reading = forAnyReader(() => readDocument(document, origin));
      known.set(key, reading);
      const oldest = known.keys().next().value;
      if (known.size > 8 && oldest !== undefined) known.delete(oldest);
      return reading;
    },
  };
}
