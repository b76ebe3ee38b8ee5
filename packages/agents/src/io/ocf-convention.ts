/**
 * Resource agents of class `ocf`: executables at `OCF_ROOT/resource.d/PROVIDER/TYPE`.
 *
 * Follows the OCF resource agent API 1.1: the action is the only argument, and everything else is passed in the
 * environment.
 */
import { ocfEnvironment } from '../core/ocf-environment.ts';
import { findOcfAgent } from './agent-files.ts';
import type { ProgramConvention } from './program-class.ts';

const partsOf = (agent: string): { readonly provider: string; readonly type: string } => {
  const [, provider = '', type = ''] = agent.split(':');
  return { provider, type };
};

export const ocfConvention = (ocfRoots: readonly string[]): ProgramConvention => ({
  find(agent) {
    const { provider, type } = partsOf(agent);
    return findOcfAgent(ocfRoots, provider, type);
  },
  argument: ({ action }) => action,
  environment: (request, { ocfRoot }, base) =>
    ocfEnvironment(request, { ocfRoot: ocfRoot ?? '', ...partsOf(request.agent) }, base),
  exitCode: (_, exitCode) => exitCode,
});
