/** The result of `nyxctl doctor`: the problems found on the cluster's hosts, and the commands that fix them. */
import { type Static, Type } from 'typebox';

export const HostFinding = Type.Object(
  {
    kind: Type.String({
      description: 'What it is about, such as `clock-differs`; of a problem of the configuration its error code.',
    }),
    severity: Type.Union([Type.Literal('fault'), Type.Literal('warning'), Type.Literal('hint')], {
      description: '`fault`: a failover would fail or do harm. `warning`: it could. `hint`: worth knowing.',
    }),
    nodes: Type.Array(Type.String(), { description: 'Where it was seen.' }),
    message: Type.String({ description: 'What is so, and what comes of it, in one sentence.' }),
    remedy: Type.String({ description: 'What to do, in words.' }),
    commands: Type.Array(Type.Object({ node: Type.String(), command: Type.String() }), {
      description: 'What to type, and on which node; empty where no command alone settles it.',
    }),
  },
  { $id: 'HostFinding', additionalProperties: false },
);
export type HostFinding = Static<typeof HostFinding>;

export const Examination = Type.Object(
  {
    at: Type.String({ format: 'date-time' }),
    seenBy: Type.String({ description: 'The node that was asked.' }),
    nodes: Type.Array(Type.String(), { description: 'The nodes that have looked.' }),
    findings: Type.Array(Type.Ref('HostFinding'), { description: 'The worst first.' }),
    passed: Type.Array(Type.String(), { description: 'What was tried and works, in sentences.' }),
  },
  { $id: 'Examination', additionalProperties: false },
);
export interface Examination extends Omit<Static<typeof Examination>, 'findings'> {
  findings: HostFinding[];
}

/** Runs the diagnostic checks of `nyxctl doctor`. */
export interface Doctor {
  /**
   * Makes every member check its own host and its connections to the others. Changes nothing and takes at most 30
   * seconds; concurrent callers share one result. A node that does not respond is reported as a finding. Never rejects.
   */
  examine(): Promise<Examination>;
}
