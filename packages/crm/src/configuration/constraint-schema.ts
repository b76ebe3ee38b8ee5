/** The schema of the `constraints` section. */
import { Type } from 'typebox';
import { SCORE_INFINITY } from './cluster-configuration.ts';
import { Mapping, OneOf, Text } from './schema-vocabulary.ts';

const Score = Type.Union([Type.Integer({ minimum: 0, maximum: SCORE_INFINITY - 1 }), Type.Literal('must')], {
  description: 'How strongly: it is weighed against stickiness. 50 by default.',
});

const CollectiveScore = Type.Union([Type.Integer({ minimum: 1, maximum: SCORE_INFINITY - 1 }), Type.Literal('must')], {
  description: 'How strongly: it is weighed against other scores. `must` by default: else it does not run.',
});

/** The hint for a `role` key. In Nyx, the role is written before the resource name. */
const roleOf = (key: string): string => `Write the role before the name: \`${key}: promoted NAME\`.`;

/** One resource or a list of them. The constraint applies to each resource separately. */
const Subjects = Type.Union([
  Text('resource-reference', 'A resource, such as `web` or `promoted data`.'),
  Type.Array(Text('resource-reference', 'A resource.'), {
    minItems: 1,
    description: 'Several resources; each is meant by itself.',
  }),
]);

const Location = Mapping(
  {
    locate: Subjects,
    prefer: Type.Optional(Text('nodes', 'A node, or a condition such as `rack = a`, that it shall rather run on.')),
    avoid: Type.Optional(
      Text(
        'nodes',
        'A node, or a condition such as `pingd < 1`, that it does not run on unless preferences outweigh this; with `must`: never.',
      ),
    ),
    score: Type.Optional(Score),
    'score-attribute': Type.Optional(
      Text('attribute-name', 'The attribute of each node that has the score, in place of `score`.'),
    ),
    discovery: Type.Optional(
      OneOf(
        ['always', 'never', 'exclusive'],
        'Where it is looked whether it runs: everywhere (`always`, the default), not on these nodes, or on these alone.',
      ),
    ),
  },
  { description: 'Where a resource runs.', nyx: { chosenBy: 'locate', keysInstead: { role: roleOf('locate') } } },
);

const SameAttribute = Type.Optional(
  Text('attribute-name', 'Nodes that have the same value of this attribute count as one.'),
);

const Influence = Type.Optional(
  Type.Boolean({
    description: 'Whether the other moves for the failures of the first. By default where the first is `critical`.',
  }),
);

const Colocation = Mapping(
  {
    colocate: Subjects,
    with: Text('resource-reference', 'The resource on whose node it runs. That one is placed first.'),
    score: Type.Optional(CollectiveScore),
    by: SameAttribute,
    influence: Influence,
  },
  {
    description: 'Two resources on one node.',
    nyx: { chosenBy: 'colocate', keysInstead: { role: roleOf('colocate'), 'with-role': roleOf('with') } },
  },
);

const Separation = Mapping(
  {
    separate: Subjects,
    from: Text('resource-reference', 'The resource on whose node it does not run. That one is placed first.'),
    score: Type.Optional(CollectiveScore),
    by: SameAttribute,
    influence: Influence,
  },
  {
    description: 'Two resources on different nodes.',
    nyx: { chosenBy: 'separate', keysInstead: { role: roleOf('separate'), 'from-role': roleOf('from') } },
  },
);

const Step = Text('ordered-step', 'What is done to which resource, such as `start web` or `promote data`.');

const Order = Mapping(
  {
    order: Type.Array(
      Type.Union([
        Step,
        Type.Array(Step, { minItems: 1, description: 'Steps between which there is no order.' }),
        Mapping({
          any: Type.Array(Step, { minItems: 1, description: 'Steps of which one is enough for what comes after.' }),
        }),
      ]),
      { minItems: 2, description: 'What comes after what.' },
    ),
    kind: Type.Optional(
      OneOf(
        ['mandatory', 'optional', 'serialize'],
        'Whether each step needs the one before it; or it only comes after it where both are done; or they never overlap. `mandatory` by default.',
      ),
    ),
    symmetrical: Type.Optional(
      Type.Boolean({ description: 'Whether the reverse holds for the reverse steps. `true` unless `serialize`.' }),
    ),
  },
  { description: 'What starts or stops after what.', nyx: { chosenBy: 'order' } },
);

const Ticket = Mapping(
  {
    ticket: Text('attribute-name', 'The ticket: something that one of several sites has.'),
    allows: Subjects,
    'on-loss': Type.Optional(
      OneOf(
        ['stop', 'demote', 'fence', 'freeze'],
        'What follows when the ticket is gone: `stop` by default; `fence` isolates the nodes on which it runs; `freeze` leaves it.',
      ),
    ),
  },
  { description: 'What runs only while a ticket is granted.', nyx: { chosenBy: 'ticket' } },
);

export const Constraint = Type.Union([Location, Colocation, Separation, Order, Ticket]);
