/**
 * Overrides, which stay in effect until they are explicitly removed: maintenance mode and stopped resources (set by
 * operators), and promotion restricted to one node (set by disk replication).
 */

import { type Static, Type } from 'typebox';
import { Requester } from './commands.ts';
import { Closed, Named, Nullable } from './schema-vocabulary.ts';

/** The `by` of an override that the configuration sets, and that no command can end. */
export const BY_CONFIGURATION = 'the configuration';

const Name = Nullable(Type.String());

export const Override = Named('Override', {
  kind: Type.Union([
    Type.Literal('maintenance', {
      description: 'The affected resources are not started, stopped, monitored or recovered.',
    }),
    Type.Literal('stop', { description: 'The resource is kept stopped.' }),
    Type.Literal('promotion', {
      description:
        "The resource can be promoted only on the override's `node`, because the data on the other nodes may be outdated.",
    }),
  ]),
  node: Name,
  resource: Nullable(Type.String(), {
    description: 'If both `node` and `resource` are null, the override applies to the whole cluster.',
  }),
  at: Type.String({
    format: 'date-time',
    description: 'When the override (such as maintenance mode or a stop request) was set.',
  }),
  by: Requester.properties.by,
  reason: Requester.properties.reason,
});
export type Override = Static<typeof Override>;

/** An override in the replicated state, which keeps its whole requester. */
export const StoredOverride = Closed({ ...Override.properties, ...Requester.properties });
