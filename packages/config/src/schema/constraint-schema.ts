/** The schema of the `constraints` section. */

import { t } from '@nyx/foundation';
import { Type } from 'typebox';
import { SCORE_INFINITY } from '../model/cluster-configuration.ts';
import { Flag, Mapping, OneOf, Text } from './schema-vocabulary.ts';

const Score = Type.Union([Type.Integer({ minimum: 0, maximum: SCORE_INFINITY - 1 }), Type.Literal('must')], {
  description: 'The score of the location preference, which is weighed against stickiness. Default: 50.',
});

const CollectiveScore = Type.Union([Type.Integer({ minimum: 1, maximum: SCORE_INFINITY - 1 }), Type.Literal('must')], {
  description:
    'The strength of the constraint. Default: `must`, which stops the resource if the constraint cannot be met.',
});

/** The hint for a `role` key. In Nyx, the role is written before the resource name. */
const roleOf = (key: string) => (): string => t`Write the role before the name: \`${key}: promoted NAME\`.`;

/** One resource or a list of them. The constraint applies to each resource separately. */
const Subjects = Type.Union([
  Text('resource-reference', 'A resource, such as `web` or `promoted data`.'),
  Type.Array(Text('resource-reference', 'A resource that the constraint applies to.'), {
    minItems: 1,
    description: 'Several resources. The constraint applies to each one separately.',
  }),
]);

const Location = Mapping(
  {
    locate: Subjects,
    prefer: Type.Optional(
      Text('nodes', 'The preferred node, or a condition such as `rack = a` that selects the preferred nodes.'),
    ),
    avoid: Type.Optional(
      Text(
        'nodes',
        'A node to avoid, or a condition such as `pingd < 1`. The resource runs there only if preferences outweigh this score, and never with `must`.',
      ),
    ),
    score: Type.Optional(Score),
    'score-attribute': Type.Optional(
      Text('attribute-name', 'A node attribute that supplies the score, instead of `score`.'),
    ),
    discovery: Type.Optional(
      OneOf(
        ['always', 'never', 'exclusive'],
        'Where to probe for the resource: on all nodes (`always`, the default), not on these nodes (`never`), or only on these nodes (`exclusive`).',
      ),
    ),
  },
  {
    description: 'A location constraint: the nodes that a resource prefers or avoids.',
    nyx: { chosenBy: 'locate', keysInstead: { role: roleOf('locate') } },
  },
);

const SameAttribute = Type.Optional(
  Text(
    'attribute-name',
    'For this colocation, nodes with the same value of this node attribute count as one location.',
  ),
);

const Influence = Flag(
  'Whether failures of the dependent resource can move the resource that it is colocated with. Default: true if the dependent resource is `critical`.',
);

const Colocation = Mapping(
  {
    colocate: Subjects,
    with: Text(
      'resource-reference',
      'The resource on whose node the dependent resource runs. It is placed before the dependent resource.',
    ),
    score: Type.Optional(CollectiveScore),
    by: SameAttribute,
    influence: Influence,
  },
  {
    description: 'A colocation constraint: keeps two resources on the same node.',
    nyx: { chosenBy: 'colocate', keysInstead: { role: roleOf('colocate'), 'with-role': roleOf('with') } },
  },
);

const Separation = Mapping(
  {
    separate: Subjects,
    from: Text(
      'resource-reference',
      'The resource whose node the dependent resource avoids. It is placed before the dependent resource.',
    ),
    score: Type.Optional(CollectiveScore),
    by: SameAttribute,
    influence: Influence,
  },
  {
    description: 'An anti-colocation constraint: keeps two resources on different nodes.',
    nyx: { chosenBy: 'separate', keysInstead: { role: roleOf('separate'), 'from-role': roleOf('from') } },
  },
);

const Step = Text('ordered-step', 'An action and a resource, such as `start web` or `promote data`.');

const Order = Mapping(
  {
    order: Type.Array(
      Type.Union([
        Step,
        Type.Array(Step, {
          minItems: 1,
          description: 'Steps of an order constraint that are not ordered among themselves.',
        }),
        Mapping({
          any: Type.Array(Step, {
            minItems: 1,
            description: 'A set of steps of which only one must complete before the next step in the order runs.',
          }),
        }),
      ]),
      {
        minItems: 2,
        description: 'The steps of the order constraint, such as `start web`, in the order in which they run.',
      },
    ),
    kind: Type.Optional(
      OneOf(
        ['mandatory', 'optional', 'serialize'],
        '`mandatory` (the default): each step requires the previous one. `optional`: the order applies only if both steps are scheduled. `serialize`: the steps never overlap.',
      ),
    ),
    symmetrical: Flag(
      'Whether the opposite actions (such as stop for start) run in reverse order. Default: true, except with `serialize`.',
    ),
  },
  { description: 'An order constraint: the sequence in which resources start or stop.', nyx: { chosenBy: 'order' } },
);

export const Constraint = Type.Union([Location, Colocation, Separation, Order]);
