/**
 * Finds the temporary constraints of DRBD's handler `crm-fence-peer.sh`. It bans the promotion on every other node while
 * the peer's data is outdated, and `crm-unfence-peer.sh` lifts the ban after the resynchronization (DRBD User's Guide,
 * "Resource-level fencing using the CIB"). Without the ban, a failover loses writes. As a permanent constraint, it would
 * prevent every failover.
 */
import { marked } from '@nyx/foundation';
import type { Condition, LocationConstraint } from '@nyx/scheduler';
import { blocking, changed, type Judgement } from './findings.ts';

export interface DrbdBan {
  /** The constraint's ID in the CIB. */
  readonly id: string;
  /** The clone's name in Nyx. */
  readonly resource: string;
  /** The only node that may be promoted, by its name in Nyx, or `null` if the rule does not name exactly one. */
  readonly holder: string | null;
}

export const isDrbdBan = ({ id }: LocationConstraint): boolean => id.startsWith('drbd-fence-by-handler');

/** Returns the node that the ban exempts, by its name in the CIB. */
export const holderOf = ({ rules = [] }: LocationConstraint): string | null =>
  exemptedBy(rules.map(({ condition }) => condition));

function exemptedBy([only, ...more]: readonly Condition[]): string | null {
  if (!only || more.length > 0) return null;
  if (only.kind === 'and' || only.kind === 'or') return exemptedBy(only.parts);
  const isExemption = only.kind === 'attribute' && only.attribute === '#uname' && only.comparison === 'ne';
  return isExemption ? (only.value ?? null) : null;
}

/** `isCarried` means that the caller turns each ban with a holder into a promotion claim. */
export function judgeDrbdBan({ resource, holder }: DrbdBan, isCarried: boolean): Judgement {
  if (isCarried && holder !== null)
    return changed(
      `DRBD's temporary ban becomes a promotion claim of ${holder}, which ends when ${resource} has resynchronized`,
    );
  return blocking(
    marked`DRBD has temporarily banned the promotion of ${resource} on a node with outdated data. Repair the replication, and wait until DRBD removes the constraint. Delete it yourself only if \`drbdadm status\` shows that all disks are connected and UpToDate`,
  );
}
