/** The result of `nyxctl doctor`: the problems found on the cluster's hosts, and the commands that fix them. */

import { type Static, Type } from 'typebox';
import { Named, Ref } from './schema-vocabulary.ts';

export const HostFinding = Named('HostFinding', {
  kind: Type.String({
    description: 'The type of finding, such as `clock-differs`. For a configuration problem, its error code.',
  }),
  severity: Type.Union([Type.Literal('fault'), Type.Literal('warning'), Type.Literal('hint')], {
    description:
      '`fault`: a failover would fail or cause damage. `warning`: a failover might fail or cause damage. `hint`: informational.',
  }),
  nodes: Type.Array(Type.String(), { description: 'The nodes on which the problem was found.' }),
  message: Type.String({ description: 'The problem and its consequence, in one sentence.' }),
  remedy: Type.String({ description: 'How to fix the problem.' }),
  commands: Type.Array(Type.Object({ node: Type.String(), command: Type.String() }), {
    description:
      'The commands that fix the problem, each with the node to run it on; empty if commands alone cannot fix it.',
  }),
});
export type HostFinding = Static<typeof HostFinding>;

export const Examination = Named('Examination', {
  at: Type.String({ format: 'date-time' }),
  seenBy: Type.String({ description: 'The node that handled the request.' }),
  nodes: Type.Array(Type.String(), { description: 'The nodes that ran the `nyxctl doctor` checks.' }),
  findings: Type.Array(Ref(HostFinding), { description: 'The findings, most severe first.' }),
  passed: Type.Array(Type.String(), {
    description: 'The diagnostic checks that passed, each described in one sentence.',
  }),
});
export type Examination = Static<typeof Examination>;

/** Runs the diagnostic checks of `nyxctl doctor`. */
export interface Doctor {
  /**
   * Makes every member check its own host and its connections to the others. Changes nothing and takes at most 30
   * seconds; concurrent callers share one result. A node that does not respond is reported as a finding. Never rejects.
   */
  examine(): Promise<Examination>;
}
