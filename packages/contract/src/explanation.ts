/**
 * Schemas of the responses to `why`, `why-not` and `what-if`. Their sentences use the names from the configuration and
 * have no final period.
 */

import { Type } from 'typebox';
import { Closed, Named, Nullable, OneOf } from './schema-vocabulary.ts';
import { SummaryEntry } from './simulation.ts';

export type { WhatIfAnswer, WhyAnswer, WhyNotAnswer } from '@nyx/scheduler';

const text = (description: string) => Type.String({ description });
const texts = Type.Array(Type.String());
const Role = OneOf('Stopped', 'Started', 'Unpromoted', 'Promoted');

/** A node's score and verdict as a candidate for running or promoting one primitive or clone instance. */
export const CandidateReasonsSchema = Named('CandidateReasons', {
  node: Type.String(),
  verdict: OneOf('chosen', 'possible', 'forbidden', 'unavailable'),
  score: Type.Integer({
    description: "The node's total score for the resource, from -1000000 (never) to 1000000 (must).",
  }),
  parts: Type.Array(
    Closed({ kind: Type.String(), source: Type.String(), score: Type.Integer(), sentence: Type.String() }),
  ),
  lostBecause: Nullable(
    text('Why a node with the verdict `possible` was not chosen, unless its score is simply lower.'),
  ),
});

const EXPLANATION = {
  resource: Type.String(),
  sentence: text(
    'The summary: where the resource runs and what happens to it next, or whether it could run on the given node.',
  ),
  reasons: Type.Array(
    Closed({
      sentence: Type.String(),
      depth: Type.Integer({
        description:
          'The nesting level of this reason: level 0 explains the summary, level 1 explains the preceding level 0 reason, and so on.',
      }),
    }),
  ),
  remarks: Type.Array(Type.String(), { description: 'Constraints on the resource that have no effect, and why.' }),
  suggestion: Nullable(
    Closed(
      {
        instructions: Nullable(
          text('Instructions for the operator, if a command alone cannot carry out the suggestion.'),
        ),
        command: Nullable(text('The `nyxctl` arguments that carry out the suggestion.')),
        assumption: Nullable(
          text('The assumption to pass to `nyxctl what-if` to preview the effect of the suggested step.'),
        ),
      },
      { description: 'The suggested next step.' },
    ),
  ),
  decidedByScore: Type.Boolean({
    description: 'True if scores determine the placement, so that they are worth showing.',
  }),
  members: Type.Array(
    Closed({
      resource: text('The id of a primitive resource, or `id:N` for an instance of a clone.'),
      currentRole: Role,
      currentNodes: texts,
      nextRole: Role,
      nextNode: Nullable(Type.String()),
      managed: Type.Boolean(),
      candidates: Type.Array(Type.Ref('CandidateReasons'), {
        description: 'The candidate nodes for running the resource, best first.',
      }),
    }),
  ),
  promotions: Type.Array(Type.Ref('CandidateReasons'), {
    description: 'The promotion score of each instance of a promotable clone, best first.',
  }),
};

export const WhyAnswerSchema = Named('WhyAnswer', {
  ...EXPLANATION,
  actions: Type.Array(
    Closed({
      action: Type.String(),
      kind: Type.String(),
      sentence: text('A description of the planned action.'),
      purpose: text('Why the scheduler planned the action.'),
      waitsFor: Type.Array(Type.String(), {
        description: 'The actions that must complete first; empty if this action starts immediately.',
      }),
    }),
    { description: "The resource's planned actions, preceded by any fencing actions that they wait for." },
  ),
  orders: Type.Array(Type.String(), {
    description: 'A description of each order constraint that involves the resource.',
  }),
});

export const WhyNotAnswerSchema = Named('WhyNotAnswer', {
  ...EXPLANATION,
  node: Type.String(),
  role: Nullable(Type.String()),
  assigned: Type.Boolean({
    description: 'True if the scheduler does assign the resource to the node that was asked about.',
  }),
});

const Places = Type.Array(Closed({ node: Type.String(), role: Role }));
const Impact = Type.Enum(['none', 'interrupted', 'down'], {
  description: 'What clients would notice: nothing, an outage until a restart or failover, or a lasting outage.',
});

const AlreadyDown = Type.Boolean({
  description: 'The service is down without the assumptions too. `impact` is then `down`, unless it would recover.',
});

export const WhatIfAnswerSchema = Named('WhatIfAnswer', {
  assumed: Type.Array(Type.String(), {
    description: 'The hypothetical changes of the what-if query, as Nyx parsed them.',
  }),
  differences: Type.Array(
    Closed({
      resource: Type.String(),
      before: Type.String(),
      after: Type.String(),
      runsBefore: Type.Boolean({
        description: 'True if, without the what-if assumptions, every member of the resource runs on some node.',
      }),
      runsAfter: Type.Boolean({
        description: 'True if, with the what-if assumptions, every member of the resource runs on some node.',
      }),
    }),
    { description: 'The resources that the what-if assumptions would cause to be placed differently.' },
  ),
  placements: Type.Array(Closed({ resource: Type.String(), before: Places, after: Places, impact: Impact }), {
    description:
      'The working instances of each primitive once the cluster has settled, without and with the assumptions.',
  }),
  lostNodes: Type.Array(Type.String(), { description: 'The nodes that are unreachable under the assumptions.' }),
  services: Type.Array(
    Closed({ id: Type.String(), impact: Impact, alreadyDown: AlreadyDown, from: texts, to: texts }),
    {
      description: 'The impact on each service, and the nodes on which it runs or is promoted before and after.',
    },
  ),
  obstacle: Nullable(
    text(
      'A known problem that would prevent the failover, or why the prediction is uncertain. Only `placements` and `services` take it into account.',
    ),
  ),
  uncertain: Type.Boolean({
    description: 'True if the services that would stop may fail over, once an agent has set a score.',
  }),
  changes: Type.Array(Type.String(), { description: 'All actions that the cluster would take, one sentence each.' }),
  summary: Type.Array(SummaryEntry, { description: 'The same actions as `changes`, in machine-readable form.' }),
  blocked: Type.Array(Closed({ resource: Type.String(), sentence: Type.String() })),
  witness: Nullable(
    Type.String({ description: 'With a witness: which node would continue, and when it would take over.' }),
  ),
});
