/** The events of transitions. The DC sends the parameters of the first two in its `dispatch` message. */

import { type Static, Type } from 'typebox';
import { Count, Nullable, Text } from '../schema-parts.ts';
import { event, type Names } from './template.ts';

/** One change of a plan. `action` is a scheduler verb in lower case, or `unfence`. A fenced node is in `to`. */
const PlanStep = Type.Object({ action: Text, resource: Nullable(Text), from: Nullable(Text), to: Nullable(Text) });

/** The changes of a plan, and the resources whose changes depend on a probe. */
export const PlanAnnouncement = Type.Object({ steps: Type.Array(PlanStep), probes: Type.Array(Text) });
export type PlanAnnouncement = Static<typeof PlanAnnouncement>;

/** `value` is `null` for a deleted attribute. */
const ChangedAttribute = Type.Object({ scope: Text, owner: Text, name: Text, value: Nullable(Text) });

/** The latest changes of attributes that led to a plan, and the number of earlier ones. */
export const ChangedAttributes = Type.Object({ changes: Type.Array(ChangedAttribute), omitted: Count });
export type ChangedAttributes = Static<typeof ChangedAttributes>;

function describeStep({ action, resource, from, to }: Static<typeof PlanStep>): string {
  switch (action) {
    case 'stop':
      return `stop ${resource} on ${from}`;
    case 'move':
    case 'migrate':
      return `move ${resource} from ${from} to ${to}`;
    case 'fence':
    case 'unfence':
      return `${action} ${to}`;
    default:
      return `${action} ${resource ?? ''} on ${to ?? from}`;
  }
}

function describeAttribute({ scope, owner, name, value }: Static<typeof ChangedAttribute>): string {
  const now = value === null ? 'unset' : value || 'empty';
  const resource = /^master-(.+)$/.exec(name)?.[1];
  if (resource !== undefined) return `the promotion score of ${resource} on ${owner} is now ${now}`;
  return `attribute ${name} of ${scope === 'ticket' ? `ticket ${owner}` : owner} is now ${now}`;
}

export const PLAN_EVENTS = {
  'transition-started': event<PlanAnnouncement>('transition-started', ({ steps, probes }) =>
    [...steps.map(describeStep), ...(probes.length === 0 ? [] : [`probe ${probes.join(' and ')}`])].join(', '),
  ),
  'attributes-changed': event<ChangedAttributes>('attribute', ({ changes, omitted }) => {
    const latest = changes.map(describeAttribute).join(', ');
    return omitted === 0 ? latest : `${latest}, and ${omitted} more attributes have changed`;
  }),
  'cluster-settled': event<{ blocked: Names }>('settled', ({ blocked }) =>
    blocked.length === 0 ? 'the cluster has settled' : `the cluster has settled; blocked: ${blocked.join(', ')}`,
  ),
};
