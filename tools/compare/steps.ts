/** The steps of scenarios. An operation is written as `stop db`. No step waits for its effect unless it says so. */
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import type { AgentFault, Target } from '../lab/logging-agent.ts';
import { type OperationRun, runsOf } from './operation-runs.ts';
import { splitReference } from './shape.ts';
import type { Step, Trial } from './testbed.ts';

/** How long a held operation continues after the event, so that a product that does not wait for it is caught. */
const OVERLAP_SECONDS = 2;

function targetOf(text: string, node: string): Target {
  const [operation = '', resource] = splitReference(text);
  return { operation, resource, node };
}

/** Performs `trigger`, and waits until a new run of the operation has begun. */
async function cause(trial: Trial, { operation, resource, node }: Target, trigger: Step): Promise<void> {
  const matches = (run: OperationRun) => run.operation === operation && run.resource === resource && run.node === node;
  const count = (): number => runsOf(trial.agent.entries()).filter(matches).length;
  const before = count();
  await trigger(trial);
  await waitFor(`${operation} of ${resource} on ${node}`, DEADLINE_MS, () => count() > before);
}

export const settle: Step = (trial) => trial.settle();
export const cleanup: Step = (trial) => trial.submit({ verb: 'cleanup' });
export const repair: Step = (trial) => trial.agent.removeFaults();
export const stop =
  (name: string): Step =>
  (trial) =>
    trial.submit({ verb: 'stop', resource: trial.agent.idOf(name) });
export const start =
  (name: string): Step =>
  (trial) =>
    trial.submit({ verb: 'start', resource: trial.agent.idOf(name) });
export const standby =
  (node: string): Step =>
  (trial) =>
    trial.submit({ verb: 'standby', node });
export const unstandby =
  (node: string): Step =>
  (trial) =>
    trial.submit({ verb: 'unstandby', node });
export const maintenance =
  (mode: 'on' | 'off'): Step =>
  (trial) =>
    trial.submit({ verb: 'maintenance', isOn: mode === 'on' });
export const powerOff =
  (node: string): Step =>
  (trial) =>
    trial.powerOff(node);
export const powerOn =
  (node: string): Step =>
  (trial) =>
    trial.powerOn(node);
export const crash =
  (name: string, node: string): Step =>
  (trial) =>
    trial.agent.crash(name, node);

export const move =
  (name: string, node: string): Step =>
  (trial) => {
    const isPromotable = trial.shape.resources.some(({ id, mode }) => id === name && mode === 'promotable');
    return trial.submit({ verb: 'move', resource: trial.agent.idOf(name), node, isPromotable });
  };

/** Injects a fault, which lasts until `repair`. For a monitor, also waits until it has failed. */
export const fail =
  (operation: string, node: string, fault: AgentFault): Step =>
  (trial) => {
    const target = targetOf(operation, node);
    const inject: Step = () => trial.agent.fail(target, fault);
    return target.operation === 'monitor' ? cause(trial, target, inject) : inject(trial);
  };

/** Performs `trigger`, and waits until it has caused the operation. */
export const until =
  (operation: string, node: string, trigger: Step): Step =>
  (trial) =>
    cause(trial, targetOf(operation, node), trigger);

/** Performs `event` while the operation that `trigger` causes is in flight. */
export const during =
  (operation: string, node: string, trigger: Step, event: Step): Step =>
  async (trial) => {
    const target = targetOf(operation, node);
    const release = trial.agent.hold(target);
    trial.agent.delay(target, OVERLAP_SECONDS);
    await cause(trial, target, trigger);
    await event(trial);
    release();
  };
