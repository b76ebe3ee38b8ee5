/** The result of a dry run: the actions that a new configuration or another command would cause. */
import type { Consequences } from '@nyx/scheduler';
import { type Static, Type } from 'typebox';
import type { ConfigurationCheck } from './configuration-check.ts';

const CLOSED = { additionalProperties: false } as const;

const Refused = Type.Object({ code: Type.String(), message: Type.String(), remedy: Type.String() }, CLOSED);

export const CommandPlan = Type.Object(
  {
    changes: Type.Array(
      Type.Object(
        {
          sentence: Type.String({ description: 'What would be done, and why.' }),
          interrupts: Type.Boolean({ description: 'Something that runs would end, if only for a moment.' }),
        },
        CLOSED,
      ),
      { description: 'What would be done and would not be done otherwise, fencing first.' },
    ),
    blocked: Type.Array(Type.Object({ resource: Type.String(), sentence: Type.String() }, CLOSED), {
      description: 'What would be wanted and could not be done, and is not so already.',
    }),
  },
  CLOSED,
);
export type CommandPlan = Consequences;

export const ConfigurationPlan = Type.Object(
  {
    version: Type.Integer({
      description: 'The version in force now: given as `base` of the change, it holds the cluster to this plan.',
    }),
    check: Type.Ref('ConfigurationCheck'),
    refusal: Type.Union([Refused, Type.Null()], {
      description: 'Why the document would not come into force, although nothing is wrong with it.',
    }),
    consequences: Type.Union([CommandPlan, Type.Null()], { description: 'Null where it would not come into force.' }),
  },
  { $id: 'ConfigurationPlan', ...CLOSED },
);
export interface ConfigurationPlan {
  readonly version: number;
  readonly check: ConfigurationCheck;
  readonly refusal: Static<typeof Refused> | null;
  readonly consequences: Consequences | null;
}
