/** Determines from the configuration alone which resources may be live-migrated. */
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { conditionalSettings, type PlacedPrimitive } from './effective-meta.ts';
import { isBan, locationsOf } from './node-exclusion.ts';

/**
 * True if the primitive moves by stop and start, whatever `live-migration` says. The history cannot tell which instance of
 * an anonymous clone has moved, and all kinds of clone follow one rule. Only a probe finds a resource that has arrived
 * unnoticed, so every node that may run the resource must allow probes.
 */
export const forbidsMigration = (configuration: ClusterConfiguration, placed: PlacedPrimitive): boolean =>
  placed.clone !== null ||
  locationsOf(configuration, placed).some((location) => location.discovery === 'never' && !isBan(location));

/** True if live migration is possible and enabled for the primitive, always or under some time condition. */
export const mayMigrate = (configuration: ClusterConfiguration, placed: PlacedPrimitive): boolean =>
  (placed.meta.liveMigration ||
    conditionalSettings(configuration, placed).some(({ settings }) => settings.liveMigration === true)) &&
  !forbidsMigration(configuration, placed);
