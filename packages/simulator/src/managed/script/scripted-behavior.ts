/** Agents and fence devices that succeed in a fixed time unless a script says otherwise. */
import type { OperationInFlight } from '@nyx/crm/core';
import { isPdu } from '../world/documents.ts';
import type { FenceRun, PowerQueryRun } from '../world/fence-devices.ts';
import type { AgentRun } from '../world/host-agents.ts';
import type { ClusterBehavior } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { durationOf } from './duration.ts';

const AGENT_MS = 30;
const DEVICE_MS = 300;
const REFUSAL_MS = 20;
const LONG_AFTER_MS = 3_600_000;

/** A successful fencing run that cuts the power halfway through its duration. */
const fenceRunWithin = (answerMs: number): FenceRun => ({ cutMs: answerMs / 2, answerMs, succeeds: true });

/** Parses a fence device's behavior from a script: `fails`, `hangs`, `4s`, `answers 8s` or `cuts 8s`. */
export function parseFenceRun([first = '', second]: readonly string[]): FenceRun {
  if (first === 'fails') return { cutMs: null, answerMs: DEVICE_MS, succeeds: false };
  if (first === 'hangs') return { cutMs: null, answerMs: LONG_AFTER_MS, succeeds: false };
  const cutMs = first === 'cuts' ? durationOf(second) : null;
  if (cutMs !== null) return { cutMs, answerMs: cutMs + DEVICE_MS, statusMs: DEVICE_MS, succeeds: true };
  if (first !== 'answers') return fenceRunWithin(durationOf(first) ?? DEVICE_MS);
  return { ...fenceRunWithin(DEVICE_MS), answerMs: durationOf(second) ?? DEVICE_MS };
}

export class ScriptedBehavior implements ClusterBehavior {
  /** Scripted agent behavior, keyed by `RESOURCE ACTION NODE`: a fault, or the operation's duration in milliseconds. */
  readonly agents = new Map<string, number | 'fails' | 'hangs'>();
  /** The scripted timing and outcome of fencing each node. */
  readonly devices = new Map<string, FenceRun>();
  /** The same for the second fencing level. */
  readonly pdus = new Map<string, FenceRun>();
  /**
   * The power state that the script makes each node's fence device report, regardless of the real state. `nothing`
   * means that the device cannot report a state.
   */
  readonly words = new Map<string, 'on' | 'off' | 'nothing' | 'never'>();
  readonly calledOff = new Set<string>();
  /** The delay before an exited manager is restarted. */
  restMs = 0;

  agent({ name }: ManagedHost, { resource, operation }: OperationInFlight): AgentRun {
    const fault = this.agents.get(`${resource} ${operation} ${name}`);
    if (fault === undefined || typeof fault === 'number') {
      return { durationMs: fault ?? AGENT_MS, effectAt: 0.5, takesEffect: true, exitCode: null };
    }
    const durationMs = fault === 'hangs' ? LONG_AFTER_MS : AGENT_MS;
    return { durationMs, effectAt: 0.5, takesEffect: false, exitCode: 1 };
  }

  device(target: string, device = ''): FenceRun {
    return (isPdu(device) ? this.pdus : this.devices).get(target) ?? fenceRunWithin(DEVICE_MS);
  }

  power(target: string, _isCheck: boolean, device = ''): PowerQueryRun {
    const { answerMs: offMs, statusMs: answerMs = offMs, succeeds } = this.device(target, device);
    const says = isPdu(device) ? null : (this.words.get(target) ?? null);
    if (says === 'never') return { answerMs: 3_600_000, looksAt: 0, says: null, succeeds: false };
    if (says === 'nothing') return { answerMs: REFUSAL_MS, looksAt: 0.5, says: null, succeeds: false };
    return { answerMs, looksAt: 0.5, says, succeeds };
  }

  managerRestMs(): number {
    return this.restMs;
  }

  bootMs(): number {
    return 3000;
  }
}
