/**
 * Overrides, which stay in effect until they are explicitly removed: maintenance mode and stopped resources (set by
 * operators), and promotion restricted to one node (set by disk replication).
 */
import { type Static, Type } from 'typebox';
import { Requester } from './commands.ts';

const Name = Type.Union([Type.String(), Type.Null()]);

export const Override = Type.Object(
  {
    kind: Type.Union([
      Type.Literal('maintenance', { description: 'Nothing of it is started, stopped, watched or repaired.' }),
      Type.Literal('stop', { description: 'The resource is kept stopped.' }),
      Type.Literal('promotion', {
        description: 'The resource is promoted on that node alone: the data of the others may be older.',
      }),
    ]),
    node: Name,
    resource: Type.Union([Type.String(), Type.Null()], {
      description: 'Where no node is named either: the whole cluster.',
    }),
    at: Type.String({ format: 'date-time', description: 'Since when.' }),
    ...Requester.properties,
  },
  { $id: 'Override', additionalProperties: false },
);
export type Override = Static<typeof Override>;
