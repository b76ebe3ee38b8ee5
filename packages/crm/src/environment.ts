/** The pure functions that the manager core depends on: hashing, parsing a configuration, and scheduling. */
import { createHash } from 'node:crypto';
import { readConfiguration, toDocument } from '@nyx/config';
import { forAnyReader, RecentResults } from '@nyx/foundation';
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
  const known = new RecentResults<Schedule>(PLANS_MAX);
  return (model) => {
    const { nowMs, ...rest } = model;
    const key = JSON.stringify(rest);
    const remembered = known.get(key);
    const isValid = remembered && (remembered.recheckAtMs === null || nowMs < remembered.recheckAtMs);
    return isValid
      ? remembered
      : known.keep(
          key,
          forAnyReader(() => plan(model)),
        );
  };
}

/** The configuration cache size: enough for the current one, the proposed ones and those of a removal. */
const READINGS_MAX = 8;

type ValidReading = Extract<DocumentReading, { ok: true }>;

/** The valid configurations that a thread has read recently. */
export class Readings {
  readonly #known = new RecentResults<ValidReading>(READINGS_MAX);

  /** Returns the reading only if that needs no parsing. */
  readonly known = (document: string): ValidReading | undefined => this.#known.get(document);

  /** Like {@link readDocument}. `origin` appears only in a refusal, so a valid reading serves every origin. */
  readonly readDocument = (document: string, origin: string): DocumentReading => {
    const reading = this.known(document) ?? forAnyReader(() => readDocument(document, origin));
    return reading.ok ? this.#known.keep(document, reading) : reading;
  };
}

/** Returns an environment that caches recently parsed configurations and plans, which are requested repeatedly. */
export function cachingEnvironment(plan: Environment['schedule'] = schedule, readings = new Readings()): Environment {
  return {
    nyxVersion: VERSION,
    featureLevel: FEATURE_LEVEL,
    digest: sha256,
    readSnapshot,
    readReporting: (text) => validReporting(JSON.parse(text)),
    schedule: cachingSchedule(plan),
    readDocument: readings.readDocument,
  };
}
