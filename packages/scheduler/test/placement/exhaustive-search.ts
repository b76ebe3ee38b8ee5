/** Judges a placement of a small cluster by trying all others. It shares no code with the scheduler. */
import { isRole, type Layout, type Link, type SmallCluster, type Thing } from './small-clusters.ts';

const nodesOf = (layout: Layout, name: string): readonly number[] => layout.get(name) ?? [];

/** Returns the rules that the layout breaks. */
export function breaches({ nodes, resources, links, countsCapacity }: SmallCluster, layout: Layout): readonly string[] {
  const things = resources.flat();
  const found: string[] = [];
  for (const { name, copies, follows, scores } of things) {
    const own = nodesOf(layout, name);
    if (own.length > copies || new Set(own).size < own.length) found.push(`${name} has too many copies`);
    if (own.some((node) => scores[node] === null || nodes[node]?.isStandby)) found.push(`${name} is on a banned node`);
    if (follows !== null && own.some((node) => !nodesOf(layout, follows).includes(node))) {
      found.push(`${name} lacks ${follows}`);
    }
  }
  for (const { dependent, primary, kind, isByRack } of links) {
    const place = (node: number) => (isByRack ? nodes[node]?.rack : node);
    const isBeside = (node: number): boolean => nodesOf(layout, primary).map(place).includes(place(node));
    if (nodesOf(layout, dependent).some((node) => isBeside(node) !== (kind === 'with'))) {
      found.push(`${dependent} is not ${kind} ${primary}`);
    }
  }
  for (const [node, { cpu }] of countsCapacity ? nodes.entries() : []) {
    const used = things.reduce((sum, each) => sum + (nodesOf(layout, each.name).includes(node) ? each.cpu : 0), 0);
    if (used > cpu) found.push(`n${node + 1} is overloaded`);
  }
  return found;
}

/** Returns every legal layout that differs from `layout` only in the things `free`. */
function alternatives(cluster: SmallCluster, layout: Layout, free: readonly Thing[]): readonly Layout[] {
  const subsets = cluster.nodes.reduce<number[][]>(
    (sets, _, node) => sets.flatMap((set) => [set, [...set, node]]),
    [[]],
  );
  return free
    .reduce<Layout[]>(
      (layouts, { name, copies }) =>
        layouts.flatMap((each) =>
          subsets.filter((set) => set.length <= copies).map((set) => new Map(each).set(name, set)),
        ),
      [layout],
    )
    .filter((each) => breaches(cluster, each).length === 0);
}

/** Returns the sets of things with one copy each that must share a node. */
function servicesOf({ resources, links }: SmallCluster): readonly (readonly Thing[])[] {
  const single = resources.flat().filter(({ copies }) => copies === 1);
  const pairs: readonly Pick<Link, 'dependent' | 'primary'>[] = [
    ...links.filter(({ kind, isByRack }) => kind === 'with' && !isByRack),
    ...single.flatMap(({ name, follows }) => (follows === null ? [] : { dependent: name, primary: follows })),
  ];
  return pairs.reduce<readonly (readonly Thing[])[]>(
    (services, { dependent, primary }) => {
      const joined = services.filter((service) => service.some(({ name }) => name === dependent || name === primary));
      return joined.length < 2 ? services : [...services.filter((each) => !joined.includes(each)), joined.flat()];
    },
    single.map((thing) => [thing]),
  );
}

/** A running prerequisite does not move to the node on which the agent of its dependent has set a promotion score. */
const followsScore = ({ links, now }: SmallCluster, service: readonly Thing[]): boolean =>
  links.some(({ dependent, primary }) =>
    service.some(
      (thing) =>
        thing.name === dependent && isRole(thing) && nodesOf(now, primary).some((node) => thing.scores[node] === null),
    ),
  );

const gain = (things: readonly Thing[], from: Layout, to: Layout): readonly number[] =>
  things.map(({ name }) => nodesOf(to, name).length - nodesOf(from, name).length);

const runsMore = (gains: readonly number[]): boolean =>
  gains.every((each) => each >= 0) && gains.some((each) => each > 0);

const scoreOf = ({ now, stickiness }: SmallCluster, service: readonly Thing[], layout: Layout): number =>
  service
    .flatMap(({ name, scores }) =>
      nodesOf(layout, name).map((node) => (scores[node] ?? 0) + (nodesOf(now, name).includes(node) ? stickiness : 0)),
    )
    .reduce((sum, score) => sum + score, 0);

/** True if only the sum of the service's own scores can decide between nodes on which all of it runs. */
function isPlain({ links }: SmallCluster, service: readonly Thing[], layout: Layout): boolean {
  const has = (name: string): boolean => service.some((thing) => thing.name === name);
  return (
    service.every((thing) => !isRole(thing) && nodesOf(layout, thing.name).length === 1) &&
    links.every(({ dependent, primary }) => !has(primary) || has(dependent))
  );
}

/** Parts of such a service exclude each other, so running more of it is not always better. */
const contradictsItself = ({ links }: SmallCluster, service: readonly Thing[]): boolean =>
  links.some(
    ({ kind, dependent, primary }) =>
      kind === 'apart' && [dependent, primary].every((end) => service.some(({ name }) => name === end)),
  );

const text = (layout: Layout): string => [...layout].map(([name, nodes]) => `${name}: ${nodes.join()}`).join('; ');

/** Returns what is wrong with `layout` as the placement of the cluster. */
export function objections(cluster: SmallCluster, layout: Layout): readonly string[] {
  const illegal = breaches(cluster, layout);
  if (illegal.length > 0) return illegal;
  const things = cluster.resources.flat();
  const keepsAll = (other: Layout): boolean =>
    things.every(({ name }) => nodesOf(layout, name).every((node) => nodesOf(other, name).includes(node)));
  const incomplete = things.filter(({ name, copies }) => nodesOf(layout, name).length < copies);
  const found = alternatives(cluster, layout, incomplete)
    .filter((other) => keepsAll(other) && runsMore(gain(things, layout, other)))
    .map((other) => `more could start without any move: ${text(other)}`);
  for (const service of servicesOf(cluster).filter(
    (each) => !contradictsItself(cluster, each) && !followsScore(cluster, each),
  )) {
    const isScored =
      isPlain(cluster, service, layout) &&
      !things.some((each) => isRole(each) && service.some(({ name }) => name === each.follows));
    for (const other of alternatives(cluster, layout, service)) {
      const gains = gain(service, layout, other);
      if (runsMore(gains)) found.push(`more of a service could run: ${text(other)}`);
      const isBetter =
        gains.every((each) => each === 0) && scoreOf(cluster, service, other) > scoreOf(cluster, service, layout);
      if (isScored && isBetter) found.push(`a service has a better node: ${text(other)}`);
    }
  }
  return found.slice(0, 1);
}
