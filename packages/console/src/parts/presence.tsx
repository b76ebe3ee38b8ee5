/** Shows the state of a resource on one node: its role, its fail count, and the state of its DRBD replica. */
import type { ReplicaStatus, ResourceStatus, StatusView } from '@nyx/contract';
import { type ResourcePresence, TONE_OF_RESOURCE } from '../model/placement.ts';
import { texts } from '../texts/index.ts';

/** The fail count that stands for INFINITY. A failed start sets it. */
const INFINITE_FAIL_COUNT = 1_000_000;

export function FailCountBadge({ count }: { readonly count: number }) {
  const words = texts().resource.failCount(count >= INFINITE_FAIL_COUNT ? '∞' : String(count));
  return count === 0 ? null : <span class="fail-count">{words}</span>;
}

/** Uses DRBD's own state names in every language, so that they match the output of `drbdadm`. */
function Replica({
  replica: { disk, connection, donePercent, frozen, outdated, verifying },
}: {
  readonly replica: ReplicaStatus;
}) {
  const t = texts().resource;
  const state = outdated && (disk === 'UpToDate' || disk === 'Consistent') ? 'Outdated' : disk;
  return (
    <span class="replica">
      {[state, connection, ...(frozen ? [t.suspended] : []), ...(verifying ? [t.verifying] : [])].join(' · ')}
      {donePercent === null ? null : (
        <span>
          <progress max={100} value={donePercent} aria-label={t.synchronized} /> {Math.floor(donePercent)} %
        </span>
      )}
    </span>
  );
}

function wordsOf({ agent }: ResourceStatus, { node, state, role }: ResourcePresence): string {
  const t = texts();
  const isLastSeen = state === 'unknown' && node !== null;
  if (role === 'Started') return isLastSeen ? t.resource.lastSeen : t.resourceStates[state];
  const roleName = t.resource[agent.endsWith(':drbd') ? 'drbdRoles' : 'roles'][role];
  if (isLastSeen) return t.resource.lastSeenAs(roleName);
  return state === 'started' ? roleName : `${roleName} · ${t.resourceStates[state]}`;
}

/** Returns the color and the words for a resource on a node, and a line about its replica if it has one. */
export function displayPresence(status: StatusView, resource: ResourceStatus, presence: ResourcePresence) {
  const replicas = status.replicas.filter((each) => each.resource === resource.id && each.node === presence.node);
  const isOutOfSync =
    presence.state === 'started' &&
    replicas.some(({ disk, connection }) => disk !== 'UpToDate' || connection !== 'Connected');
  return {
    tone: replicas.some(({ frozen }) => frozen) ? 'bad' : isOutOfSync ? 'warn' : TONE_OF_RESOURCE[presence.state],
    words: wordsOf(resource, presence),
    replica: replicas.map((replica) => <Replica key={replica.node} replica={replica} />),
  };
}
