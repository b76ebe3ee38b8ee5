/** The result of a dry run: the actions that a new configuration or another command would cause. */

import type { Consequences } from '@nyx/scheduler';
import { type Static, Type } from 'typebox';
import type { ConfigurationCheck } from './configuration-check.ts';
import { Closed, Named, Nullable } from './schema-vocabulary.ts';

const Refused = Closed({ code: Type.String(), message: Type.String(), remedy: Type.String() });

export const CommandRefusals = Type.Array(Nullable(Refused), {
  description: 'For each command, the error that it would get now, or null if it would be accepted.',
});
export type CommandRefusals = Static<typeof CommandRefusals>;

export const CommandPlan = Closed({
  changes: Type.Array(
    Closed({
      sentence: Type.String({
        description: 'What would happen to one service or node, with the reason.',
      }),
      interrupts: Type.Boolean({ description: 'True if an action stops a running resource, even briefly.' }),
      actions: Nullable(
        Type.Array(Type.String(), {
          description: 'The action of each resource, if the sentence summarizes several.',
        }),
      ),
    }),
    {
      description:
        'The additional actions that the configuration change would cause, with fencing actions listed first.',
    },
  ),
  blocked: Type.Array(Closed({ resource: Type.String(), sentence: Type.String() }), {
    description: 'The resources that are not blocked now but would be after the configuration change.',
  }),
  uncertainty: Nullable(Type.String({ description: 'Why the real actions may differ.' })),
  removedAddresses: Type.Array(Type.String(), {
    description: 'The active floating addresses that no node would have afterward.',
  }),
});
export type CommandPlan = Consequences;

export const ConfigurationPlan = Named('ConfigurationPlan', {
  changed: Nullable(Type.Boolean(), {
    description:
      'Whether applying the configuration would create a version; null if it is invalid or would be refused.',
  }),
  version: Type.Integer({
    description:
      'The current configuration version. Pass it as `base` to apply the change only if the configuration is still the same.',
  }),
  check: Type.Ref('ConfigurationCheck'),
  refusal: Nullable(Refused, {
    description: 'Why the configuration would be refused even though it is valid; null if there is no such reason.',
  }),
  consequences: Nullable(CommandPlan, {
    description: 'The predicted effects of applying the configuration; null if it is invalid or would be refused.',
  }),
  restartKeys: Type.Array(Type.String(), {
    description: 'The changed keys that take effect only when `nyxd` has been restarted on each node.',
  }),
  validated: Nullable(
    Type.Array(Type.String(), {
      description: 'Only after a validation by agents: the resources whose agents accepted or rejected the parameters.',
    }),
  ),
  unvalidated: Nullable(
    Type.Array(Type.String(), { description: 'The other new or changed resources that may run on this node.' }),
  ),
});
export interface ConfigurationPlan {
  readonly changed: boolean | null;
  readonly version: number;
  readonly check: ConfigurationCheck;
  readonly refusal: Static<typeof Refused> | null;
  readonly consequences: Consequences | null;
  readonly restartKeys: readonly string[];
  readonly validated: readonly string[] | null;
  readonly unvalidated: readonly string[] | null;
}
