/**
 * Extracts the node-local settings, which each node reads from its own file at every start. Once the cluster exists,
 * all other settings come from the replicated configuration, so an error elsewhere in the file must not prevent
 * startup.
 */
import { isMap, isScalar } from 'yaml';
import { syntaxTreeOf } from './parse-yaml.ts';

/** The keys that a node reads from its local file at every start. */
const LOCAL_KEYS: ReadonlySet<string> = new Set([
  'cluster',
  'nodes',
  'key-file',
  'link-policy',
  'transport',
  'ring-port',
  'timing',
  'quorum',
  'watchdog',
]);
/**
 * A dummy `fencing` key, added so that the node-local part of a configuration passes validation. Its value is never
 * used, because fencing is not a node-local setting.
 */
const PLACEHOLDER = '\nfencing: unfenced\n';

/**
 * Returns `document` with everything except the node-local settings replaced by spaces, so that error positions stay
 * the same. Returns `null` if the text is not a valid YAML mapping.
 */
export function localPartOf(document: string): string | null {
  const parsed = syntaxTreeOf(document);
  const root = parsed.contents;
  if (parsed.errors.length > 0 || !isMap(root)) return null;
  // Such a watchdog follows the replicated configuration, like its witness.
  const isWitnessWatchdog = parsed.has('witness') && parsed.getIn(['watchdog', 'self-fencing']) === true;
  let text = document;
  for (const [index, { key }] of root.items.entries()) {
    if (!isScalar(key) || !key.range) return null;
    if (LOCAL_KEYS.has(String(key.value)) && !(key.value === 'watchdog' && isWitnessWatchdog)) continue;
    const next = root.items[index + 1]?.key;
    const end = isScalar(next) && next.range ? next.range[0] : document.length;
    const blank = document.slice(key.range[0], end).replaceAll(/[^\n]/g, ' ');
    text = text.slice(0, key.range[0]) + blank + text.slice(end);
  }
  return text.trimEnd() + PLACEHOLDER;
}

/** Whether a valid document has `ring-port`, and so does not rely on the default. */
export const setsRingPort = (document: string): boolean => (syntaxTreeOf(document).get('ring-port') ?? null) !== null;
