/** Applies the DC's decisions about fallbacks. A fallback only waives a ban; the next plan moves the service. */

import type { ClusterCommand } from '@nyx/contract';
import type { FallbackUpdate } from '../../messages/retry-messages.ts';
import { writeTrigger } from '../../reporting/record.ts';
import { restoreBan } from '../../rules/fallbacks.ts';
import { unsettle } from '../../state/cluster-state.ts';
import { findInstance, waiveFailures } from '../../state/instance.ts';
import type { ApplyContext } from '../context.ts';

/** The commands that show an operator at work on the resources or nodes. Nyx itself claims and releases promotions. */
export const INTERVENTIONS: readonly ClusterCommand['type'][] = [
  'configure',
  'standby',
  'unstandby',
  'maintenance',
  'stop',
  'start',
  'restart',
  'move',
  'cleanup',
  'use-local-data',
  'promote-database',
  'fence',
  'test-failover',
  'measure-fencing',
  'power-on',
  'recover',
  'leave',
  'announce-restart',
];

export function applyFallback({ state, writer }: ApplyContext, { begun, ended }: FallbackUpdate): void {
  for (const { resource, node } of ended) {
    const instance = findInstance(state, resource, node);
    if (!instance?.fallback) continue;
    if (instance.fallback === 'running') restoreBan(instance);
    instance.fallback = 'over';
  }
  const home = begun && findInstance(state, begun.resource, begun.node);
  // A command may have been ordered before this message.
  if (home?.fallback !== 'possible') return;
  const { resource, node } = home;
  home.fallback = 'running';
  waiveFailures(home, 'fallback');
  unsettle(state);
  writeTrigger(state, writer, {
    code: 'fallback-began',
    parameters: { resource, node },
    resource,
    node,
    cause: 'trigger',
  });
}
