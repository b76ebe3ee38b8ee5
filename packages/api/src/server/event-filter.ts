/** Validates the filters of events and incidents, so that a typing mistake does not look like a quiet history. */
import type { ClusterHistory, EventFilter } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { refuseUnknown } from './command-route.ts';

/** Throws if the time range is empty, or if a name is neither configured nor in any stored event. */
export function checkEventFilter(history: ClusterHistory, { node, resource, since, until }: EventFilter): void {
  if (node !== undefined) refuseUnknown('NYX_CLUSTER_UNKNOWN_NODE', node, history.names('node'));
  if (resource !== undefined) refuseUnknown('NYX_CLUSTER_UNKNOWN_RESOURCE', resource, history.names('resource'));
  if (since !== undefined && until !== undefined && Date.parse(since) > Date.parse(until))
    throw new NyxError('NYX_API_INVALID_REQUEST', t`The time range starts at ${since}, after its end at ${until}.`);
}
