/**
 * The pure functions that the core is built with: the digest, and how a document is read.
 */
import { createHash } from 'node:crypto';
import { type Schedule, schedule } from '@nyx/scheduler';
import { type ClusterConfiguration, RENAMED_KEYS, readConfiguration } from '../configuration/index.ts';
import type { DocumentReading, Environment } from '../controller/replica/context.ts';

export const sha256 = (text: string): string => createHash('sha256').update(text, 'utf8').digest('hex');

const NO_SETTINGS = JSON.stringify({ timeoutMs: null, onFail: null });
/** Keys that configurations have not always had, and their JSON where a document says nothing of them. */
const LATER_KEYS: ReadonlyMap<string, string> = new Map([
  ['migrateTo', NO_SETTINGS],
  ['migrateFrom', NO_SETTINGS],
]);

/** Digests are kept on disk and compared between versions, so a later key counts only where it is used. */
const unlessUnused = (key: string, value: unknown): unknown =>
  LATER_KEYS.has(key) && LATER_KEYS.get(key) === JSON.stringify(value) ? undefined : value;

/** Gives renamed fields their former names and keeps their order, so that a rename does not change any digest. */
const withDigestFields = (configuration: ClusterConfiguration): object =>
  RENAMED_KEYS.reduce((result, { section, field, digestField }) => {
    const entries = Object.entries(result[section]).map(([key, value]) => [key === field ? digestField : key, value]);
    return { ...result, [section]: Object.fromEntries(entries) };
  }, configuration);

/** Reads a document without looking at this host: every member must come to the same answer. */
export function readDocument(document: string, origin: string): DocumentReading {
  const result = readConfiguration(document, origin);
  if (result.ok) {
    const digest = sha256(JSON.stringify(withDigestFields(result.configuration), unlessUnused));
    const { configuration, featureLevel } = result;
    return { ok: true, configuration, document: result.document, digest, featureLevel };
  }
  const mistakes = result.errors.filter((error) => error.severity === 'error');
  const first = mistakes[0];
  return {
    ok: false,
    refusal: {
      code: first?.code ?? 'NYX_CONFIG_UNKNOWN_KEY',
      message: mistakes.map((error) => error.rendered).join('\n\n'),
      ...(first ? { remedy: first.remedy } : {}),
    },
  };
}

/** How many plans are remembered: that of the state, and those of changes that were asked for and are not in force yet. */
const PLANS_MAX = 4;

/**
 * The scheduler, remembering its latest plans. Much that happens changes nothing that is planned from, and status, command and controller
 * ask for the same plan. A plan holds until the moment that it names itself.
 */
function rememberingSchedule(plan: Environment['schedule']): Environment['schedule'] {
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

/** Reading and planning are repeated for each node and each change: the latest documents and plans are remembered. */
export function rememberingEnvironment(plan: Environment['schedule'] = schedule): Environment {
  const known = new Map<string, DocumentReading>();
  return {
    digest: sha256,
    schedule: rememberingSchedule(plan),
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
