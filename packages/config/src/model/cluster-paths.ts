/** Finds the paths that exist on one node at a time, and those that must be equal on all nodes. */
import { memoized, t } from '@nyx/foundation';
import type { ClusterConfiguration, PrimitiveConfiguration } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';

/** Removes doubled and trailing slashes, and the components `.`. */
export const normalPath = (path: string): string => `/${componentsOf(path).join('/')}`;

const componentsOf = (path: string): string[] => path.split('/').filter((name) => name !== '' && name !== '.');

/** Whether `path` is `directory` or is below it. Both must be normal. */
export const isWithin = (path: string, directory: string): boolean =>
  directory === '/' || path === directory || path.startsWith(`${directory}/`);

/** Returns the path and its directories without the root, longest first. */
export const ancestorsOf = (path: string): string[] =>
  componentsOf(path).map((_, index, all) => `/${all.slice(0, all.length - index).join('/')}`);

export const isFilesystem = ({ agent }: PrimitiveConfiguration): boolean => /^ocf:[^:]+:Filesystem$/.test(agent);

/** Returns the texts that a parameter has on any node. */
const valuesOf = ({ parameters, parametersOn }: PrimitiveConfiguration, name: string): string[] =>
  [parameters, ...Object.values(parametersOn)].map((each) => each[name]).filter((value) => typeof value === 'string');

/** See "String escaping for inclusion in unit names" in systemd.unit(5). */
const mountPointOfUnit = (name: string): string =>
  `/${name.replaceAll('-', '/').replace(/\\x([0-9a-f]{2})/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)))}`;

function pathsOf(primitive: PrimitiveConfiguration): readonly string[] {
  if (isFilesystem(primitive)) return valuesOf(primitive, 'directory');
  if (primitive.agent === 'ocf:heartbeat:symlink') return valuesOf(primitive, 'link');
  const [, unit] = /^systemd:(.+)\.mount$/.exec(primitive.agent) ?? [];
  return unit === undefined ? [] : [mountPointOfUnit(unit)];
}

/** A mount point or a link that has its content only where a resource runs. */
export interface ClusterPath {
  readonly path: string;
  readonly placed: PlacedPrimitive;
}

export const clusterPaths = memoized((configuration: ClusterConfiguration): readonly ClusterPath[] =>
  placedPrimitives(configuration).flatMap((placed) =>
    pathsOf(placed.primitive)
      .filter((path) => path.startsWith('/') && normalPath(path) !== '/')
      .map((path) => ({ path: normalPath(path), placed })),
  ),
);

/** Returns the paths of all `files` settings in alphabetical order, without those that are below another one. */
export const sharedPaths = memoized((configuration: ClusterConfiguration): readonly string[] => {
  const owners = [...configuration.resources, ...placedPrimitives(configuration).map(({ primitive }) => primitive)];
  const all = new Set(owners.flatMap(({ files = [] }) => files.map(normalPath)));
  return [...all].filter((path) => !ancestorsOf(path).some((each) => each !== path && all.has(each))).sort();
});

const OWN_PATHS = ['/etc/nyx', '/var/lib/nyx', '/run/nyx'];
const KERNEL_PATHS = ['/dev', '/proc', '/sys'];

/** Returns why a normal path cannot be among the `files`, or `null`. `ownPaths` are further files of Nyx on this host. */
export function unshareablePath(configuration: ClusterConfiguration, path: string, ownPaths: readonly string[] = []) {
  const overlaps = (other: string): boolean => isWithin(path, other) || isWithin(other, path);
  const own = [...OWN_PATHS, configuration.keyFile, ...ownPaths].map(normalPath).find(overlaps);
  if (own !== undefined) return t`${path} overlaps with ${own}, which belongs to Nyx`;
  if (KERNEL_PATHS.some(overlaps)) return t`${path} belongs to the kernel`;
  const managed = clusterPaths(configuration).find((each) => overlaps(each.path));
  return managed ? t`${path} overlaps with ${managed.path}, which ${managed.placed.primitive.id} provides` : null;
}
