/** The input of the DC's cycle, and what the cycle remembers from one plan to the next. None of it is replicated. */

import type { Schedule } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import type { PartitionRole } from '../replicated/agreement/primary-component.ts';
import type { Environment } from '../replicated/apply/context.ts';
import type { AttributeTable } from '../replicated/state/agent-attributes.ts';
import type { Writer } from '../scheduling/unfinished-writes.ts';
import { IncidentReconciler, type IncidentView } from './alerts/incident-reconciler.ts';
import { ShutdownAlert } from './alerts/shutdown-alert.ts';
import { AbsenceWatch } from './fencing/absence-watch.ts';
import { DepartureWatch } from './fencing/departure-watch.ts';
import { FencingReconciler, type FencingView } from './fencing/fencing-reconciler.ts';
import { MissedHeartbeatHandler } from './fencing/missed-heartbeat-handler.ts';
import { PowerStatusHandler } from './fencing/power-status-handler.ts';
import { TakeoverWait } from './fencing/takeover-wait.ts';
import { UnfencingReconciler } from './fencing/unfencing-reconciler.ts';
import { UnfitWatch } from './fencing/unfit-watch.ts';
import { TargetStops } from './planning/migration-stops.ts';
import { OperationWatch } from './planning/operation-watch.ts';
import { PlanPause } from './planning/plan-pause.ts';
import { PlanSpacing } from './planning/plan-spacing.ts';
import { endsQuorumGrace, type QuorumGraceView } from './planning/quorum-grace.ts';

export interface ControllerView
  extends FencingView,
    Pick<QuorumGraceView, 'quorumLostMs'>,
    Pick<IncidentView, 'problems' | 'silenceSince'> {
  /** The role of this partition, which determines what it may do. */
  readonly partitionRole: PartitionRole;
  readonly epochMs: number;
  readonly clusterMs: number;
  readonly quorate: boolean;
  /** Whether a member's state is inconsistent. See `member/freeze.ts`. */
  readonly isFrozen: boolean;
  /** The running operations that have changed attributes. */
  readonly writers?: readonly Writer[];
  /** The prefix of operation ids. Unique in the cluster, and different for each run of the manager. */
  readonly idPrefix: string;
  readonly schedule: Environment['schedule'];
}

const RECHECK_TIMER = 'controller/recheck';

export class CycleMemory {
  /** One per manager, so that the numbers of its power status queries are unique. */
  readonly power = new PowerStatusHandler();
  // Every member feeds these five, because any member may become the DC.
  readonly absences = new AbsenceWatch();
  readonly fencing = new FencingReconciler(this.power);
  readonly silence = new MissedHeartbeatHandler(this.power);
  readonly takeover = new TakeoverWait();
  readonly unfit = new UnfitWatch();
  readonly departures = new DepartureWatch(this.power);
  readonly alerts = new IncidentReconciler();
  readonly unfencing = new UnfencingReconciler();
  readonly watch = new OperationWatch();
  readonly shutdownAlerts = new ShutdownAlert();
  readonly pause = new PlanPause();
  readonly spacing = new PlanSpacing();
  readonly targetStops = new TargetStops();
  operationCount = 0;
  shutdownsSent: readonly string[] = [];
  /** The attributes when the cluster was last idle, or when a plan was last announced. */
  knownAttributes: AttributeTable | null = null;
  /** The top-level resources whose moves have waited since then, and so have not been announced. */
  readonly postponed = new Set<string>();

  /** Handles a timer. Returns true if a plan has waited for it. */
  takeTimer(id: string): boolean {
    const waiting = [
      this.takeover,
      this.unfit,
      this.unfencing,
      this.alerts,
      this.pause,
      this.spacing,
      this.targetStops,
    ];
    return id === RECHECK_TIMER || endsQuorumGrace(id) || waiting.some((each) => each.takeTimer(id));
  }

  /** Forgets all that rests on the previous membership. */
  reset(effects: Effects): void {
    this.shutdownsSent = [];
    this.fencing.reset(effects);
    this.unfit.reset();
    this.departures.reset();
    this.unfencing.reset(effects);
    this.watch.reset(effects);
    this.alerts.reset(effects);
    this.pause.end(effects);
    this.spacing.end(effects);
  }
}

/** Requests a plan for the earliest time at which one of `plans` expires. */
export function armRecheck(plans: readonly Pick<Schedule, 'recheckAtMs'>[], epochMs: number, effects: Effects): void {
  const times = plans.flatMap(({ recheckAtMs }) => recheckAtMs ?? []);
  if (times.length === 0) effects.timers.push({ type: 'cancel', id: RECHECK_TIMER });
  else effects.timers.push({ type: 'arm', id: RECHECK_TIMER, delayMs: Math.max(100, Math.min(...times) - epochMs) });
}
