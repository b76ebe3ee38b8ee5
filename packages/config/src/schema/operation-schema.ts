/** The schema of a resource's `operations`. */
import { Type } from 'typebox';
import { Duration, Entries, Mapping, OneOf, VerbatimText } from './schema-vocabulary.ts';

const DAY = 86_400_000;

const OperationTimeout = Duration(
  "The operation's timeout. Default: the longer of the agent's recommendation and defaults.operation-timeout.",
  100,
  DAY,
);

const common = {
  timeout: Type.Optional(OperationTimeout),
  parameters: Type.Optional(
    Entries('attribute-name', VerbatimText, "Agent parameters for this operation only. They override the resource's."),
  ),
};

const delay = {
  'start-delay': Type.Optional(Duration('How long the node waits before it first runs the operation.', 0, DAY)),
};

const ON_FAIL = ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence'] as const;

const Operation = Mapping({
  ...common,
  'on-fail': Type.Optional(OneOf(ON_FAIL, 'What the cluster does if this operation fails. Default: `restart`.')),
});

const Stop = Mapping({
  ...common,
  'on-fail': Type.Optional(
    OneOf(
      ['ignore', 'block', 'fence'],
      'The response to a failed stop. Default: `fence`, or `block` if fencing is disabled.',
    ),
  ),
});

const Monitor = Mapping({
  interval: Duration('The monitor interval.', 100, DAY),
  ...common,
  role: Type.Optional(
    OneOf(
      ['Started', 'Promoted', 'Unpromoted', 'Stopped'],
      'The role to monitor. Default: any active role. `Stopped` checks the nodes where the resource must not be running.',
    ),
  ),
  'on-fail': Type.Optional(OneOf(ON_FAIL, 'What the cluster does if this monitor fails. Default: `restart`.')),
  ...delay,
  'interval-origin': Type.Optional(
    Duration('Runs the monitor this long after midnight UTC, and at whole intervals from then.', 0, DAY),
  ),
  'check-level': Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: 1000,
      description: 'The monitor depth (OCF_CHECK_LEVEL), as defined by the agent.',
    }),
  ),
});

export const Operations = Mapping({
  start: Type.Optional(Mapping({ ...Operation.properties, ...delay }, { description: 'The start operation.' })),
  stop: Type.Optional(Mapping(Stop.properties, { description: 'The stop operation.' })),
  promote: Type.Optional(Mapping({ ...Operation.properties, ...delay }, { description: 'The promote operation.' })),
  demote: Type.Optional(Mapping(Operation.properties, { description: 'The demote operation.' })),
  notify: Type.Optional(Mapping(common, { description: 'The clone notification operation.' })),
  'migrate-to': Type.Optional(
    Mapping(common, { description: 'The live migration step on the source node. Experimental.' }),
  ),
  'migrate-from': Type.Optional(
    Mapping(common, { description: 'The live migration step on the target node. Experimental.' }),
  ),
  probe: Type.Optional(
    Mapping(
      {
        timeout: Type.Optional(
          Duration("The probe's timeout. Default: the longest timeout of the monitors.", 100, DAY),
        ),
      },
      { description: 'The one-time check of whether the resource runs on a node.' },
    ),
  ),
  monitor: Type.Optional(
    Type.Union([
      Type.Array(Monitor, {
        description:
          'The recurring monitors. Default: those that the agent recommends. An empty list disables monitoring.',
      }),
      Monitor,
    ]),
  ),
});
