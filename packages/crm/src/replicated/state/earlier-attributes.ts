/**
 * Records with each failed promotion what the attributes of the other nodes were before they last changed. That tells a new
 * fault from one that the promotion has already been tried for. See `scheduling/impaired-nodes.ts`.
 */

import { type AgentAttribute, type AttributeTable, findAttribute } from './agent-attributes.ts';
import type { ClusterState } from './cluster-state.ts';
import { findInstance, type Instance } from './instance.ts';

/** The feature level that introduced the record. */
export const EARLIER_ATTRIBUTES_LEVEL = 2;

const SCORE_PREFIX = 'master-';

export const isFailedPromotion = ({ count, latest }: Instance['failures'][number]): boolean =>
  count > 0 && latest.operation === 'promote';

export const hasEarlierAttributes = ({ instances }: ClusterState): boolean =>
  instances.some(({ failures }) => failures.some(({ earlierAttributes }) => earlierAttributes));

/** Records the values of `before` that plans no longer use. The next failure of a promotion begins a new record. */
export function noteEarlierAttributes(state: ClusterState, before: AttributeTable): void {
  const failed = state.instances.filter(({ failures }) => failures.some(isFailedPromotion));
  if (failed.length === 0) return;
  const plannedIn = (table: AttributeTable, entry: AgentAttribute) => findAttribute(table, entry)?.planned ?? null;
  const changes = [...before, ...state.agentAttributes.filter((entry) => !findAttribute(before, entry))]
    .filter(
      (entry) => plannedIn(before, entry) !== plannedIn(state.agentAttributes, entry) && mayShowFault(state, entry),
    )
    .map((entry) => ({ node: entry.owner, name: entry.name, value: plannedIn(before, entry) }));
  for (const instance of failed) {
    const news = changes.filter(({ node }) => node !== instance.node);
    if (news.length === 0) continue;
    instance.failures = instance.failures.map((failure) => {
      if (!isFailedPromotion(failure)) return failure;
      const kept = (failure.earlierAttributes ?? []).filter(
        (old) => !news.some(({ node, name }) => node === old.node && name === old.name),
      );
      return { ...failure, earlierAttributes: [...kept, ...news] };
    });
  }
}

/** Agents change a promotion score with the role. If that counted, each attempt would be the reason for the next. */
function mayShowFault(state: ClusterState, { scope, owner, name }: AgentAttribute): boolean {
  if (scope !== 'transient' && scope !== 'permanent') return false;
  if (!name.startsWith(SCORE_PREFIX)) return true;
  return findInstance(state, name.slice(SCORE_PREFIX.length), owner)?.state === 'promoted';
}
