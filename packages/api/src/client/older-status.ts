/**
 * Converts the status of a daemon that still uses the earlier field names. During a rolling upgrade, `nyxctl` and
 * `GET views` talk to such daemons.
 */
import type { NodeStatus, StatusView } from '@nyx/crm/contract';
import { withUnknownVerdict } from '@nyx/crm/verdict';

type OlderFailoverTest = { node: string; at: string; awayMs: number | null; isBack: boolean; failure?: string } | null;

type WithoutVerdict = Omit<StatusView, 'verdict' | 'services'>;

interface OlderStatus
  extends Record<'lastRehearsal', OlderFailoverTest>,
    Omit<WithoutVerdict, 'manager' | 'nodes' | 'overrides' | 'replicas' | 'lastFailoverTest'> {
  manager: { state: Exclude<StatusView['manager']['state'], 'dc'> | 'in-charge'; reason: string };
  nodes: (Omit<NodeStatus, 'pending'> & { awaiting: string | null })[];
  holds: StatusView['overrides'];
  copies: StatusView['replicas'];
}

function failoverTestOf(older: OlderFailoverTest): StatusView['lastFailoverTest'] {
  if (!older) return null;
  const { awayMs, isBack, ...rest } = older;
  return { ...rest, downtimeMs: awayMs, rejoined: isBack };
}

/** Returns the status with the current field names. A status that already has them is returned unchanged. */
export function withCurrentNames(status: StatusView | WithoutVerdict | OlderStatus): StatusView {
  if (!('holds' in status)) return 'verdict' in status ? status : withUnknownVerdict(status, 'older');
  const { manager, nodes, holds, copies, lastRehearsal, ...rest } = status;
  return withCurrentNames({
    ...rest,
    manager: { ...manager, state: manager.state === 'in-charge' ? 'dc' : manager.state },
    nodes: nodes.map(({ awaiting, ...node }) => ({ ...node, pending: awaiting })),
    overrides: holds,
    replicas: copies,
    lastFailoverTest: failoverTestOf(lastRehearsal),
  });
}

/** Release 0.1.0 does not report `changed`, and treats every accepted request as a change. */
export const withChanged = <Answer>(answer: unknown): Answer & { changed: boolean } => ({
  changed: true,
  ...(answer as Answer),
});
