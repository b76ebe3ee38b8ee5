/** The request and response of a cluster simulation, which is similar to `crm_simulate` and changes nothing. */
import type { SimulationInput } from '@nyx/scheduler';
import { Type } from 'typebox';
import { Nullable } from './nullable.ts';

export type { Simulation } from '@nyx/scheduler';

const Text = (description: string) => Type.String({ minLength: 1, maxLength: 256, description });
const Node = Text('The name of a node.');
const Resource = Text('The id of a primitive resource.');
const words = (...all: readonly string[]) => Type.Union(all.map((word) => Type.Literal(word)));
const CLOSED = { additionalProperties: false } as const;
const LISTED_MAX = 1000;

const OUTCOME = {
  resource: Resource,
  operation: Text('The agent action: `start`, `stop`, `monitor`, `promote`, ...'),
  intervalMs: Type.Integer({
    minimum: 0,
    description: 'The interval of the operation; 0 for a one-off operation. A `monitor` with interval 0 is a probe.',
  }),
  node: Node,
  exitCode: Type.Integer({ description: 'The OCF exit code that the agent is assumed to return in the simulation.' }),
  status: Type.Optional(words('done', 'timed-out', 'error', 'not-installed')),
};

const SimulatedChange = Type.Union([
  Type.Object(
    {
      kind: Type.Literal('node'),
      node: Node,
      state: words('up', 'down', 'unclean', 'standby', 'online', 'maintenance', 'managed', 'shutdown', 'fence'),
    },
    CLOSED,
  ),
  Type.Object({ kind: Type.Literal('quorum'), quorate: Type.Boolean() }, CLOSED),
  Type.Object(
    {
      kind: Type.Literal('ticket'),
      ticket: Text('The id of a ticket.'),
      state: words('granted', 'revoked', 'standby', 'active'),
    },
    CLOSED,
  ),
  Type.Object(
    {
      kind: Type.Literal('attribute'),
      node: Node,
      name: Text('The name of a node attribute.'),
      value: Type.Union([Type.String(), Type.Null()], {
        description: 'The value to assume for the attribute, or null to assume that it is unset.',
      }),
      permanent: Type.Optional(Type.Boolean()),
    },
    CLOSED,
  ),
  Type.Object(
    {
      kind: Type.Literal('utilization'),
      of: Text('The node whose capacity, or the primitive whose utilization, is set for the simulation.'),
      name: Text('The name of the utilization attribute.'),
      value: Type.Integer(),
    },
    CLOSED,
  ),
  Type.Object({ kind: Type.Literal('operation'), ...OUTCOME }, CLOSED),
  Type.Object({ kind: Type.Literal('cleanup'), resource: Resource, node: Type.Optional(Node) }, CLOSED),
]);

export const SimulationRequest = Type.Object(
  {
    changes: Type.Array(SimulatedChange, {
      maxItems: LISTED_MAX,
      description: 'The hypothetical changes to the cluster, which the simulation applies in order.',
    }),
    failures: Type.Array(Type.Object(OUTCOME, CLOSED), {
      maxItems: LISTED_MAX,
      description: 'Operations that are made to fail in the simulation. Each entry causes one failure.',
    }),
    fencingFails: Type.Array(Node, {
      maxItems: LISTED_MAX,
      description: 'Nodes whose fencing is made to fail in the simulation.',
    }),
    run: Type.Boolean({
      description: 'If true, keep scheduling and simulating the planned actions until no actions are left.',
    }),
    at: Type.Optional(
      Type.String({
        format: 'date-time',
        description: 'The simulated time, which affects date rules and failure expiry.',
      }),
    ),
  },
  { $id: 'SimulationRequest', ...CLOSED },
);
export type SimulationRequest = SimulationInput & { readonly at?: string };

const names = Type.Array(Type.String());
const optionalText = Nullable(Type.String());

/** One resource in a simulated status: a primitive, or a group or clone with its members. */
export const SimulatedResource = Type.Union(
  [
    Type.Object(
      {
        kind: Type.Literal('primitive'),
        id: Type.String(),
        agent: Type.String(),
        role: Type.String(),
        failed: Type.Boolean(),
        removed: Type.Boolean({ description: 'True if the resource was removed from the configuration.' }),
        flags: names,
        nodes: names,
      },
      CLOSED,
    ),
    Type.Object(
      {
        kind: words('group', 'clone'),
        id: Type.String(),
        of: optionalText,
        flags: names,
        parts: Type.Array(Type.Ref('SimulatedResource')),
        instances: Type.Array(Type.Object({ role: Type.String(), flags: names, nodes: names }, CLOSED)),
      },
      CLOSED,
    ),
  ],
  { $id: 'SimulatedResource' },
);

const ClusterStatus = Type.Object(
  {
    nodes: Type.Array(
      Type.Object(
        {
          node: Type.String(),
          state: Type.String({ description: 'The state for display: `online`, `standby`, `unclean (offline)`, ...' }),
          plain: Type.Boolean({ description: 'True if the node is simply online or offline, with no special state.' }),
        },
        CLOSED,
      ),
    ),
    resources: Type.Array(Type.Ref('SimulatedResource')),
  },
  CLOSED,
);

const Transition = Type.Object(
  {
    summary: Type.Array(
      Type.Object(
        {
          verb: Type.String(),
          resource: optionalText,
          node: optionalText,
          fenceOperation: optionalText,
          fromRole: optionalText,
          fromNode: optionalText,
          toRole: optionalText,
          toNode: optionalText,
          blocked: Type.Boolean(),
          reason: optionalText,
        },
        CLOSED,
      ),
      { description: 'A summary of the plan, with one entry for each change.' },
    ),
    actions: Type.Array(
      Type.Object(
        {
          id: Type.String(),
          kind: Type.String(),
          operation: Type.String(),
          resource: optionalText,
          node: optionalText,
          intervalMs: Type.Integer(),
          notify: Nullable(Type.Object({ type: Type.String(), operation: Type.String() }, CLOSED)),
          reason: optionalText,
          outcome: words('planned', 'done', 'failed', 'skipped'),
        },
        CLOSED,
      ),
    ),
    edges: Type.Array(Type.Object({ first: Type.String(), then: Type.String() }, CLOSED), {
      description: 'The ordering dependencies between actions, by action id.',
    }),
    scores: Type.Array(Type.Object({ resource: Type.String(), node: Type.String(), score: Type.Integer() }, CLOSED)),
  },
  CLOSED,
);

export const SimulationSchema = Type.Object(
  {
    before: ClusterStatus,
    remarks: Type.Array(Type.String(), {
      description: 'Constraints that have no effect, and why. Also the actions that the DC would hold back.',
    }),
    transitions: Type.Array(Transition, {
      minItems: 1,
      description: "The scheduler's next plan. If the request set `run`, every simulated plan that had actions.",
    }),
    settled: Type.Union([Type.Boolean(), Type.Null()], {
      description: 'True if no actions are left at the end of the simulation; null if the request did not set `run`.',
    }),
    after: Nullable(ClusterStatus),
  },
  { $id: 'Simulation', ...CLOSED },
);
