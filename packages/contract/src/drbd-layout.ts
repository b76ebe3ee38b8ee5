/** The settings of a DRBD resource on which both hosts must agree, as one host's DRBD files have them. */
import { type Static, Type } from 'typebox';
import { Nullable } from './schema-vocabulary.ts';

const DrbdLayout = Type.Object({
  name: Type.String({ description: 'The DRBD resource name.' }),
  hosts: Type.Array(
    Type.Object({
      address: Nullable(Type.String({ description: "Null if the host's section has no address." })),
      port: Nullable(Type.Integer()),
      nodeId: Nullable(Type.Integer({ description: 'Null with DRBD 8, or if drbdadm derives it from the addresses.' })),
      minors: Type.Array(Type.Integer(), { description: 'The number of the DRBD device of each volume.' }),
    }),
  ),
});
export type DrbdLayout = Static<typeof DrbdLayout>;

/** All DRBD resources of one host, including those that the cluster does not manage. */
export const DrbdLayouts = Type.Object({ layouts: Type.Array(DrbdLayout) });
export type DrbdLayouts = Static<typeof DrbdLayouts>;
