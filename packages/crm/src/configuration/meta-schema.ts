/** The schema of resource meta attributes. See `document-schema.ts`. */
import { Type } from 'typebox';
import { SCORE_INFINITY } from './cluster-configuration.ts';
import { Duration, Entries, Mapping, OneOf } from './schema-vocabulary.ts';

const SECOND = 1000;
const DAY = 86_400_000;

const lasting = {
  priority: Type.Optional(
    Type.Integer({
      minimum: -SCORE_INFINITY,
      maximum: SCORE_INFINITY,
      description: 'Who goes first where not all can run. 0 by default.',
    }),
  ),
  stickiness: Type.Optional(
    Type.Union([Type.Integer({ minimum: 0, maximum: SCORE_INFINITY }), Type.Literal('must')], {
      description: 'How strongly it stays where it is. 100 by default.',
    }),
  ),
  'migration-threshold': Type.Optional(
    Type.Union([Type.Integer({ minimum: 1, maximum: SCORE_INFINITY - 1 }), Type.Literal('never')], {
      description: 'The number of failures on a node after which it moves. 3 by default.',
    }),
  ),
  'failure-timeout': Type.Optional(
    Type.Union([Duration('', SECOND, 49 * DAY), Type.Literal('never')], {
      description: 'How long after the last failure the failures are forgotten. 1h by default.',
    }),
  ),
  'target-role': Type.Optional(
    OneOf(
      ['Started', 'Unpromoted', 'Stopped'],
      'Whether it shall run, and whether it may be promoted. `Started` by default.',
    ),
  ),
  'is-managed': Type.Optional(
    Type.Boolean({ description: 'False: it is watched, and never started or stopped. True by default.' }),
  ),
  maintenance: Type.Optional(
    Type.Boolean({ description: 'True: it is left alone, neither started, stopped nor watched. False by default.' }),
  ),
  critical: Type.Optional(
    Type.Boolean({
      description: 'False: it stops rather than have what it runs with move for its failures. True by default.',
    }),
  ),
  requires: Type.Optional(
    OneOf(
      ['nothing', 'quorum', 'fencing', 'unfencing'],
      'What has to be so before it starts: the partition has quorum, lost nodes are isolated, its own node is not cut off. `fencing` by default, and `unfencing` where a device has `unfence`.',
    ),
  ),
  'multiple-active': Type.Optional(
    OneOf(
      ['stop-start', 'stop-unexpected', 'stop-only', 'block'],
      'What is done where it is found running more often than it may. `stop-start` by default: everywhere stopped, then started once.',
    ),
  ),
  'live-migration': Type.Optional(
    Type.Boolean({ description: 'True: it moves without a stop, where its agent can do that. False by default.' }),
  ),
  'built-in': Type.Optional(
    Type.Boolean({
      description: 'False: the script of its agent runs, also where Nyx has the agent built in. True by default.',
    }),
  ),
};
const {
  'target-role': _role,
  'is-managed': _managed,
  maintenance: _maintenance,
  'built-in': _builtIn,
  ...timed
} = lasting;
const MAINTENANCE_INSTEAD = 'Say it when it is to be so: `nyxctl maintenance on`.';

/** The meta attributes, which can be set on resources and under `defaults`. */
export const meta = {
  ...lasting,
  when: Type.Optional(
    Entries(
      'time-condition',
      Mapping(timed, {
        nyx: {
          keysInstead: {
            'target-role': 'Write a constraint: `{ locate: NAME, avoid: hours 8-17, score: must }`.',
            'is-managed': MAINTENANCE_INSTEAD,
            maintenance: MAINTENANCE_INSTEAD,
            'built-in': 'Write it outside of `when`: it holds at all times.',
            parameters: 'Write them under `parameters-on`, by the same condition.',
          },
        },
      }),
      'What is otherwise at some times, by condition: `{ weekdays 6: { stickiness: 0 } }`. The last that holds has the say.',
    ),
  ),
};
