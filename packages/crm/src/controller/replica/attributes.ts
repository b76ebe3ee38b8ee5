/**
 * Applies what agents write into attributes. A change that changes nothing leaves the state as it is, revision and all: most agents write the
 * same at each monitor.
 */
import type { MessageOf } from '../messages.ts';
import { type AgentAttribute, withChange, withoutDelay } from '../state/agent-attributes.ts';
import type { ApplyContext } from './context.ts';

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
    if (all.every((scope) => scope === 'private')) state.lightRevisions.private += 1;
    else if (all.every((scope) => scope === 'private' || scope === 'transient')) state.lightRevisions.transient += 1;
  }
  const { sender: node, consequences } = context;
  // Another site may be given a ticket as soon as booth has its answer: that must be worth as much as the answer to a person.
  const isOfTicket = writeId !== null && changes.some(({ scope }) => scope === 'ticket');
  consequences.push({ type: 'attributes-written', writeId: isOfTicket ? null : writeId, node, changes });
  if (!isOfTicket) return;
  // Also what was so already may be on no disk yet.
  state.revision += 1;
  const commandId = context.standing === 'primary' ? `${node} ${state.revision} ${writeId}` : null;
  consequences.push({ type: 'ticket-written', writeId, node, commandId });
  if (commandId !== null) consequences.push({ type: 'write', commandId });
}

/** The DC's word that the delay of an attribute is over. */
export function applyDampened(context: ApplyContext, { name }: MessageOf<'dampened'>): void {
  const { state } = context;
  state.agentAttributes = withoutDelay(state.agentAttributes, name);
}
