/** What has changed in attributes since the plan before, in words: the cause of what follows from it. */
import type { ClusterModel } from '@nyx/scheduler';
import { type AgentAttribute, type AttributeTable, findAttribute } from '../state/agent-attributes.ts';

const PROMOTION_SCORE = /^master-(.+)$/;
/** What changed earlier is in the attributes themselves. */
const NEWS_MAX = 3;
const VALUE_LENGTH_MAX = 40;

type PlannedParts = Pick<ClusterModel, 'constraints' | 'options' | 'resources'>;

/** The latest changes that can make a difference to where resources run and in which roles, or null where there are none. */
export function attributeNews(before: AttributeTable | null, now: AttributeTable, model: PlannedParts): string | null {
  if (before === null || before === now) return null;
  const gone = before.filter((entry) => !findAttribute(now, entry)).map((entry) => ({ ...entry, planned: null }));
  const news = [...gone, ...now].filter(
    (entry) => entry.planned !== (findAttribute(before, entry)?.planned ?? null) && makesDifference(entry, model),
  );
  if (news.length === 0) return null;
  const words = news.slice(-NEWS_MAX).map(({ scope, name, owner, planned }) => {
    const resource = PROMOTION_SCORE.exec(name)?.[1];
    const owned = scope === 'ticket' ? `ticket ${owner}` : owner;
    const subject =
      resource === undefined ? `attribute ${name} of ${owned}` : `the promotion score of ${resource} on ${owner}`;
    return `${subject} is now ${planned === null ? 'unset' : clip(planned)}`;
  });
  const rest = news.length - words.length;
  return `${words.join(', ')}${rest > 0 ? `, and ${rest} more attributes have changed` : ''}`;
}

/** Agents also write down much that nobody places by, such as the load of their node. */
function makesDifference({ scope, name }: AgentAttribute, { constraints, options, resources }: PlannedParts): boolean {
  switch (scope) {
    case 'permanent':
    case 'transient':
      return (
        /^(master-|#health-)/.test(name) ||
        JSON.stringify(constraints).includes(JSON.stringify(name)) ||
        // Parameters can depend on a condition.
        JSON.stringify(resources).includes(`"attribute":${JSON.stringify(name)}`)
      );
    case 'capacity':
    case 'utilization':
      return options.placementStrategy !== 'default';
    case 'ban':
    case 'ticket':
      return true;
    case 'private':
    case 'cluster':
      return false;
  }
}

const clip = (value: string): string =>
  value === '' ? 'empty' : value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX)}...` : value;
