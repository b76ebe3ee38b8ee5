/**
 * The health of the cluster and of each service, as the manager computes it. The CLI, the console, alerts and metrics
 * display these values and derive none of their own.
 */

import { type Static, Type } from 'typebox';
import { Named, Nullable } from './schema-vocabulary.ts';

export const HealthState = Type.Union([
  Type.Literal('healthy', { description: 'Running, and every problem is acknowledged.' }),
  Type.Literal('degraded', { description: 'Running, with a problem that needs attention.' }),
  Type.Literal('no-redundancy', { description: 'Running, but it would not fail over if its node failed now.' }),
  Type.Literal('down', { description: 'It should be running and is not.' }),
  Type.Literal('unknown', { description: 'This node cannot tell whether it is running.' }),
  Type.Literal('stopped', { description: 'Stopped on purpose, by an operator or by the configuration.' }),
  Type.Literal('maintenance', { description: 'Monitoring and failover are paused.' }),
]);
export type HealthState = Static<typeof HealthState>;

export const HealthSeverity = Type.Union(
  [Type.Literal('ok'), Type.Literal('warning'), Type.Literal('critical'), Type.Literal('unknown')],
  { description: 'The result for a monitoring system. It also selects the color.' },
);
export type HealthSeverity = Static<typeof HealthSeverity>;

const OptionalText = (description: string) => Nullable(Type.String(), { description });

/** The command of a next step, for clients that offer it as a button. */
export const StepAction = Type.Object({
  type: Type.Union([
    Type.Literal('start'),
    Type.Literal('restart'),
    Type.Literal('cleanup'),
    Type.Literal('unstandby'),
    Type.Literal('power-on'),
    Type.Literal('fence'),
    Type.Literal('end-maintenance'),
    Type.Literal('test-fencing'),
    Type.Literal('recover', { description: 'Show the evidence and the choices that `nyxctl recover` shows.' }),
    Type.Literal('explain', { description: 'Show the details of the resource or node.' }),
  ]),
  resource: Nullable(Type.String()),
  node: Nullable(Type.String()),
});
export type StepAction = Static<typeof StepAction>;

const AdvisedCommand = Type.Object({
  line: Type.String({
    description: 'A line for a shell of root. A word in capitals stands for a value that Nyx does not know.',
  }),
  hosts: Type.Array(Type.String(), {
    description: 'The nodes to run it on, on each of them. Empty if only the text can describe the host.',
  }),
});

const AdvisedStep = Type.Object({
  text: Type.String({ description: 'The instruction, including its commands and their conditions.' }),
  commands: Type.Array(AdvisedCommand, {
    description: 'The commands to run, in the order of the text. They can be alternatives, so never run them unread.',
  }),
});

export const NextStep = Type.Object({
  text: Type.String({ description: 'What the operator should do, including the `nyxctl` command if there is one.' }),
  steps: Type.Array(AdvisedStep, { description: 'The same text as one or more steps, to be taken in this order.' }),
  action: Nullable(StepAction),
});
export type NextStep = Static<typeof NextStep>;

export const Countdown = Type.Object(
  {
    label: Type.String({ description: 'What the remaining time is, such as `Time until fencing`.' }),
    endsAt: Type.String({ format: 'date-time', description: 'An estimate. The wait can end earlier, or begin again.' }),
  },
  { description: 'Set while Nyx waits before it acts by itself.' },
);
export type Countdown = Static<typeof Countdown>;

/** One reason why the cluster is not healthy. */
export const HealthProblem = Type.Object({
  id: Type.String({ description: 'Identifies the cause. It is the same on every node and in every language.' }),
  state: HealthState,
  severity: HealthSeverity,
  code: Nullable(Type.String({ description: 'The code in the error catalog, if the problem has one.' })),
  summary: Type.String({ description: 'What is wrong, in one short sentence.' }),
  cause: OptionalText('Why, if the summary does not say it. An error from an agent appears only here.'),
  countdown: Nullable(Countdown),
  nextStep: Nullable(NextStep),
  details: Nullable(Type.String({ description: 'Further causes, alternatives and risks, to show on request.' })),
  services: Type.Array(Type.String(), { description: 'The affected services.' }),
  nodes: Type.Array(Type.String(), { description: 'The affected nodes.' }),
  failure: Nullable(
    Type.Object(
      { resource: Type.String(), node: Type.String(), operation: Type.String() },
      { description: 'The failed operation that `cause` describes.' },
    ),
  ),
  acknowledgeable: Type.Boolean(),
  acknowledgment: Nullable(
    Type.Object({ by: Type.String(), reason: Type.String(), at: Type.String({ format: 'date-time' }) }),
  ),
});
export type HealthProblem = Static<typeof HealthProblem>;

/** What clients use, together with the resources that it depends on. */
export const ServiceStatus = Named('ServiceStatus', {
  id: Type.String({ description: 'The id of a top-level primitive, group or clone.' }),
  state: HealthState,
  severity: HealthSeverity,
  resources: Type.Array(Type.String(), { description: 'Its own entries of `resources`, in start order.' }),
  dependencies: Type.Array(Type.String(), { description: 'The other entries of `resources` that it needs.' }),
  nodes: Type.Array(Type.String(), { description: 'Where it runs or is promoted, or was last seen if unknown.' }),
  addresses: Type.Array(Type.String(), { description: 'Its floating addresses, if it has any.' }),
  since: Nullable(Type.String({ format: 'date-time', description: 'Since when it has been running there.' })),
  failCount: Type.Integer({ description: 'The sum over its resources and dependencies on all nodes.' }),
  takeoverNode: OptionalText('The node that would take it over if its node failed now.'),
  cause: OptionalText('Why it is not healthy.'),
  nextStep: Nullable(NextStep),
});
export type ServiceStatus = Static<typeof ServiceStatus>;

export const ClusterVerdict = Named('ClusterVerdict', {
  state: HealthState,
  severity: HealthSeverity,
  headline: Type.String({ description: 'Whether the services are running, and where, in one short sentence.' }),
  takeover: OptionalText(
    'What happens if a node fails now. Null unless a takeover is expected, or depends on an agent.',
  ),
  problems: Type.Array(HealthProblem, {
    description: 'The most urgent first and acknowledged ones last. The first has the cause and the next step.',
  }),
});
export type ClusterVerdict = Static<typeof ClusterVerdict>;
