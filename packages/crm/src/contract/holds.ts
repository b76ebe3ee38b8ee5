/** What people want to be left alone or kept stopped, and what replication wants to be promoted on one node alone, until somebody says otherwise. */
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
