/**
 * Applies attribute writes from agents. A write of an unchanged value changes neither the state nor its revision,
 * because most agents write the same value on every monitor.
 */
import type { MessageOf } from '../../messages/messages.ts';
import { type AgentAttribute, withChange, withoutDelay } from '../../state/agent-attributes.ts';
import type { ApplyContext } from '../context.ts';

export function applyAttributes(context: ApplyContext, { writeId, changes }: MessageOf<'attributes'>): void {
  const { state } = context;
  const scopes = new Set<AgentAttribute['scope']>();
  for (const change of changes) {
    const next = withChange(state.agentAttributes, change);
    if (next !== state.agentAttributes) scopes.add(change.scope);
    state.agentAttributes = next;
  }
  if (scopes.size > 0) {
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
  state.agentAttributes = withoutDelay(state.agentAttributes, name);
}
