/** The result of a dry run: the actions that a new configuration or another command would cause. */
import type { Consequences } from '@nyx/scheduler';
import { type Static, Type } from 'typebox';
import type { ConfigurationCheck } from './configuration-check.ts';

const CLOSED = { additionalProperties: false } as const;

const Refused = Type.Object({ code: Type.String(), message: Type.String(), remedy: Type.String() }, CLOSED);

export const CommandRefusals = Type.Array(Type.Union([Refused, Type.Null()]), {
  description: 'For each command, the error that it would get now, or null if it would be accepted.',
});
export type CommandRefusals = Static<typeof CommandRefusals>;

export const CommandPlan = Type.Object(
  {
    changes: Type.Array(
      Type.Object(
        {
          sentence: Type.String({
            description: 'What would happen to one service or node, with the reason.',
          }),
          interrupts: Type.Boolean({ description: 'True if an action stops a running resource, even briefly.' }),
          actions: Type.Optional(
            Type.Array(Type.String(), {
              description: 'The action of each resource, if the sentence summarizes several.',
            }),
          ),
        },
        CLOSED,
      ),
      {
        description:
          'The additional actions that the configuration change would cause, with fencing actions listed first.',
      },
    ),
    blocked: Type.Array(Type.Object({ resource: Type.String(), sentence: Type.String() }, CLOSED), {
      description: 'The resources that are not blocked now but would be after the configuration change.',
    }),
    uncertainty: Type.Optional(Type.String({ description: 'Why the real actions may differ.' })),
  },
  CLOSED,
);
export type CommandPlan = Consequences;

export const ConfigurationPlan = Type.Object(
  {
    changed: Type.Union([Type.Boolean(), Type.Null()], {
      description:
        'Whether applying the configuration would create a version; null if it is invalid or would be refused.',
    }),
    version: Type.Integer({
      description:
        'The current configuration version. Pass it as `base` to apply the change only if the configuration is still the same.',
    }),
    check: Type.Ref('ConfigurationCheck'),
    refusal: Type.Union([Refused, Type.Null()], {
      description: 'Why the configuration would be refused even though it is valid; null if there is no such reason.',
    }),
    consequences: Type.Union([CommandPlan, Type.Null()], {
      description: 'The predicted effects of applying the configuration; null if it is invalid or would be refused.',
    }),
  },
  { $id: 'ConfigurationPlan', ...CLOSED },
);
export interface ConfigurationPlan {
  readonly changed: boolean | null;
  readonly version: number;
  readonly check: ConfigurationCheck;
  readonly refusal: Static<typeof Refused> | null;
  readonly consequences: Consequences | null;
}
