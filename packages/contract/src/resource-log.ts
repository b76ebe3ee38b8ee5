/** The logs of resource agents, which each node keeps outside the replicated state. See `docs/guides/logs.md`. */

import { type Static, Type } from 'typebox';
import { Closed } from './schema-vocabulary.ts';

export const ResourceLogLine = Type.Object({
  at: Type.String({ format: 'date-time', description: "The time in UTC, by the node's clock." }),
  node: Type.String(),
  resource: Type.String({ description: 'The primitive. An instance of a unique clone has its number appended.' }),
  action: Type.String({ description: 'The action of the agent, such as `start` or `monitor`.' }),
  level: Type.Enum(['info', 'warn', 'error']),
  message: Type.String({ description: 'A line of output, or the result of the action.' }),
});
export type ResourceLogLine = Static<typeof ResourceLogLine>;

export const ResourceLogQuery = Closed({
  node: Type.Optional(Type.String({ maxLength: 255, description: 'Only the lines of this node.' })),
  since: Type.Optional(Type.String({ format: 'date-time', description: 'Only lines at or after this time.' })),
  lines: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 1000,
      description: 'How many of the newest lines to return; 100 by default.',
    }),
  ),
});
export type ResourceLogQuery = Static<typeof ResourceLogQuery>;

/** A query as the nodes receive it. */
export const ResourceLogQuestion = Type.Object({
  ...ResourceLogQuery.properties,
  primitives: Type.Array(Type.String()),
});
export type ResourceLogQuestion = Static<typeof ResourceLogQuestion>;

export const ResourceLogPart = Type.Object({
  lines: Type.Array(ResourceLogLine, { description: 'Oldest first.' }),
  truncated: Type.Boolean({ description: 'Older lines match too.' }),
});
export type ResourceLogPart = Static<typeof ResourceLogPart>;

export const ResourceLogListing = Type.Object(
  {
    ...ResourceLogPart.properties,
    missingNodes: Type.Array(Type.String(), { description: 'The nodes that did not answer. Their lines are missing.' }),
  },
  { description: 'The agent log of a resource.' },
);
export type ResourceLogListing = Static<typeof ResourceLogListing>;

/** Merges parts by time, and keeps as many of the newest lines as the query allows. */
export function mergeLogParts(parts: readonly ResourceLogPart[], { lines = 100 }: ResourceLogQuery): ResourceLogPart {
  const all = parts
    .flatMap((part) => part.lines)
    .sort((one, other) => Number(one.at > other.at) - Number(one.at < other.at));
  return { lines: all.slice(-lines), truncated: all.length > lines || parts.some((part) => part.truncated) };
}
