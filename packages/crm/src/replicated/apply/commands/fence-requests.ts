/**
 * Validates requests to fence a node: from `nyxctl node fence`, and as a failover test, in which a node is powered off and on
 * again to verify that the other nodes take over. The result of a test is recorded in the replicated state. A
 * measurement is such a test of one device, on a node that runs nothing. Also validates a request to power a fenced node on.
 */

import { devicesFor, isFabricLevel } from '@nyx/config';
import { phrase } from '../../../reporting/phrases.ts';
import { refusalFor } from '../../../reporting/refusals.ts';
import { isUncertainGap } from '../../../reporting/service-events.ts';
import { isMember, isOnline } from '../../machines/node-machine.ts';
import { recordBookmark, recordFailoverTestResult } from '../../reporting/record.ts';
import { powerOnDevice } from '../../rules/power-on.ts';
import { canResetItself } from '../../rules/self-reset.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import { findNode } from '../../state/cluster-state.ts';
import type { RequestedFencing } from '../../state/fencing-operation.ts';
import { mayRunSomething } from '../../state/instance-queries.ts';
import { isoTime } from '../../state/writer.ts';
import type { CommandContext, CommandOf, RequestOutcome } from '../context.ts';
import { unknownNode } from '../names.ts';
import { startRequestedPowerOn } from '../nodes/fencing.ts';

function addRequest(state: ClusterState, name: string, request: RequestedFencing): void {
  findNode(state, name)?.fenceRequests.push(request);
  recordBookmark(state, `fence-request ${name}`, 'trigger');
}

export function decideFence(
  { state, configuration }: CommandContext,
  { node: name, confirm }: Omit<CommandOf<'fence'>, 'type'>,
): RequestOutcome {
  const known = configuration.nodes.map((node) => node.name as string);
  if (!known.includes(name)) return unknownNode(name, known);
  if (confirm !== name) return refusalFor('fencing-unconfirmed', { name, confirm });
  const hasDevice = configuration.fencing.devices.some(({ targets }) => (targets as readonly string[]).includes(name));
  if (!hasDevice && !canResetItself(state, configuration, name)) return refusalFor('no-fence-device', { name });
  const others = state.nodes.filter((node) => isOnline(node) && node.name !== name);
  if (others.length === 0) return refusalFor('no-node-to-fence-from', { name });
  return {
    summary: { code: 'fencing-requested', parameters: { node: name } },
    node: name,
    durable: true,
    then: () => addRequest(state, name, { reason: phrase('target-requested'), isFailoverTest: false }),
  };
}

/** The same message checks the request and starts the agent on its sender, so no fencing can begin in between. */
export function decidePowerOn(
  context: CommandContext,
  { node: name, device: wanted }: CommandOf<'power-on'>,
): RequestOutcome {
  const { state, configuration, sender } = context;
  const known = configuration.nodes.map((node) => node.name as string);
  if (!known.includes(name)) return unknownNode(name, known);
  const device = powerOnDevice(context, name, wanted);
  if ('code' in device) return device;
  if (!isOnline(findNode(state, sender))) return refusalFor('power-on-from-offline', { name: sender });
  return {
    summary: { code: 'power-on-requested', parameters: { node: name, device: device.id } },
    node: name,
    durable: true,
    then() {
      startRequestedPowerOn(context, name, device);
      recordBookmark(state, `fence-attempt ${name}`, 'trigger');
    },
  };
}

/**
 * Validates a failover test. It is refused if a resource could not fail over, or if it was submitted on the target,
 * because the submitting node must survive to report the result.
 */
export function decideFailoverTest(
  context: CommandContext,
  { node: name }: CommandOf<'test-failover'>,
): RequestOutcome {
  const { state, sender } = context;
  const fencing = decideFence(context, { node: name, confirm: name });
  if ('code' in fencing) return fencing;
  if (sender === name) {
    const other = state.nodes.find((node) => node.name !== name && isMember(node));
    return refusalFor('test-from-target', { name, other: other?.name ?? null });
  }
  if (!state.settled) return refusalFor('test-unsettled', {});
  const gap = state.takeoverGaps?.find(({ node }) => node === name);
  if (gap && !isUncertainGap(gap)) return refusalFor('test-without-takeover', gap);
  if (state.takeoverGaps === null) return refusalFor('test-takeover-unknown', {});
  return {
    ...fencing,
    summary: { code: 'failover-test-started', parameters: { node: name } },
    then: () => addRequest(state, name, { reason: phrase('failover-test'), isFailoverTest: true }),
  };
}

/** Validates a measurement of a fence device. It must interrupt no resource, and the submitting node must survive it. */
export function decideMeasurement(
  context: CommandContext,
  { node: name, device }: CommandOf<'measure-fencing'>,
): RequestOutcome {
  const { state, configuration, sender } = context;
  const fencing = decideFence(context, { node: name, confirm: name });
  if ('code' in fencing) return fencing;
  const devices = devicesFor(configuration, name).flatMap((each) =>
    isFabricLevel(configuration, each) ? [] : each.id,
  );
  if (!devices.includes(device)) return refusalFor('measurement-of-other-device', { name, device, devices });
  if (sender === name) return refusalFor('measurement-from-target', { name });
  const node = findNode(state, name);
  const isStandby = isOnline(node) && state.committed.attributes[name]?.standby === true;
  if (!isStandby || mayRunSomething(state, configuration, name))
    return refusalFor('measurement-needs-standby', { name });
  if (state.nodes.some(({ fenceRequests }) => fenceRequests.length > 0)) return refusalFor('test-unsettled', {});
  return {
    ...fencing,
    summary: { code: 'measurement-started', parameters: { node: name, device } },
    then: () =>
      addRequest(state, name, { reason: phrase('device-measurement', { device }), isFailoverTest: true, device }),
  };
}

export function recordFailoverTest(
  { state, writer }: CommandContext,
  report: CommandOf<'report-failover-test'>,
): RequestOutcome {
  const { node, downtimeMs, slowest = null, rejoined, failure } = report;
  return {
    summary: failure
      ? { code: 'failover-test-failed', parameters: { node, reason: failure } }
      : { code: 'failover-test-finished', parameters: { node, downtimeMs, slowest, rejoined } },
    node,
    durable: true,
    then() {
      recordFailoverTestResult(state, {
        node,
        at: isoTime(writer.epochMs),
        downtimeMs,
        rejoined,
        ...(failure ? { failure } : {}),
      });
    },
  };
}
