/**
 * Decides whether a host that Nyx has powered off is powered on again, and applies the steps of that.
 *
 * A host is powered on at most once until it has rejoined and stayed in the cluster. Otherwise a host that fails after
 * every boot would be power-cycled forever. A failing disk can take longer than that to fail again, so a host that is
 * fenced twice in a row as unfit stays off too.
 */

import { phrase } from '../../../reporting/phrases.ts';
import type { Fencing } from '../../messages/fencing-messages.ts';
import { writeEntry } from '../../reporting/record.ts';
import { findNode, type NodeRecord } from '../../state/cluster-state.ts';
import { endFencing, type FencingOperation, markUnsettled, sendFencingEvent } from '../../state/fencing-operation.ts';
import { instancesOn } from '../../state/instance.ts';
import { PROBATION_MS } from '../../state/probation.ts';
import type { ApplyContext } from '../context.ts';

/**
 * Keeps the operation of a node that was just fenced with `reboot`, so that the DC powers it on after the takeover.
 * `isTest`: a failover test always restores the power.
 */
export function schedulePowerOn(
  { state, writer }: ApplyContext,
  node: NodeRecord,
  operation: FencingOperation,
  isTest: boolean,
): void {
  const isUnfitAgain = operation.isOfUnfitNode && node.wasFencedAsUnfit;
  // The operator who powers the host on again has repaired it, so the count starts again.
  node.wasFencedAsUnfit = operation.isOfUnfitNode && !isUnfitAgain;
  if (isUnfitAgain && !isTest) {
    const parameters = { target: node.name };
    writeEntry(state, writer, {
      code: 'unfit-node-stays-off',
      parameters,
      node: node.name,
      cause: `node ${node.name}`,
    });
    return;
  }
  if (node.probation !== undefined && !isTest) {
    const parameters = { target: node.name, probationMs: PROBATION_MS };
    writeEntry(state, writer, { code: 'power-on-withheld', parameters, node: node.name, cause: `node ${node.name}` });
    return;
  }
  const reason = isTest && !operation.isFailoverTest ? phrase('failover-test') : operation.reason;
  const isFailoverTest = isTest || operation.isFailoverTest;
  node.fencing = { ...operation, reason, isFailoverTest, steps: operation.steps + 1 };
  sendFencingEvent(node.fencing, 'POWER_ON_SCHEDULED');
}

/** Returns why a new operation on the node begins. If it replaces a scheduled power-on, it inherits that obligation. */
export function purposeOf(
  { fencing, fenceRequests }: NodeRecord,
  { reason, ground }: Fencing,
): Pick<FencingOperation, 'reason' | 'isFailoverTest' | 'replacesPowerOn'> {
  if (fencing?.phase !== 'powered-off') {
    const isFailoverTest = ground === 'request' && fenceRequests[0]?.isFailoverTest === true;
    return { reason, isFailoverTest, replacesPowerOn: false };
  }
  const { isFailoverTest } = fencing;
  return {
    reason: isFailoverTest ? fencing.reason : phrase('target-requested-before-power-on'),
    isFailoverTest,
    replacesPowerOn: true,
  };
}

/** The scheduled power-on that the operation has replaced, or `null`. Call this before the result is applied to the node. */
export function keptPowerOn(
  node: NodeRecord,
  operation: FencingOperation | undefined,
): { readonly isTest: boolean } | null {
  if (node.condition !== 'fenced' || !operation?.switchesPower) return null;
  return operation.isFailoverTest || operation.replacesPowerOn ? { isTest: operation.isFailoverTest } : null;
}

export function applyPowerOnStarted(context: ApplyContext, step: Fencing, operation: FencingOperation): void {
  const { state, configuration } = context;
  const node = findNode(state, step.target);
  if (operation.phase !== 'powered-off') return;
  const isConfigured = configuration?.fencing.devices.some(
    ({ id, targets }) => id === step.device && (targets as readonly string[]).includes(step.target),
  );
  if (node?.condition !== 'fenced' || !isConfigured || step.by === null) return endFencing(state, step.target);
  sendFencingEvent(operation, 'POWER_ON_STARTED');
  operation.action = 'on';
  operation.by = step.by;
  // A failover test is no sign of a faulty host, so it does not use up the host's one automatic power-on.
  if (!operation.isFailoverTest) {
    const failed = instancesOn(state, node.name).filter(({ failures }) =>
      failures.some(({ latest }) => latest.operation === 'stop'),
    );
    node.probation = { joinedMs: null, failedStops: failed.map(({ resource }) => resource) };
  }
  context.consequences.push({ type: 'fence', node: step.by, order: step });
}

/** Applies the result of an `on` action. A failed one is not repeated, because it may have taken effect. */
export function applyPowerOnEnded(context: ApplyContext, step: Fencing, operation: FencingOperation | undefined): void {
  const { state, writer } = context;
  const { target, device } = step;
  if (step.step !== 'aborted') {
    writeEntry(state, writer, {
      ...(step.step === 'succeeded'
        ? { code: 'powered-on', parameters: { target, device } }
        : { code: 'power-on-failed', parameters: { target, device, reason: step.reason } }),
      node: target,
      cause: operation ? `fence-attempt ${target}` : null,
      data: { device, agentMs: step.agentMs },
    });
  }
  if (operation?.phase !== 'powering-on') return;
  sendFencingEvent(operation, 'POWER_ON_ENDED');
  if (step.mayTakeEffect) markUnsettled(state, operation, true);
  endFencing(state, target);
}
