/**
 * The information that an operator needs before confirming that absent nodes are powered off: the evidence, and the
 * risk if the confirmation is wrong.
 */

import { type Static, Type } from 'typebox';
import { Nullable, Ref } from './schema-vocabulary.ts';

/** An absent node that blocks the cluster, as seen by the local node. */
export const UnconfirmedNode = Type.Object(
  {
    name: Type.String(),
    how: Type.String({ description: 'One sentence that says why the node is absent from the cluster.' }),
    at: Nullable(
      Type.String({ format: 'date-time', description: "When the node's absence from the cluster was recorded." }),
    ),
    addresses: Type.Array(Type.String(), {
      description:
        'The addresses that are probed to detect whether the absent node is still running: its link addresses and the floating addresses.',
    }),
    answers: Nullable(
      Type.String({
        description: 'How the node responded, which proves that it is not powered off; null if it did not respond.',
      }),
    ),
    mayRun: Type.Array(Type.String(), { description: 'The resources that may still be running on the node.' }),
  },
  { $id: 'UnconfirmedNode', additionalProperties: false },
);
export type UnconfirmedNode = Static<typeof UnconfirmedNode>;

export const Recovery = Type.Object(
  {
    seenBy: Type.String({ description: 'The node that handled the request.' }),
    at: Type.String({ format: 'date-time' }),
    blockedBy: Nullable(Type.String({ description: 'What this node is waiting for, in one sentence.' })),
    absent: Type.Array(Ref(UnconfirmedNode), {
      description: 'The nodes that an operator must verify to be powered off; empty if a confirmation would not help.',
    }),
    needsRoot: Type.Boolean({
      description:
        'Only root on this node can confirm. The node has restarted alone and was not the last survivor, so it may accept revoked credentials.',
    }),
    lastRan: Type.Array(Type.Object({ resource: Type.String(), node: Type.String() }), {
      description: 'Where each resource last ran, as far as this node knows.',
    }),
    disks: Type.Array(
      Type.Object({
        node: Type.String(),
        version: Type.Integer({ description: 'The version of the configuration.' }),
        decidedWith: Type.Array(Type.String(), {
          description:
            'The members (including this node) of the last partition that this node was in and that was allowed to run the cluster.',
        }),
        lastEventAt: Nullable(Type.String({ format: 'date-time' })),
      }),
      { description: 'The saved cluster state of each node that is currently a member.' },
    ),
    risk: Nullable(
      Type.String({
        description: 'One sentence on what happens if the nodes confirmed as powered off are in fact still running.',
      }),
    ),
  },
  { $id: 'Recovery', additionalProperties: false },
);
export type Recovery = Static<typeof Recovery>;
