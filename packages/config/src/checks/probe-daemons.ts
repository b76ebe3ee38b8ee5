/**
 * Finds resources whose agent cannot probe without a daemon that the cluster itself starts and stops.
 *
 * The cluster probes every resource on every node, also where that daemon is stopped. Such an agent fails the probe and
 * the stop that follows, so the node is fenced. No order or clone helps: a node in standby runs no clone instance.
 */
import { probeDaemons, t } from '@nyx/foundation';
import { quoted } from '../document/text-forms.ts';
import { agentUses, managedUnits } from './agents.ts';
import type { CheckContext } from './check-context.ts';

export function checkProbeDaemons({ document, places, problems }: CheckContext): void {
  const managed = new Set(managedUnits(document));
  for (const { path, agent } of agentUses(document)) {
    const units = probeDaemons(agent).filter((unit) => managed.has(unit));
    const [unit] = units;
    if (unit === undefined) continue;
    problems.report(places.value([...path, 'agent']), {
      code: 'NYX_CONFIG_PROBE_NEEDS_DAEMON',
      message: t`the probe of ${quoted(agent)} needs ${unit}, which is a cluster resource, so a node on which that unit is stopped can be fenced`,
      remedy: t`Remove the resources for ${units.join(', ')}, and then run \`systemctl enable --now ${units.join(' ')}\` on every node.`,
    });
  }
}
