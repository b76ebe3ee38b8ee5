/**
 * The configuration with which Nyx observes Pacemaker, and its update from a later import.
 *
 * The key `observing` has a checksum of each section as it was imported. That tells a change in Pacemaker from an edit
 * in Nyx, such as an added fence device.
 */
import { hash } from 'node:crypto';
import { type ClusterConfiguration, PORTS, toDocument } from '@nyx/config';
import { type Document, parseDocument } from 'yaml';

/** pcsd occupies the usual port until the handover. */
export const API_PORT_BESIDE = 2225;
const OWN_SECTIONS = ['ring-port', 'listener', 'key-file', 'observing'];

type Checksums = NonNullable<ClusterConfiguration['observing']>;

const checksumsOf = (sections: object): Checksums =>
  Object.fromEntries(
    Object.entries(sections)
      .filter(([key]) => !OWN_SECTIONS.includes(key))
      // The letter keeps YAML from reading a number.
      .map(([key, value]) => [key, `c${hash('sha256', JSON.stringify(value)).slice(0, 11)}`]),
  );

const textOf = (document: Document): string => document.toString({ lineWidth: 0, flowCollectionPadding: true });

/** Pacemaker's maintenance mode is not imported, because the handover itself uses it. */
export function besidePacemaker(configuration: ClusterConfiguration): ClusterConfiguration {
  const beside = { ...configuration, ports: { ...configuration.ports, api: API_PORT_BESIDE }, maintenance: false };
  return { ...beside, observing: checksumsOf(toDocument(beside)) };
}

/** Returns the document under which Nyx manages the resources. Comments and key order are preserved. */
export function asManaging(document: string): string {
  const edited = parseDocument(document);
  edited.delete('observing');
  return textOf(edited);
}

/** Returns the document under which Nyx observes the cluster of `imported`, and leaves the usual port to pcsd. */
export function asObserving(document: string, imported: string): string {
  const edited = parseDocument(withApiPort(document, PORTS.api, API_PORT_BESIDE));
  edited.set('observing', parseDocument(imported).get('observing'));
  return textOf(edited);
}

/** Changes the API's port, unless the operator has chosen another one than `from`. */
export function withApiPort(document: string, from: number, to: number): string {
  const edited = parseDocument(document);
  if ((edited.getIn(['listener', 'port']) ?? PORTS.api) !== from) return document;
  edited.setIn(['listener', 'port'], to);
  return textOf(edited);
}

/** Returns the sections in which two documents differ. */
export const differingSections = (one: string, other: string): readonly string[] =>
  differingKeys(checksumsOf(parseDocument(one).toJS()), checksumsOf(parseDocument(other).toJS()));

const differingKeys = (one: Checksums, other: Checksums): readonly string[] =>
  Object.keys({ ...one, ...other }).filter((key) => one[key] !== other[key]);

/**
 * Takes from `imported` the sections that have changed in Pacemaker since `current` was imported. `conflicts` are those
 * among them whose edits in Nyx are lost by that.
 */
export function withNewImport(current: string, imported: string) {
  const [ours, theirs] = [parseDocument(current), parseDocument(imported)];
  const base: Checksums = ours.toJS().observing;
  const changed = differingKeys(base, theirs.toJS().observing);
  if (changed.length === 0) return { document: current, changed, conflicts: [] };
  const edited = differingKeys(base, checksumsOf(ours.toJS()));
  const conflicts = differingSections(current, imported).filter((key) => changed.includes(key) && edited.includes(key));
  for (const key of [...changed, 'observing']) {
    if (theirs.has(key)) ours.set(key, theirs.get(key, true));
    else ours.delete(key);
  }
  return { document: textOf(ours), changed, conflicts };
}
