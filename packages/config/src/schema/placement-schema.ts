/** The schema of the `placement` section. */
import { Type } from 'typebox';
import { SCORE_INFINITY } from '../model/cluster-configuration.ts';
import { Mapping, OneOf } from './schema-vocabulary.ts';

const HealthScore = (description: string) =>
  Type.Optional(
    Type.Union([Type.Integer({ minimum: 1 - SCORE_INFINITY, maximum: SCORE_INFINITY - 1 }), Type.Literal('never')], {
      description,
    }),
  );

export const Placement = Mapping({
  'opt-in': Type.Optional(
    Type.Boolean({
      description: 'If true, a resource runs only on nodes that a location constraint prefers. Default: false.',
    }),
  ),
  strategy: Type.Optional(
    OneOf(
      ['default', 'utilization', 'minimal', 'balanced'],
      'How node capacity is used: ignored (`default`), enforced (`utilization`), enforced while using few nodes (`minimal`), or enforced while spreading the load (`balanced`).',
    ),
  ),
  health: Type.Optional(
    Mapping(
      {
        strategy: OneOf(
          ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
          'How `#health*` node attributes affect placement. Their values are `red`, `yellow`, `green` or a score.',
        ),
        base: HealthScore('The base health score of every node with the `progressive` strategy. Default: 0.'),
        green: HealthScore('The score of a node health attribute that is `green`. Default: 0.'),
        yellow: HealthScore('The score of a node health attribute that is `yellow`. Default: 0.'),
        red: HealthScore('The score of a node health attribute that is `red`. Default: `never`.'),
      },
      { description: 'Node health settings, which apply to attributes whose names begin with #health.' },
    ),
  ),
});
