/** The request and response with which a host joins a running cluster. */

import { type Static, Type } from 'typebox';
import { Closed, Nullable } from './schema-vocabulary.ts';

/** An upper bound on the number of addresses that a joining host may report. */
const ADDRESSES_MAX = 64;
const LINKS_MAX = 8;

export const JoiningNode = Closed({
  name: Type.String({ maxLength: 64, description: 'The name of the joining host, which becomes its node name.' }),
  addresses: Type.Array(Type.String({ maxLength: 64 }), {
    maxItems: ADDRESSES_MAX,
    description:
      "The host's addresses with prefix lengths, such as `10.77.1.2/24`. Links use the addresses in networks shared with the other nodes.",
  }),
  links: Type.Optional(
    Type.Array(Type.String({ maxLength: 64 }), {
      minItems: 1,
      maxItems: LINKS_MAX,
      description: "The host's address on each link, if the operator chose them explicitly.",
    }),
  ),
});
export type JoiningNode = Static<typeof JoiningNode>;

export const NodeFiles = Closed(
  {
    cluster: Type.String(),
    document: Type.String({ description: 'The current configuration, including the new node.' }),
    keyFile: Type.String({ description: 'The path at which to store the cluster key.' }),
    key: Type.String({ description: 'The content of the cluster key file.' }),
    secrets: Type.Record(Type.String(), Type.String(), {
      description: 'The content of each secret that the configuration refers to, if the responding node has its file.',
    }),
  },
  {
    $id: 'NodeFiles',
    description: 'The files that a new node needs to start. The cluster trusts any host that has them.',
  },
);
export type NodeFiles = Static<typeof NodeFiles>;

export const JoinPreview = Closed(
  {
    document: Type.String({ description: 'The configuration as it would be with the new node.' }),
    replaces: Nullable(Type.String({ description: 'The node whose name and settings the host would take over.' })),
    paths: Type.Array(Type.String(), {
      description: 'The paths of the key and the secrets that the new node would receive.',
    }),
  },
  { description: 'The information with which a host checks itself before it joins.' },
);
export type JoinPreview = Static<typeof JoinPreview>;
