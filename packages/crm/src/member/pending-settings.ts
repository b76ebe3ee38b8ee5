/**
 * The problem that this node's running processes lack a setting of the current configuration, with the procedure that
 * puts it into effect. The listener follows the configuration by itself, and reports its own problems.
 */

import { type ClusterConfiguration, keepsLinks, type LocalPart, localDifferences } from '@nyx/config';
import type { NodeProblem } from '@nyx/contract';
import { inSteps, joinSentences, listedInFull, t } from '@nyx/foundation';
import { wouldHaveQuorum } from '../replicated/rules/authority.ts';
import { warning } from '../reporting/warning.ts';

export interface RunningSettings {
  readonly self: string;
  /** The path of this node's configuration file. */
  readonly path: string;
  readonly ring: LocalPart;
  /** A manager that has restarted alone may have read another file than its ring. */
  readonly manager: LocalPart;
  /** Why the ring cannot use the watchdog of its settings, or `null`. */
  readonly watchdogError: string | null;
}

/** Returns one problem that names all settings which are not in effect, or none. */
export function pendingSettings(running: RunningSettings, configuration: ClusterConfiguration): readonly NodeProblem[] {
  const { self, ring, manager } = running;
  const { reload, restart } = localDifferences(ring, configuration);
  const keys = [...new Set([...reload, ...restart, ...localDifferences(manager, configuration).restart])];
  if (keys.length === 0) return unusableWatchdog(running, configuration);
  const message = t`the configuration of ${listedInFull(keys)} is not yet in effect on ${self}`;
  const remedy = joinSentences([...preparations(ring, configuration), ...procedure(running, configuration)]);
  return [{ ...warning('NYX_CLUSTER_SETTINGS_PENDING', message, remedy), nodes: [self] }];
}

/** The ring opens its watchdog only once. */
function unusableWatchdog(running: RunningSettings, configuration: ClusterConfiguration): readonly NodeProblem[] {
  const { self, watchdogError } = running;
  const { watchdog } = configuration;
  if (!watchdog || watchdogError === null) return [];
  const message = t`the watchdog is not in effect on ${self}: ${watchdogError}`;
  const repair = t`On ${self}, load the driver of ${watchdog.device}, or stop the process that holds it.`;
  const remedy = joinSentences([repair, ...procedure(running, configuration)]);
  return [{ ...warning('NYX_RING_WATCHDOG_FAILED', message, remedy), nodes: [self], subject: watchdog.device }];
}

/** Without these steps, the node would not start again, or would not reach its peers. */
function preparations(ring: LocalPart, configuration: ClusterConfiguration): readonly string[] {
  const { keyFile, ports } = configuration;
  return [
    ...(ring.keyFile === keyFile ? [] : [t`Copy ${ring.keyFile} to ${keyFile} on every node, with its permissions.`]),
    ...(ring.ports.ring === ports.ring ? [] : [t`Open one UDP port per link in the firewalls, from ${ports.ring} on.`]),
    ...(keepsLinks(ring, configuration) ? [] : [t`Check that every host has its new link addresses.`]),
  ];
}

function procedure({ self, path, ring }: RunningSettings, configuration: ClusterConfiguration): readonly string[] {
  const { ring: needsReload, restart, allAtOnce } = localDifferences(ring, configuration);
  // The ring refuses both to reload and to restart alone with a file that needs both.
  if (allAtOnce.length > 0 || (needsReload && restart.length > 0) || !keepsLinks(ring, configuration))
    return [
      t`All nodes must restart together. Services keep running, but cannot fail over meanwhile.`,
      inSteps([
        t`First run: [[nyxctl maintenance on]].`,
        t`On every node, run: [[*# nyxctl config show --output ${path} && systemctl stop nyxd]].`,
        t`When all have stopped, run on every node: [[*# systemctl start nyxd]].`,
        t`When all are online, run: [[nyxctl maintenance off]]`,
      ]),
    ];
  if (needsReload) return [t`Run on ${self}: [[${self}# nyxctl config show --output ${path} && nyxctl reload]]`];
  return [
    effectOfRestart(self, configuration),
    t`Restart one node at a time, while all nodes are online. Run on ${self}: [[${self}# nyxctl config show --output ${path} && systemctl restart nyxd]]`,
  ];
}

function effectOfRestart(self: string, configuration: ClusterConfiguration): string {
  const voters = configuration.nodes.map(({ name }) => name).filter((name) => name !== self);
  if (voters.length > 0 && !wouldHaveQuorum(configuration, { voters }))
    return t`A restart of nyxd can interrupt services, because the other nodes have no quorum without ${self}.`;
  if (voters.length > 0 && !configuration.fencing.enabled)
    return t`Without fencing, a restart of nyxd interrupts the services on ${self} and moves them.`;
  return t`Services keep running during a restart of nyxd.`;
}
