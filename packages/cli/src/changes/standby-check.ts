/** Asks before a planned move to a node on which a check has failed. Only an operator at a terminal is asked. */
import type { StandbyCheck, StatusView } from '@nyx/contract';
import { printableMessage, withPeriod } from '@nyx/foundation';
import type { CommandContext, GivenOptions } from '../command.ts';

/** Returns whether the command may proceed. `isAffected` selects the checks of the starts that it would cause. */
export async function confirmDestination(
  context: CommandContext,
  options: GivenOptions,
  isAffected: (check: StandbyCheck, status: StatusView) => boolean,
): Promise<boolean> {
  const { terminal } = context;
  if (terminal.confirm === null || options.has('yes') || options.has('json')) return true;
  // The command itself reports a manager that does not answer, or a role that is too low.
  const checks = await context
    .api()
    .checkStandby()
    .catch(() => []);
  const failed = checks.filter(({ result }) => result === 'failed');
  const status = failed.length > 0 && (await context.api().status());
  const affected = failed.filter((check) => status && isAffected(check, status));
  if (affected.length === 0) return true;
  for (const { resource, node, reason } of affected)
    terminal.note(withPeriod(printableMessage(`${resource} would not start on ${node}: ${reason}`)));
  if (await terminal.confirm('The service would be down until Nyx has started it on a working node. Proceed?'))
    return true;
  terminal.note('Nothing was changed.');
  return false;
}

/** Whether the primitive is a part of a service that includes `moved`, and runs on the same node. */
export function movesWith({ resources, services }: StatusView, primitive: string, moved: string): boolean {
  const named = resources.filter(({ id, group }) => id === moved || group === moved);
  const source = resources.find(({ id }) => id === primitive)?.node;
  return (
    named.some(({ node }) => node === source) &&
    services
      .map((service) => [...service.resources, ...service.dependencies])
      .some((parts) => parts.includes(primitive) && named.some(({ id }) => parts.includes(id)))
  );
}
