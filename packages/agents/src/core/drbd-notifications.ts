/**
 * Decides which notifications of `ocf:linbit:drbd` would change nothing (decision 0126). It describes the script that
 * `known-scripts.ts` lists.
 *
 * The script adjusts the connection when it is notified of a start. It ignores every other pre-notification, and sets the
 * promotion score from the state of the disks in every other post-notification.
 */
import type { OperationRequest, ReplicaState } from '../contract.ts';

const DEFAULT_SCORES = '0 10 1000 10000';

/** Other parameters, such as `stop_outdates_secondary`, can give a notification more to do unless they are off. */
const PLAIN_PARAMETERS: ReadonlySet<string> = new Set([
  'drbd_resource',
  'drbdconf',
  'adjust_master_score',
  'ignore_missing_notifications',
  'wfc_timeout',
]);

const hasPlainParameters = ({ parameters }: OperationRequest): boolean =>
  Object.entries(parameters).every(
    ([name, value]) => PLAIN_PARAMETERS.has(name) || /^(?:false|no|0|off|)$/i.test(value),
  );

/** Whether the request is a notification that can be skipped. `procDrbd` is the current text of `/proc/drbd`. */
export function changesNothing(request: OperationRequest, procDrbd: string): boolean {
  const { notify, replica } = request;
  if (!notify?.event || notify.event.operation === 'start' || !replica?.canSkipNotifications) return false;
  if (!procDrbd.startsWith('version: 8.4.') || !hasPlainParameters(request)) return false;
  if (notify.event.type === 'pre') return true;
  const state = replica.currentState();
  return state !== null && isScoreSettled(request, state, procDrbd);
}

/**
 * Whether a post-notification would leave the promotion score as it is. A score that it would only lower also counts if
 * no other instance competes: a secondary without a peer gets a lower score, and the highest again once it is promoted.
 */
function isScoreSettled(
  { parameters }: OperationRequest,
  { score, isOnlyInstance }: ReplicaState,
  procDrbd: string,
): boolean {
  const [, withoutPeer, highest] =
    /^\d+ \d+ ([1-9]\d*) ([1-9]\d*)$/.exec(parameters.adjust_master_score || DEFAULT_SCORES) ?? [];
  const fitsScore = ([, role, disk, peerDisk]: readonly string[]): boolean => {
    if (disk !== 'UpToDate') return false;
    if (role === 'Primary' || peerDisk !== 'DUnknown') return score === highest;
    return score === withoutPeer || (isOnlyInstance && score === highest);
  };
  // The file does not say which devices belong to this resource, so the score must fit all of them.
  const devices = [...procDrbd.matchAll(/ ro:(\w+)\/\w+ ds:(\w+)\/(\w+)/g)];
  return devices.length > 0 && devices.every(fitsScore);
}
