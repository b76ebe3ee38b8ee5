/**
 * Applies attribute writes from agents. A write of an unchanged value changes neither the state nor its revision,
 * because most agents write the same value on every monitor.
 */
import type { MessageOf } from '../../messages/messages.ts';
import { type AgentAttribute, type AttributeTable, withChange, withoutDelay } from '../../state/agent-attributes.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import { EARLIER_ATTRIBUTES_LEVEL, noteEarlierAttributes } from '../../state/earlier-attributes.ts';
import type { ApplyContext } from '../context.ts';
import { featureLevelRefusal } from '../feature-level.ts';

export function applyAttributes(context: ApplyContext, { writeId, changes }: MessageOf<'attributes'>): void {
  const { state } = context;
  const scopes = new Set<AgentAttribute['scope']>();
  const before = state.agentAttributes;
  for (const change of changes) {
    const next = withChange(state.agentAttributes, change);
    if (next !== state.agentAttributes) scopes.add(change.scope);
    state.agentAttributes = next;
  }
  if (scopes.size > 0) {
    noteChanges(state, before);
    state.revision += 1;
    const all = [...scopes];
    if (all.every((scope) => scope === 'private')) state.minorRevisions.private += 1;
    else if (all.every((scope) => scope === 'private' || scope === 'transient')) state.minorRevisions.transient += 1;
  }
  context.consequences.push({ type: 'attributes-written', writeId, node: context.sender, changes });
}

/** Applies the DC's report that the dampening delay of an attribute has elapsed. */
export function applyDampened(context: ApplyContext, { name }: MessageOf<'dampened'>): void {
  const { state } = context;
  const before = state.agentAttributes;
  state.agentAttributes = withoutDelay(before, name);
  noteChanges(state, before);
}

function noteChanges(state: ClusterState, before: AttributeTable): void {
  if (featureLevelRefusal(state, EARLIER_ATTRIBUTES_LEVEL) === null) noteEarlierAttributes(state, before);
}
