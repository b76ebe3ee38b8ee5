/** The status of the witness, which is part of the cluster status. */
import { type Static, type TSchema, Type } from 'typebox';

const Nullable = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);

const WitnessState = Type.Union([
  Type.Literal('ready', { description: 'Either node would take over without an operator if its peer failed now.' }),
  Type.Literal('changing', {
    description: 'The nodes are checking the witness, arming watchdogs or storing new terms.',
  }),
  Type.Literal('degraded', {
    description: 'The witness works, but a watchdog is not armed or a node cannot be fenced.',
  }),
  Type.Literal('unusable', { description: 'A node cannot use the witness. `arbiter` says what decides instead.' }),
  Type.Literal('disarmed', { description: 'An operator has suspended the witness and the watchdogs.' }),
  Type.Literal('contending', { description: 'The peer is absent, and this node is asking the witness.' }),
  Type.Literal('won', { description: 'The witness has recorded that this node continues alone.' }),
  Type.Literal('alone', { description: 'This node continues alone, but the witness has not recorded that.' }),
  Type.Literal('lost', { description: 'The peer is absent, and this node is not allowed to continue alone.' }),
]);

const WitnessNode = Type.Object({
  name: Type.String(),
  problem: Nullable(Type.String({ description: 'Why the node cannot use the witness.' })),
  watchdog: Nullable(
    Type.Object(
      {
        armed: Type.Boolean(),
        driver: Nullable(Type.String()),
        timeoutMs: Nullable(Type.Number({ description: 'The timeout that the driver uses.' })),
        tested: Type.Boolean({ description: 'A failover test has seen this armed watchdog reset its host.' }),
        error: Nullable(Type.String({ description: 'Why the watchdog could not be armed.' })),
      },
      { description: 'Null if no watchdog is configured. For a lost node, the report on which its peer relies.' },
    ),
  ),
  takeoverMs: Nullable(
    Type.Number({
      description:
        'How long after its last heartbeat the node counts as fenced by its watchdog. Null if its peer cannot rely on that.',
    }),
  ),
});

export const WitnessStatus = Type.Object(
  {
    backend: Type.String({ description: 'The kind of store: `nyx`, `etcd` or `s3`.' }),
    url: Type.String(),
    state: WitnessState,
    reason: Type.String({ description: 'One sentence that explains the state.' }),
    arbiter: Type.Union([Type.Literal('witness'), Type.Literal('casting-vote'), Type.Literal('fencing')], {
      description: 'What decides which node continues if the nodes lose contact.',
    }),
    castingVote: Nullable(Type.String({ description: 'The only node that continues without its peer.' })),
    generation: Type.Integer({ description: 'The generation of the last record that this node knows of.' }),
    recorded: Type.Array(Type.String(), {
      description: 'The members in that record. Empty while the record has to be written again.',
    }),
    nodes: Type.Array(WitnessNode),
  },
  {
    $id: 'WitnessStatus',
    additionalProperties: false,
    description: 'Present while a witness is configured or in use.',
  },
);
export type WitnessStatus = Static<typeof WitnessStatus>;

/** Whether a watchdog driver, given by its module name or its identity, is the kernel's software watchdog. */
export const isSoftdog = (driver: string | null): boolean => driver === 'softdog' || driver === 'Software Watchdog';
