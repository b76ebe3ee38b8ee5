/** The request and response of a cluster simulation, which is similar to `crm_simulate` and changes nothing. */

import type { SimulationInput } from '@nyx/scheduler';
import { Type } from 'typebox';
import { Closed, Named, Nullable, OneOf } from './schema-vocabulary.ts';

export type { Simulation } from '@nyx/scheduler';

const Text = Type.String({ minLength: 1, maxLength: 500 });
const LISTED_MAX = 1000;

export const SimulationRequest = Named('SimulationRequest', {
  assume: Type.Array(Text, {
    maxItems: LISTED_MAX,
    description: 'The hypothetical changes to the cluster, applied in order, as for `what-if`.',
  }),
  failures: Type.Array(Text, {
    maxItems: LISTED_MAX,
    description: 'Operations that fail once in the simulation, such as `web_start_0@node1=timeout`.',
  }),
  fencingFails: Type.Array(Text, {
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
});
export type SimulationRequest = SimulationInput & { readonly at?: string };

const names = Type.Array(Type.String());
const optionalText = Nullable(Type.String());

const Resources = Type.Array(
  Closed({
    resource: Type.String({ description: 'A primitive, or a clone instance as `ID:N`.' }),
    role: OneOf('Stopped', 'Started', 'Unpromoted', 'Promoted'),
    nodes: names,
    condition: Nullable(OneOf('blocked', 'failed', 'unclean', 'unmanaged')),
  }),
);

/** One change in the summary of a plan. */
export const SummaryEntry = Closed({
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
});

const Transition = Closed({
  summary: Type.Array(SummaryEntry, { description: 'A summary of the plan, with one entry for each change.' }),
  actions: Type.Array(
    Closed({
      id: Type.String(),
      kind: Type.String(),
      operation: Type.String(),
      resource: optionalText,
      node: optionalText,
      intervalMs: Type.Integer(),
      notify: Nullable(Closed({ type: Type.String(), operation: Type.String() })),
      reason: optionalText,
      outcome: OneOf('planned', 'done', 'failed', 'skipped'),
    }),
  ),
  edges: Type.Array(Closed({ first: Type.String(), then: Type.String() }), {
    description: 'The ordering dependencies between actions, by action id.',
  }),
  scores: Type.Array(Closed({ resource: Type.String(), node: Type.String(), score: Type.Integer() })),
});

export const SimulationSchema = Named('Simulation', {
  assumed: Type.Array(Type.String(), { description: 'One sentence for each assumption.' }),
  before: Resources,
  remarks: Type.Array(Type.String(), {
    description: 'Constraints that have no effect, and why. Also the actions that the DC would hold back.',
  }),
  transitions: Type.Array(Transition, {
    minItems: 1,
    description: "The scheduler's next plan. If the request set `run`, every simulated plan that had actions.",
  }),
  settled: Nullable(Type.Boolean(), {
    description: 'True if no actions are left at the end of the simulation; null if the request did not set `run`.',
  }),
  after: Nullable(Resources),
});
