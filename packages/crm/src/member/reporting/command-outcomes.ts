/** Remembers the cluster at each recent command, to tell its sender what has come of it. */

import type { ClusterCommand, CommandOutcome } from '@nyx/contract';
import { locationsIn, withoutRetried } from '../../replicated/apply/commands/locations.ts';
import type { ConsequenceOf } from '../../replicated/apply/context.ts';
import { reportingOf, seqAt } from '../../replicated/reporting/journal.ts';
import { denialOf, type Partition } from '../../replicated/rules/authority.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { fencingOf } from '../../replicated/state/fencing-operation.ts';
import { selfFencingMs } from '../../replicated/state/witness-terms.ts';
import { wallClock } from '../../scheduling/cluster-model.ts';
import { type Baseline, baselineOf, withErrors } from './command-errors.ts';
import { outcomeSince } from './outcome.ts';

interface OutcomeView extends Partition {
  readonly epochMs: number;
  /** This member has lost its peer, and cannot win at the witness in time. */
  readonly isDefeated: boolean;
}

/** The number of recent commands whose outcome can still be computed. */
const BASELINES_MAX = 200;

/** A command that changed nothing has no event of its own, so it can share `seq` with another command. */
const keyOf = (seq: number, isUnchanged = false): string => `${seq} ${isUnchanged}`;

export class CommandOutcomes {
  readonly #baselines = new Map<string, Baseline>();

  noteAccepted(
    state: ClusterState,
    { acceptance: { seq, isUnchanged }, priorLocations }: ConsequenceOf<'accepted'>,
  ): void {
    if (!priorLocations) return;
    this.#baselines.set(keyOf(seq, isUnchanged), baselineOf(state, seq, withoutRetried(priorLocations, state)));
    const oldest = this.#baselines.keys().next().value;
    if (this.#baselines.size > BASELINES_MAX && oldest !== undefined) this.#baselines.delete(oldest);
  }

  /** The outcome of the command whose event log entry is `seq`. It can have errors only if `command` is given. */
  outcomeOf(seq: number, view: OutcomeView, isUnchanged: boolean, command?: ClusterCommand): CommandOutcome {
    const { state, configuration, epochMs } = view;
    const since = reportingOf(state).journal.findLast((entry) => entry.kind === 'settled');
    // The DC has nothing to do while a watchdog counts down, but the requested fencing is not over.
    const awaitsReset = state.nodes.some(
      ({ name, fenceRequests }) =>
        fenceRequests.length > 0 &&
        (seqAt(state, `fence-request ${name}`) ?? -1) >= seq &&
        selfFencingMs(state, name) !== null,
    );
    // Nor has it while this node is asking the witness.
    const awaitsWin = !view.isDefeated && denialOf(view, { kind: 'commit' }) === 'witness-not-won';
    const awaitsPower = command?.type === 'power-on' && fencingOf(state, command.node)?.phase === 'powering-on';
    const isIdle = state.settled && !awaitsReset && !awaitsWin && !awaitsPower;
    const settled = isIdle && (isUnchanged || (since !== undefined && since.seq > seq));
    const before = this.#baselines.get(keyOf(seq, isUnchanged));
    if (!configuration || !before) return { settled, moved: [], restarted: [], blocked: [], incidents: [], errors: [] };
    const now = locationsIn(state, configuration, wallClock(configuration, epochMs));
    const changes = outcomeSince(seq, before.locations, state, now);
    const outcome = { settled, ...changes, blocked: settled ? changes.blocked : [] };
    return command ? withErrors({ command, isUnchanged, before, state, now, outcome }) : outcome;
  }
}
