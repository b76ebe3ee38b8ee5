/**
 * Decides which `requires` values the cluster honors. `quorum` and `nothing` let a resource start before a lost node is
 * fenced, so they are the only exception to the rule that a resource never runs twice (decision 0057).
 */
import { memoized, t } from '@nyx/foundation';
import type {
  CloneConfiguration,
  ClusterConfiguration,
  ConfiguredParameters,
  PrimitiveConfiguration,
  ResourceMeta,
  WrittenMeta,
} from './cluster-configuration.ts';
import { type PlacedPrimitive, parentOf, placedPrimitives } from './effective-meta.ts';
import { primitiveOf } from './instances.ts';

/** The `requires` values that do not wait for fencing. */
export type WeakRequirement = 'nothing' | 'quorum';

/** A resource that has a weak requirement, although a second copy of it would corrupt data. */
export interface UnsafeRequirement {
  readonly placed: PlacedPrimitive;
  /** A complete sentence without the final period. */
  readonly problem: string;
}

/**
 * Returns the weakest `requires` value that is written for the primitive or inherited by it, at any time of day. Returns
 * `null` if the primitive always waits for fencing.
 */
export function writtenRequirement(
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
): WeakRequirement | null {
  const values: WrittenMeta['requires'][] = [];
  for (const meta of [placed.primitive.meta, parentOf(configuration, placed)?.meta, configuration.defaults]) {
    values.push(meta?.requires, ...(meta?.when ?? []).map(({ settings }) => settings.requires));
    if (meta?.requires) break;
  }
  return (['nothing', 'quorum'] as const).find((weak) => values.includes(weak)) ?? null;
}

export const NETWORK_FILE_SYSTEMS: readonly string[] = [
  'nfs',
  'nfs4',
  'cifs',
  'smb3',
  'smbfs',
  'glusterfs',
  'ceph',
  'cephfs',
  'lustre',
];
/** File systems whose server or lock manager coordinates the hosts that mount them. */
const SHARED_FILE_SYSTEMS = [...NETWORK_FILE_SYSTEMS, 'gfs2', 'ocfs2', 'cvfs'];

/** True unless the parameters prove that the mount is shared or read-only on every node. */
export function isWritableLocalFilesystem({ agent, parameters, parametersOn }: PrimitiveConfiguration): boolean {
  if (!/^ocf:[^:]+:Filesystem$/.test(agent)) return false;
  const holdsEverywhere = (name: string, holds: (value: string) => boolean): boolean =>
    [parameters[name], ...Object.values(parametersOn).flatMap((each: ConfiguredParameters) => each[name] ?? [])].every(
      (value) => typeof value === 'string' && holds(value),
    );
  const isReadOnly = (options: string): boolean =>
    options.split(',').findLast((option) => option === 'ro' || option === 'rw') === 'ro';
  return (
    !holdsEverywhere('fstype', (type) => SHARED_FILE_SYSTEMS.includes(type)) && !holdsEverywhere('options', isReadOnly)
  );
}

/**
 * Returns the resources that must wait for fencing although their `requires` says otherwise. A new configuration with
 * such a resource is rejected, but one that an earlier release committed can still be the current configuration.
 */
export function unsafeRequirements(configuration: ClusterConfiguration): readonly UnsafeRequirement[] {
  if (!configuration.fencing.enabled) return [];
  return placedPrimitives(configuration).flatMap((placed) => {
    const { primitive, clone } = placed;
    const requires = writtenRequirement(configuration, placed);
    if (requires === null) return [];
    if (clone?.promotion) {
      const problem = t`the promotable resource ${primitive.id} has \`requires: ${requires}\`, so it could be promoted while a lost node still has it promoted`;
      return [{ placed, problem }];
    }
    const problem = t`the writable local file system ${primitive.id} has \`requires: ${requires}\`, so it could be mounted while a lost node still writes to it`;
    return isWritableLocalFilesystem(primitive) ? [{ placed, problem }] : [];
  });
}

/**
 * Returns the configuration with each `requires` replaced by the value that the cluster honors. If fencing is enabled,
 * an unsafe resource gets the default value, and with `two-node` and no witness, `quorum` becomes `fencing`, because both sides of a
 * partition have quorum. Without a device that unfences, `unfencing` also becomes `fencing`: the scheduler would make
 * every resource wait for an unfencing that never happens.
 */
export const withHonoredRequirements = memoized(honor);

function honor(configuration: ClusterConfiguration): ClusterConfiguration {
  const { fencing, quorum, defaults, resources } = configuration;
  if (!fencing.enabled) return configuration;
  const unsafe = new Set(unsafeRequirements(configuration).map(({ placed }) => placed.primitive));
  const byDefault = fencing.devices.some(({ unfence }) => unfence) ? 'unfencing' : 'fencing';
  const ofMeta = <Meta extends WrittenMeta>(meta: Meta): Meta =>
    replaced(meta, (requires) => {
      if (requires === 'unfencing') return byDefault;
      return quorum.twoNode && !configuration.witness && requires === 'quorum' ? 'fencing' : requires;
    });
  const ofPrimitive = (primitive: PrimitiveConfiguration): PrimitiveConfiguration => ({
    ...primitive,
    meta: unsafe.has(primitive)
      ? replaced({ ...primitive.meta, requires: byDefault }, () => byDefault)
      : ofMeta(primitive.meta),
  });
  const ofSingle = (single: CloneConfiguration['copied']): CloneConfiguration['copied'] =>
    single.kind === 'primitive'
      ? ofPrimitive(single)
      : { ...single, meta: ofMeta(single.meta), members: single.members.map(ofPrimitive) };
  return {
    ...configuration,
    defaults: ofMeta(defaults),
    resources: resources.map((each) =>
      each.kind === 'clone' ? { ...each, meta: ofMeta(each.meta), copied: ofSingle(each.copied) } : ofSingle(each),
    ),
  };
}

type Requirement = NonNullable<ResourceMeta['requires']>;

/** Replaces each `requires` that is written in the meta attributes, including those under `when`. */
function replaced<Meta extends WrittenMeta>(meta: Meta, replace: (requires: Requirement) => Requirement): Meta {
  const inSettings = <Settings extends WrittenMeta>(settings: Settings): Settings =>
    settings.requires ? { ...settings, requires: replace(settings.requires) } : settings;
  const when = meta.when?.map((each) => ({ ...each, settings: inSettings(each.settings) }));
  return { ...inSettings(meta), ...(when ? { when } : {}) };
}

/**
 * Returns the weakest `requires` value that the cluster honors for a resource, or `null` if the resource always waits
 * for fencing or is not configured. `resource` is its name in the cluster state. If the value varies with time, the
 * scheduler decides which one applies now.
 */
export function weakRequirementOf(configuration: ClusterConfiguration, resource: string): WeakRequirement | null {
  const effective = withHonoredRequirements(configuration);
  const placed = primitiveOf(effective, resource);
  return placed ? writtenRequirement(effective, placed) : null;
}
