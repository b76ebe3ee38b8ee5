/** Ends the monitors that observing leaves behind. Usually a start or a stop ends a monitor, but an observer runs neither. */
import { judgeResult } from '@nyx/scheduler/replay';
import type { Report } from '../../messages/messages.ts';
import { type Instance, isSameOperation } from '../../state/instance.ts';
import type { ApplyContext } from '../context.ts';
import { cancelMonitor } from './operations.ts';

/** Ends a monitor whose record a new probe has discarded, unless another monitor has replaced it. */
export function endForgottenMonitor(context: ApplyContext, instance: Instance | undefined, report: Report): void {
  if (instance && [...instance.pending, ...instance.history].some((each) => isSameOperation(each, report))) return;
  const { resource, operation, intervalMs } = report;
  context.consequences.push({ type: 'cancel-recurring', resource, node: context.sender, operation, intervalMs });
}

/** Ends the monitors of stopped instances at the handover. The scheduler starts the configured ones again. */
export function endStoppedMonitors(context: ApplyContext): void {
  for (const { resource, node, history } of context.state.instances.filter(({ state }) => state === 'stopped')) {
    const monitors = history.filter((record) => record.intervalMs > 0 && judgeResult(record) !== 'failed');
    for (const { operation, intervalMs } of monitors) cancelMonitor(context, { resource, node, operation, intervalMs });
  }
}
