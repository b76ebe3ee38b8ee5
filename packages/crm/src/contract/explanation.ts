/**
 * Schemas of the responses to `why`, `why-not` and `what-if`. Their sentences use the names from the configuration and
 * have no final period.
 */
import { Type } from 'typebox';

export type { WhatIfAnswer, WhyAnswer, WhyNotAnswer } from '@nyx/scheduler';

const CLOSED = { additionalProperties: false } as const;
type Schema = ReturnType<typeof Type.String> | ReturnType<typeof Type.Object> | ReturnType<typeof Type.Ref>;
const Nullable = (schema: Schema) => Type.Union([schema, Type.Null()]);
const words = (...all: readonly string[]) => Type.Union(all.map((word) => Type.Literal(word)));
const text = (description: string) => Type.String({ description });
const texts = Type.Array(Type.String());
const Role = words('Stopped', 'Started', 'Unpromoted', 'Promoted');

/** The sets of facts that cause a scheduler decision. */
export const BecauseSchema = Type.Object(
  {
    sets: Type.Array(
      Type.Object(
        {
          facts: Type.Array(
            Type.Object(
              {
                id: text('Unique among the facts of the cluster.'),
                kind: text('What sort of fact: `failure`, `standby`, `location`, ...'),
                sentence: text('What is so.'),
                resources: texts,
                nodes: texts,
              },
              CLOSED,
            ),
            { minItems: 1, description: 'None of them can be left out.' },
          ),
          otherwise: text('What would be so without them.'),
          minimal: words('every-subset', 'each-fact'),
        },
        CLOSED,
      ),
      { description: 'Each set alone decides. Empty where nothing opposes.' },
    ),
    complete: Type.Boolean({ description: 'False where the search was ended early, because the cluster is large.' }),
  },
  { $id: 'Because', ...CLOSED },
);

/** A node's score and verdict as a candidate for running or promoting one primitive or clone instance. */
export const CandidateReasonsSchema = Type.Object(
  {
    node: Type.String(),
    verdict: words('chosen', 'possible', 'forbidden', 'unavailable'),
    score: Type.Integer({ description: 'The sum of the parts, from -1000000 (never) to 1000000 (must).' }),
    parts: Type.Array(
      Type.Object(
        { kind: Type.String(), source: Type.String(), score: Type.Integer(), sentence: Type.String() },
        CLOSED,
      ),
    ),
  },
  { $id: 'CandidateReasons', ...CLOSED },
);

const EXPLANATION = {
  resource: Type.String(),
  sentence: text(
    'Where it is and what becomes of it, or whether it could be on the node. All there is where all is well.',
  ),
  reasons: Type.Array(
    Type.Object(
      {
        sentence: Type.String(),
        depth: Type.Integer({ description: '0 explains the matter itself, 1 the reason above it, and so on.' }),
      },
      CLOSED,
    ),
  ),
  because: Type.Union([Type.Ref('Because'), Type.Null()], {
    description: 'What planning without one thing after the other has found, where no reason can be named.',
  }),
  remarks: Type.Array(Type.String(), { description: 'Constraints on the resource that have no effect, and why.' }),
  suggestion: Nullable(
    Type.Object(
      {
        instructions: Nullable(text('What has to be done where no command does it all.')),
        command: Nullable(text('The arguments of `nyxctl` that do it.')),
        assumption: Nullable(text('What to assume in `what-if` to see what would follow.')),
      },
      { ...CLOSED, description: 'What can be done next.' },
    ),
  ),
  isDecidedByScore: Type.Boolean({ description: 'Whether scores decide, so that they are worth a look.' }),
  members: Type.Array(
    Type.Object(
      {
        resource: text('A primitive, or an instance as `id:N`.'),
        currentRole: Role,
        currentNodes: texts,
        nextRole: Role,
        nextNode: Nullable(Type.String()),
        managed: Type.Boolean(),
        candidates: Type.Array(Type.Ref('CandidateReasons'), { description: 'The best first.' }),
      },
      CLOSED,
    ),
  ),
  promotions: Type.Array(Type.Ref('CandidateReasons'), {
    description: 'What decides the promotion of each instance of a promotable clone, the best first.',
  }),
};

export const WhyAnswerSchema = Type.Object(
  {
    ...EXPLANATION,
    actions: Type.Array(
      Type.Object(
        {
          action: Type.String(),
          kind: Type.String(),
          sentence: text('What is done.'),
          purpose: text('What it is done for.'),
          waitsFor: Type.Array(Type.String(), {
            description: 'What must have ended before; empty: it begins at once.',
          }),
        },
        CLOSED,
      ),
      { description: 'Fencing that its actions wait for, then the actions on it.' },
    ),
    orders: Type.Array(Type.String(), { description: 'What the order constraints that name it ask for.' }),
  },
  { $id: 'WhyAnswer', ...CLOSED },
);

export const WhyNotAnswerSchema = Type.Object(
  {
    ...EXPLANATION,
    node: Type.String(),
    role: Nullable(Type.String()),
    isAssigned: Type.Boolean({ description: 'Whether it is to be there after all.' }),
  },
  { $id: 'WhyNotAnswer', ...CLOSED },
);

export const WhatIfAnswerSchema = Type.Object(
  {
    assumed: Type.Array(Type.String(), { description: 'The assumptions as they were understood.' }),
    differences: Type.Array(
      Type.Object(
        {
          resource: Type.String(),
          before: Type.String(),
          after: Type.String(),
          runsBefore: Type.Boolean({ description: 'True if every member runs on some node without the assumptions.' }),
          runsAfter: Type.Boolean({ description: 'True if every member runs on some node with the assumptions.' }),
        },
        CLOSED,
      ),
      { description: 'Where resources would be, compared with the plan of the cluster as it is.' },
    ),
    changes: Type.Array(Type.String(), { description: 'All that would be done, a sentence each.' }),
    summary: Type.Array(
      Type.Object(
        {
          verb: Type.String(),
          resource: Nullable(Type.String()),
          node: Nullable(Type.String()),
          fenceOperation: Nullable(Type.String()),
          fromRole: Nullable(Type.String()),
          fromNode: Nullable(Type.String()),
          toRole: Nullable(Type.String()),
          toNode: Nullable(Type.String()),
          blocked: Type.Boolean(),
          reason: Nullable(Type.String()),
        },
        CLOSED,
      ),
      { description: 'The same for programs.' },
    ),
    blocked: Type.Array(Type.Object({ resource: Type.String(), sentence: Type.String() }, CLOSED)),
  },
  { $id: 'WhatIfAnswer', ...CLOSED },
);
