/**
 * Generates sites: two or three services with volumes, clones, preferences, priorities and separations.
 *
 * Unlike a shape, a site is regular enough for a checker to say where each service can run, and why it may move.
 */
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { Shape, ShapeResource } from './shapes.ts';

const MUST = 1_000_000;

export interface SiteService {
  /** The ID of its primitive or group, which separations name. */
  readonly id: string;
  /** The first one is a floating address. */
  readonly members: readonly string[];
  /** A primitive that is colocated with the members and starts after them. */
  readonly front: string | null;
  /** The promotable clones that must be promoted on its node. */
  readonly volumes: readonly string[];
  /** A clone that must run on its node. If the service has a front, only the front needs it. */
  readonly clone: string | null;
  readonly priority: number;
  readonly stickiness: number;
  /** `subject` is the service or the promoted role of a volume, as a constraint names it. */
  readonly preference: { readonly subject: string; readonly node: string; readonly score: number } | null;
  /** The service to which this one yields. */
  readonly separateFrom: SiteService | null;
  /** The service beside whose first volume's unpromoted instance this one runs, as a backup does. */
  readonly onReplicaOf: SiteService | null;
}

export type Site = readonly SiteService[];

/** The primitives that clients use, in start order. */
export const partsOf = ({ members, front }: SiteService): readonly string[] => [...members, ...(front ? [front] : [])];

/** The clones of which the first `count` parts need an instance on their node. */
export const clonesOf = (service: SiteService, count = partsOf(service).length): readonly string[] => [
  ...service.volumes,
  ...(service.onReplicaOf?.volumes.slice(0, 1) ?? []),
  ...(service.clone && (!service.front || count > service.members.length) ? [service.clone] : []),
];

/** True if the service has a `prefer` with `must` for the node. It does not leave that node to make room. */
export const isPinnedTo = ({ preference }: SiteService, node: string): boolean =>
  preference?.node === node && preference.score === MUST;

function drawService(letter: string, earlier: Site, nodes: readonly string[], random: SeededRandom): SiteService {
  const id = `app-${letter}`;
  const others = earlier.filter(({ onReplicaOf }) => onReplicaOf === null);
  const other = others.length > 0 ? random.pick(others) : null;
  const onReplicaOf = other?.volumes.length && random.chance(0.3) ? other : null;
  const volumes = onReplicaOf ? [] : random.pick([[], [''], [''], [''], ['1', '2']]).map((n) => `data-${letter}${n}`);
  const clone = random.chance(0.45) ? `cache-${letter}` : null;
  const subject = volumes[0] && random.chance(0.4) ? `promoted ${volumes[0]}` : id;
  return {
    id,
    members: random.chance(0.3) ? [`${id}1`, `${id}2`] : [id],
    front: clone && random.chance(0.5) ? `proxy-${letter}` : null,
    volumes,
    clone,
    priority: random.pick([0, 0, 10, 100]),
    stickiness: random.pick([0, 100, 100, 100_000]),
    preference: random.chance(0.6) ? { subject, node: random.pick(nodes), score: random.pick([50, 5000, MUST]) } : null,
    separateFrom: !onReplicaOf && random.chance(0.65) ? other : null,
    onReplicaOf,
  };
}

export function drawSite(nodes: readonly string[], random: SeededRandom): Site {
  const site: SiteService[] = [];
  for (const letter of random.pick(['ab', 'ab', 'abc'])) site.push(drawService(letter, site, nodes, random));
  return site;
}

function resourcesOf({ id, members, front, volumes, clone, priority, stickiness }: SiteService): ShapeResource[] {
  const single = (name: string): ShapeResource => ({ id: name, members: [name], clone: null, isMigrating: false });
  const meta = `priority: ${priority}, stickiness: ${stickiness}`;
  return [
    ...volumes.map(
      (each) => ({ ...single(each), clone: { key: 'promotable', options: [] }, meta: 'retry: true' }) as const,
    ),
    ...(clone ? [{ ...single(clone), clone: { key: 'clone', options: [] } } as const] : []),
    { ...single(id), members, meta },
    ...(front ? [{ ...single(front), meta }] : []),
  ];
}

function constraintsOf({ id, front, volumes, clone, preference, separateFrom, onReplicaOf }: SiteService): string[] {
  const score = preference?.score === MUST ? 'must' : preference?.score;
  return [
    ...volumes.flatMap((each) => [`colocate: ${id}, with: promoted ${each}`, `order: [promote ${each}, ${id}]`]),
    ...(front ? [`colocate: ${front}, with: ${id}`, `order: [${id}, ${front}]`] : []),
    ...(clone ? [`colocate: ${front ?? id}, with: ${clone}`, `order: [${clone}, ${front ?? id}]`] : []),
    ...(preference ? [`locate: ${preference.subject}, prefer: ${preference.node}, score: ${score}`] : []),
    ...(separateFrom ? [`separate: ${id}, from: ${separateFrom.id}`] : []),
    ...(onReplicaOf ? [`colocate: ${id}, with: unpromoted ${onReplicaOf.volumes[0]}`] : []),
  ].map((each) => `{ ${each} }`);
}

/** Returns the resources and constraints of the site. The site's own checker says which of them must run. */
export function shapeOf(site: Site): Shape {
  const resources = site.flatMap(resourcesOf);
  const addresses = Object.fromEntries(site.map(({ members }, index) => [members[0], `10.1.0.${201 + index}`]));
  return { resources, addresses, constraints: site.flatMap(constraintsOf), mayStayDown: resources.map(({ id }) => id) };
}
