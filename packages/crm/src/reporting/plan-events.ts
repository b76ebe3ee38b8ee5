/** The events of transitions. The DC sends the parameters of the first two in its `dispatch` message. */

import { listed, t } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Count, Nullable, Text } from '../schema-parts.ts';
import { describeOperation } from './resource-events.ts';
import { event, joinWithCommas, type Names, ofCluster, ofInstance, ofResource } from './template.ts';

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
      return t`stop ${resource} on ${from}`;
    case 'move':
    case 'migrate':
      return t`move ${resource} from ${from} to ${to}`;
    case 'fence':
      return t`fence ${to}`;
    case 'unfence':
      return t`unfence ${to}`;
    case 'start':
      return t`start ${resource} on ${to ?? from}`;
    case 'restart':
      return t`restart ${resource} on ${to ?? from}`;
    case 'recover':
      return t`recover ${resource} on ${to ?? from}`;
    case 'promote':
      return t`promote ${resource} on ${to ?? from}`;
    case 'demote':
      return t`demote ${resource} on ${to ?? from}`;
    default:
      return describeOperation(action, resource ?? '', to ?? from);
  }
}

function describeAttribute({ owner, name, value }: Static<typeof ChangedAttribute>): string {
  const now = value === null ? t`unset` : value || t`empty`;
  const resource = /^master-(.+)$/.exec(name)?.[1];
  if (resource !== undefined) return t`the promotion score of ${resource} on ${owner} is now ${now}`;
  return t`attribute ${name} of ${owner} is now ${now}`;
}

export const PLAN_EVENTS = {
  'transition-started': event<PlanAnnouncement>(
    'transition-started',
    ({ steps, probes }) =>
      joinWithCommas([...steps.map(describeStep), ...(probes.length === 0 ? [] : [t`probe ${listed(probes)}`])]),
    ({ steps, probes }) => ({
      nodes: steps.flatMap(({ from, to }) => [from, to]),
      resources: [...steps.map(({ resource }) => resource), ...probes],
    }),
  ),
  'attributes-changed': event<ChangedAttributes>(
    'attribute',
    ({ changes, omitted }) => {
      const latest = joinWithCommas(changes.map(describeAttribute));
      return omitted === 0 ? latest : t`${latest}, and ${omitted} more attributes have changed`;
    },
    ({ changes }) => ({ nodes: changes.map(({ owner }) => owner) }),
  ),
  'fallback-began': event<{ resource: string; node: string }>(
    'retry',
    ({ resource, node }) =>
      t`${resource} could not start on any other node, so it returns to ${node}, where only its monitor had failed`,
    ofInstance,
  ),
  'retries-began': event<{ resource: string }>(
    'retry',
    ({ resource }) =>
      t`failures have left ${resource} without a node. Nyx keeps trying to start it, and does not log a start that fails as before`,
    ofResource,
  ),
  'retries-ended': event<{ service: string; attempts: number }>(
    'retry',
    ({ service, attempts }) => t`the retries of ${service} have ended after attempt ${attempts}`,
    ({ service }) => ({ resources: [service] }),
  ),
  'cluster-settled': event<{ blocked: Names }>(
    'settled',
    ({ blocked }) =>
      blocked.length === 0 ? t`the cluster has settled` : t`the cluster has settled; blocked: ${listed(blocked)}`,
    ofCluster,
  ),
};
