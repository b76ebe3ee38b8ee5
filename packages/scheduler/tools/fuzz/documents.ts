/**
 * Loads real or published CIBs as inputs for random mutation. Each CIB is converted to syntax that older Pacemaker
 * versions also accept, so that both schedulers see the same cluster.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseXml } from '../../src/cib/parse-xml.ts';
import type { XmlElement } from '../../src/cib/xml-tree.ts';
import { caseClockMs } from '../conformance-cases.ts';
import { changeDocument } from './change-document.ts';
import { Draw } from './draw.ts';
import { copyOf, type Element, element, walk, write } from './element.ts';
import type { GeneratedCluster } from './generate.ts';

const CHANGES_MAX = 4;

export interface ClusterDocument {
  readonly name: string;
  readonly root: Element;
  readonly nowMs: number;
}

/** Returns the sorted paths of the CIBs in `directory`: all `.xml` files, and `cib.xml` in each subdirectory. */
export function findDocuments(directory: string): readonly string[] {
  const found = readdirSync(directory).flatMap((name) => {
    const inside = join(directory, name, 'cib.xml');
    if (existsSync(inside)) return [inside];
    return name.endsWith('.xml') ? [join(directory, name)] : [];
  });
  return found.sort();
}

export function readDocument(path: string): ClusterDocument {
  const folder = path.endsWith('/cib.xml') ? path.slice(0, -'/cib.xml'.length) : null;
  const nowMs = caseClockMs(folder);
  const root = ownedCopy(parseXml(readFileSync(path, 'utf8')));
  // The older Pacemaker version reads the current time from this attribute.
  root.attributes['execution-date'] = String(Math.floor(nowMs / 1000));
  useOlderSyntax(root);
  return { name: (folder ?? path.slice(0, -'.xml'.length)).split('/').at(-1) ?? path, root, nowMs };
}

export const ownedCopy = ({ name, attributes, children }: XmlElement): Element => ({
  name,
  attributes: { ...attributes },
  children: children.map(ownedCopy),
});

/** Maps current cluster option names to their older names. */
const OLDER_OPTIONS = new Map([
  ['fencing-enabled', 'stonith-enabled'],
  ['fencing-action', 'stonith-action'],
  ['fencing-timeout', 'stonith-timeout'],
  ['fencing-watchdog-timeout', 'stonith-watchdog-timeout'],
  ['stop-removed-resources', 'stop-orphan-resources'],
  ['cancel-removed-actions', 'stop-orphan-actions'],
]);
const SCHEMA = { minorMax: 9, name: 'pacemaker-3.9' };
const FEATURES = '3.16.1';

function useOlderSyntax(root: Element): void {
  const options = [...walk(root)].find(({ name }) => name === 'cluster_property_set');
  if (options) {
    for (const pair of options.children) {
      const older = OLDER_OPTIONS.get(pair.attributes.name ?? '');
      if (older !== undefined) pair.attributes.name = older;
    }
    // The default of concurrent-fencing depends on Pacemaker's build options, so set it explicitly.
    if (!options.children.some(({ attributes }) => attributes.name === 'concurrent-fencing')) {
      const attributes = { id: 'documents-concurrent-fencing', name: 'concurrent-fencing', value: false };
      options.children.push(element('nvpair', attributes));
    }
  }
  for (const { name, attributes } of walk(root)) {
    if (name !== 'node_state') continue;
    // Newer versions store a timestamp in these attributes; older versions store a boolean or a state name.
    if (/^\d+$/.test(attributes.in_ccm ?? '')) attributes.in_ccm = String(attributes.in_ccm !== '0');
    if (/^\d+$/.test(attributes.crmd ?? '')) attributes.crmd = attributes.crmd === '0' ? 'offline' : 'online';
  }
  const schema = /^pacemaker-(\d+)\.(\d+)$/.exec(root.attributes['validate-with'] ?? '');
  if (schema && (Number(schema[1]) > 3 || (schema[1] === '3' && Number(schema[2]) > SCHEMA.minorMax))) {
    root.attributes['validate-with'] = SCHEMA.name;
  }
  // The feature set determines whether Pacemaker reads fail counts per operation or per resource.
  root.attributes.crm_feature_set = FEATURES;
}

/** A randomly mutated CIB. The seed selects the input CIB, round-robin, and determines the mutations. */
export interface ChangedCluster extends GeneratedCluster {
  readonly original: ClusterDocument;
  readonly changes: readonly string[];
}

export function changedCluster(paths: readonly string[], seed: number): ChangedCluster {
  const original = readDocument(paths[seed % paths.length] as string);
  const draw = new Draw(seed);
  const root = copyOf(original.root);
  const changes = changeDocument(root, draw, draw.between(1, CHANGES_MAX));
  const { nowMs } = original;
  return { seed, root, cib: write(root), nowMs, features: [...draw.features].sort(), original, changes };
}
