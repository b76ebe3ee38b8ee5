/** The schema of the `placement` section. */
import { Type } from 'typebox';
import { SCORE_INFINITY } from './cluster-configuration.ts';
import { Mapping, OneOf } from './schema-vocabulary.ts';

const HealthScore = (description: string) =>
  Type.Optional(
    Type.Union([Type.Integer({ minimum: 1 - SCORE_INFINITY, maximum: SCORE_INFINITY - 1 }), Type.Literal('never')], {
      description,
    }),
  );

export const Placement = Mapping({
  'opt-in': Type.Optional(
    Type.Boolean({ description: 'True: resources run only where a constraint prefers them. False by default.' }),
  ),
  strategy: Type.Optional(
    OneOf(
      ['default', 'utilization', 'minimal', 'balanced'],
      'How capacity counts: not at all (`default`); it must suffice (`utilization`); and on few nodes (`minimal`) or spread (`balanced`).',
    ),
  ),
  health: Type.Optional(
    Mapping(
      {
        strategy: OneOf(
          ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
          'What attributes that begin with `#health` do, whose values are `red`, `yellow`, `green` or a score.',
        ),
        base: HealthScore('What is added for each node, with `progressive`. 0 by default.'),
        green: HealthScore('The score of `green`. 0 by default.'),
        yellow: HealthScore('The score of `yellow`. 0 by default.'),
        red: HealthScore('The score of `red`. `never` by default.'),
      },
      { description: 'What attributes that begin with #health do.' },
    ),
  ),
});
