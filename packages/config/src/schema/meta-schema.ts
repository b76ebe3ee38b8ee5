/** The schema of resource meta attributes. See `document-schema.ts`. */
import { t } from '@nyx/foundation';
import { Type } from 'typebox';
import { SCORE_INFINITY } from '../model/cluster-configuration.ts';
import { Duration, Entries, Mapping, OneOf } from './schema-vocabulary.ts';

const SECOND = 1000;
const DAY = 86_400_000;

const lasting = {
  priority: Type.Optional(
    Type.Integer({
      minimum: -SCORE_INFINITY,
      maximum: SCORE_INFINITY,
      description: 'If not all resources can run, those with a higher priority are placed first. Default: 0.',
    }),
  ),
  stickiness: Type.Optional(
    Type.Union([Type.Integer({ minimum: 0, maximum: SCORE_INFINITY }), Type.Literal('must')], {
      description: 'How strongly the resource prefers to stay on its current node. Default: 100.',
    }),
  ),
  'migration-threshold': Type.Optional(
    Type.Union([Type.Integer({ minimum: 1, maximum: SCORE_INFINITY - 1 }), Type.Literal('never')], {
      description: 'The number of failures on a node after which the resource moves away. Default: 3.',
    }),
  ),
  'failure-timeout': Type.Optional(
    Type.Union([Duration('', SECOND, 49 * DAY), Type.Literal('never')], {
      description: 'How long after the last failure the fail count expires. Default: 1h.',
    }),
  ),
  'target-role': Type.Optional(
    OneOf(
      ['Started', 'Unpromoted', 'Stopped'],
      'Whether the resource should run, and whether it may be promoted. Default: `Started`.',
    ),
  ),
  'is-managed': Type.Optional(
    Type.Boolean({ description: 'If false, the resource is monitored but never started or stopped. Default: true.' }),
  ),
  maintenance: Type.Optional(
    Type.Boolean({ description: 'If true, the resource is not started, stopped or monitored. Default: false.' }),
  ),
  critical: Type.Optional(
    Type.Boolean({
      description:
        'If false, a failing resource stops instead of making the resources that it is colocated with move. Default: true.',
    }),
  ),
  requires: Type.Optional(
    OneOf(
      ['nothing', 'quorum', 'fencing', 'unfencing'],
      'The precondition for a start: `nothing`, `quorum`, `fencing` of lost nodes, or `unfencing` of its own node. Default: `fencing`, or `unfencing` if a device has `unfence`.',
    ),
  ),
  'multiple-active': Type.Optional(
    OneOf(
      ['stop-start', 'stop-unexpected', 'stop-only', 'block'],
      'What to do if the resource is active on too many nodes. Default: `stop-start` (stop it everywhere, then start it once).',
    ),
  ),
  'live-migration': Type.Optional(
    Type.Boolean({
      description:
        'If true, the resource is live-migrated instead of stopped and restarted, if its agent supports that. Default: false.',
    }),
  ),
  'built-in': Type.Optional(
    Type.Boolean({
      description: "If false, the agent's script runs even if Nyx has a built-in implementation. Default: true.",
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
const useMaintenance = (): string =>
  t`This setting cannot vary with time. Run \`nyxctl maintenance on\` when you need maintenance mode.`;

/** The meta attributes, which can be set on resources and under `defaults`. */
export const meta = {
  ...lasting,
  when: Type.Optional(
    Entries(
      'time-condition',
      Mapping(timed, {
        nyx: {
          keysInstead: {
            'target-role': () => t`Write a constraint: \`{ locate: NAME, avoid: hours 8-17, score: must }\`.`,
            'is-managed': useMaintenance,
            maintenance: useMaintenance,
            'built-in': () => t`Move this setting out of \`when\`. It cannot vary with time.`,
            parameters: () => t`Write time-dependent parameters under \`parameters-on\`, with the same condition.`,
          },
        },
      }),
      'Time-dependent overrides, by condition, such as `{ weekdays 6: { stickiness: 0 } }`. If several match, the last one wins.',
    ),
  ),
};
