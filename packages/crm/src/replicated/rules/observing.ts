/** The commands that are refused while Nyx only observes the resources of Pacemaker (decision 0109). */
import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';

/** These would act on a resource or a host, now or as soon as the handover is done. */
const ACTING: readonly ClusterCommand['type'][] = [
  'start',
  'stop',
  'restart',
  'move',
  'fence',
  'power-on',
  'test-failover',
  'measure-fencing',
  'use-local-data',
];

export const observerRefusal = (
  configuration: ClusterConfiguration | null,
  { type }: ClusterCommand,
): Refusal | null => (configuration?.observing && ACTING.includes(type) ? refusalFor('only-observing', {}) : null);

/** Refuses an edit that would put two cluster managers in control, or none. */
export const observingEditRefusal = (before: ClusterConfiguration, after: ClusterConfiguration): Refusal | null =>
  Boolean(before.observing) === Boolean(after.observing) ? null : refusalFor('observing-edited', {});
