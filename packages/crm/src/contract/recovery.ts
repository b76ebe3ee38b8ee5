/**
 * The information that an operator needs before confirming that absent nodes are powered off: the evidence, and the
 * risk if the confirmation is wrong.
 */
import { type Static, Type } from 'typebox';

const Nullable = <Schema extends Parameters<typeof Type.Union>[0][number]>(schema: Schema) =>
  Type.Union([schema, Type.Null()]);

/** An absent node that blocks the cluster, as seen by the local node. */
export const UnconfirmedNode = Type.Object(
  {
    name: Type.String(),
    how: Type.String({ description: 'How it went, in one sentence.' }),
    at: Nullable(Type.String({ format: 'date-time', description: 'When that was written down.' })),
    addresses: Type.Array(Type.String(), {
      description: 'Where it is looked for: its links, and the addresses that move.',
    }),
    answers: Nullable(
      Type.String({ description: 'How it answers now, which shows that it is not off; null where it does not.' }),
    ),
    mayRun: Type.Array(Type.String(), { description: 'The resources that it may be running.' }),
  },
  { $id: 'UnconfirmedNode', additionalProperties: false },
);
export type UnconfirmedNode = Static<typeof UnconfirmedNode>;

export const Recovery = Type.Object(
  {
    seenBy: Type.String({ description: 'The node that answers.' }),
    at: Type.String({ format: 'date-time' }),
    blockedBy: Nullable(Type.String({ description: 'What keeps it from going on, in one sentence.' })),
    absent: Type.Array(Type.Ref('UnconfirmedNode'), {
      description: 'The nodes that a person must have seen to be off; empty where no word of a person would help.',
    }),
    lastRan: Type.Array(Type.Object({ resource: Type.String(), node: Type.String() }), {
      description: 'Where each resource last ran, as far as this node knows.',
    }),
    disks: Type.Array(
      Type.Object({
        node: Type.String(),
        version: Type.Integer({ description: 'The version of the configuration.' }),
        decidedWith: Type.Array(Type.String(), {
          description: 'The members that last decided for the cluster together, itself included.',
        }),
        lastEventAt: Nullable(Type.String({ format: 'date-time' })),
      }),
      { description: 'What each node that is here knows.' },
    ),
    risk: Nullable(Type.String({ description: 'What happens if the nodes are not off, in one sentence.' })),
  },
  { $id: 'Recovery', additionalProperties: false },
);
export interface Recovery extends Omit<Static<typeof Recovery>, 'absent'> {
  absent: UnconfirmedNode[];
}
