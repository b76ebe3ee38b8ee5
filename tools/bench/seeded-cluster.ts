/** Draws `ocf:heartbeat:Dummy` resources in groups, with constraints, and writes the same cluster for Nyx and for Pacemaker. */
import { nodesConfiguration } from '../lab/cluster-files.ts';
import { pacemakerFiles, primitive } from '../lab/pacemaker.ts';
import { SeededNumbers } from '../lab/seeded-numbers.ts';
import { ACTIVE, DUMMY, dummiesOf, NODES, STANDBY } from './dummy-cluster.ts';

const MEMBERS_MAX = 8;

interface Group {
  readonly id: string;
  readonly members: readonly string[];
  /** The preferred node, or the group that this one runs with. */
  readonly place: { readonly node: string; readonly score: number } | { readonly with: string };
  /** The group that starts first. */
  readonly after: string | null;
}

/** Returns groups with `count` members in all. Constraints name only earlier groups, so every resource can run. */
export function drawGroups(count: number, seed: number): readonly Group[] {
  const numbers = new SeededNumbers(seed);
  const names = dummiesOf(count);
  const groups: Group[] = [];
  const sometimesEarlier = (): string | null =>
    groups.length > 0 && numbers.below(4) === 0 ? (groups[numbers.below(groups.length)]?.id ?? null) : null;
  while (names.length > 0) {
    const members = names.splice(0, numbers.between(2, MEMBERS_MAX));
    const partner = sometimesEarlier();
    const preference = { node: numbers.below(2) === 0 ? ACTIVE : STANDBY, score: 100 * numbers.between(1, 10) };
    const place = partner === null ? preference : { with: partner };
    groups.push({ id: `group-${groups.length + 1}`, members, place, after: partner ?? sometimesEarlier() });
  }
  return groups;
}

export const nyxConfigurationOf = (groups: readonly Group[]): string =>
  [
    `${nodesConfiguration(NODES)}resources:`,
    ...groups.flatMap(({ id, members }) => [
      `  ${id}:`,
      '    group:',
      ...members.map((name) => `      ${name}: ${DUMMY}`),
    ]),
    'constraints:',
    ...groups.flatMap(({ id, place, after }) => [
      'with' in place
        ? `  - { colocate: ${id}, with: ${place.with} }`
        : `  - { locate: ${id}, prefer: ${place.node}, score: ${place.score} }`,
      ...(after === null ? [] : [`  - { order: [${after}, ${id}] }`]),
    ]),
    'defaults: { stickiness: 100 }',
    '',
  ].join('\n');

export function pacemakerFilesOf(groups: readonly Group[]) {
  const resources = groups.map(
    ({ id, members }) =>
      `<group id="${id}">${members.map((name) => primitive(name, 'Dummy', '60s', {})).join('')}</group>`,
  );
  const constraints = groups.flatMap(({ id, place, after }) => [
    'with' in place
      ? `<rsc_colocation id="${id}-place" rsc="${id}" with-rsc="${place.with}" score="INFINITY"/>`
      : `<rsc_location id="${id}-place" rsc="${id}" node="${place.node}" score="${place.score}"/>`,
    ...(after === null ? [] : [`<rsc_order id="${id}-order" first="${after}" then="${id}"/>`]),
  ]);
  return pacemakerFiles({ nodes: NODES.nodes, fencing: true, xml: { resources, constraints } });
}
