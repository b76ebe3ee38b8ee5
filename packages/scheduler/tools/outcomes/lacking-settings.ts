/** Finds the settings of a CIB that Nyx lacks. Its plan ignores them, so it cannot be compared with another scheduler's. */

import { childOf } from '../../src/cib/xml-tree.ts';
import { parseXml, primitivesIn, readCib, readFlag, type XmlElement } from '../../src/index.ts';
import { primitiveOf } from './relations.ts';

const isOn = (value: string): boolean => readFlag(value) === true;
const isOff = (value: string): boolean => readFlag(value) === false;

/** Whether Nyx lacks a value of each cluster option, meta attribute or attribute of an element. */
const LACKING = new Map<string, (value: string) => boolean>([
  ['allow-unhealthy-nodes', isOn],
  ['collocated', isOff],
  ['container', () => true],
  ['enable-startup-probes', isOff],
  ['migration-threshold', (value) => value === '0'],
  ['no-quorum-policy', (value) => value === 'fence' || value === 'suicide'],
  ['node-pending-timeout', (value) => /[1-9]/.test(value)],
  ['on-fail', (value) => value === 'restart-container'],
  ['remove-after-stop', isOn],
  ['shutdown-lock', isOn],
  ['stop-all-resources', isOn],
]);

function lackingIn({ name, attributes, children }: XmlElement, parent = ''): readonly string[] {
  if (name === 'node' && attributes.type === 'ping') return ['a ping node'];
  if (name === 'node' && (attributes.score ?? '0') !== '0') return ['a node score'];
  if (name === 'group' && isOff(attributes.ordered ?? '')) return ['ordered=false'];
  const isSetting = name === 'nvpair' && (parent === 'meta_attributes' || parent === 'cluster_property_set');
  const pairs = Object.entries(isSetting ? { [attributes.name ?? '']: attributes.value } : attributes);
  // Older versions spell the names with underscores.
  const own = pairs.filter(([key, value = '']) => LACKING.get(key.replaceAll('_', '-'))?.(value));
  return [...own.map(([key, value]) => `${key}=${value}`), ...children.flatMap((child) => lackingIn(child, name))];
}

/** Returns the first such setting, or `null`. Throws like `readCib`. */
export function lackingSetting(cib: string): string | null {
  const { resources, resourceDefaults, writtenOptions, history } = readCib(cib, { nowMs: 0 });
  const ids = new Set(resources.flatMap(primitivesIn).map(({ id }) => id));
  const hasRemoved = history.some(({ resource }) => !ids.has(primitiveOf(resource)));
  const stopsRemoved = writtenOptions['stop-removed-resources'] ?? writtenOptions['stop-orphan-resources'] ?? '';
  if (hasRemoved && isOff(stopsRemoved)) return 'stop-removed-resources=false';
  const isUnordered = resources.some((top) => {
    const group = top.kind === 'clone' ? top.child : top;
    return group.kind === 'group' && { ...resourceDefaults, ...top.settings, ...group.settings }.ordered === false;
  });
  const configuration = childOf(parseXml(cib), 'configuration');
  return isUnordered ? 'ordered=false' : ((configuration && lackingIn(configuration)[0]) ?? null);
}
