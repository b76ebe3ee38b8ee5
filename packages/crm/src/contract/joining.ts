/** The request and response with which a host joins a running cluster. */
import { type Static, Type } from 'typebox';

/** An upper bound on the number of addresses that a joining host may report. */
const ADDRESSES_MAX = 64;
const LINKS_MAX = 8;

export const JoiningNode = Type.Object(
  {
    name: Type.String({ maxLength: 64, description: 'Its host name, which is the name of the node.' }),
    addresses: Type.Array(Type.String({ maxLength: 64 }), {
      maxItems: ADDRESSES_MAX,
      description:
        'Its addresses with their prefix lengths, such as `10.77.1.2/24`: links take those in common networks.',
    }),
    links: Type.Optional(
      Type.Array(Type.String({ maxLength: 64 }), {
        minItems: 1,
        maxItems: LINKS_MAX,
        description: 'Its address on each link, where a person has chosen them.',
      }),
    ),
  },
  { additionalProperties: false },
);
export type JoiningNode = Static<typeof JoiningNode>;

export const NodeFiles = Type.Object(
  {
    cluster: Type.String(),
    document: Type.String({ description: 'The configuration in force, with the new node.' }),
    keyFile: Type.String({ description: 'Where the key belongs.' }),
    key: Type.String({ description: 'The content of that file.' }),
    secrets: Type.Record(Type.String(), Type.String(), {
      description: 'The content of each secret that the configuration names, as far as the answering node has it.',
    }),
  },
  {
    $id: 'NodeFiles',
    additionalProperties: false,
    description: 'What a node must have to begin. Whoever has it is trusted by the cluster.',
  },
);
export type NodeFiles = Static<typeof NodeFiles>;
