/**
 * Recognizes an agent parameter that was meant as a Nyx setting. `nyxctl resource set` takes every unknown key as a
 * parameter, so a misspelled setting would have no effect except a restart of the resource.
 */
import { misspelledWord } from '@nyx/foundation';
import type { PartialDocument } from '../schema/document-schema.ts';
import { meta } from '../schema/meta-schema.ts';
import { type AgentUse, isPromotable } from './found-resources.ts';

type Names = Readonly<Record<string, string>>;

/** An agent may read parameters that it does not declare, so a name must be this close to count as a typo. */
const EDITS_MAX = 2;

const unchanged = (keys: readonly string[]): Names => Object.fromEntries(keys.map((key) => [key, key]));

/** The key that `nyxctl` takes for each name. `CLONE` stands for `clone` or `promotable`. */
const RESOURCE_SETTINGS: Names = {
  ...unchanged([...Object.keys(meta).filter((key) => key !== 'when'), 'operations', 'utilization', 'clients']),
  ...unchanged(['files', 'monitor-url']),
  'resource-stickiness': 'stickiness',
  'allow-migrate': 'live-migration',
  'on-fail': 'operations.monitor.on-fail',
  'clone-max': 'CLONE.instances',
  'clone-node-max': 'CLONE.per-node',
  'clone-min': 'CLONE.minimum',
  'globally-unique': 'CLONE.unique',
  interleave: 'CLONE.interleave',
  ordered: 'CLONE.ordered',
  notify: 'CLONE.notify',
  'promoted-max': 'promotable.promoted',
  'master-max': 'promotable.promoted',
  'promoted-node-max': 'promotable.promoted-per-node',
  'master-node-max': 'promotable.promoted-per-node',
};

const FENCE_SETTINGS: Names = {
  ...unchanged(['targets', 'plugs', 'timeout', 'delay', 'unfence']),
  'pcmk-host-list': 'targets',
  'pcmk-host-map': 'plugs',
  'pcmk-delay-base': 'delay',
  'pcmk-delay-max': 'delay',
  'pcmk-off-timeout': 'timeout',
  'pcmk-reboot-timeout': 'timeout',
  'pcmk-reboot-action': 'action',
};

const dashed = (name: string): string => name.replaceAll('_', '-');

/**
 * Returns the key of the setting that the undeclared parameter `name` resembles, by its Nyx or its Pacemaker name. Returns
 * `null` if there is none, or if one of the agent's `declared` parameters is at least as close.
 */
export function settingMeant(
  document: PartialDocument,
  { kind, path }: AgentUse,
  name: string,
  declared: readonly string[],
): string | null {
  const settings = kind === 'fence' ? FENCE_SETTINGS : RESOURCE_SETTINGS;
  const parameters = declared.map(dashed);
  // `operations.start.timeout` with a typo in its first word arrives as one name.
  const [word = '', ...rest] = name.split('.');
  const near = misspelledWord(dashed(word), [...parameters, ...Object.keys(settings)], EDITS_MAX);
  if (near === null || parameters.includes(near)) return null;
  const clone = isPromotable(document, String(path[1])) ? 'promotable' : 'clone';
  return [settings[near]?.replace('CLONE', clone), ...rest].join('.');
}
