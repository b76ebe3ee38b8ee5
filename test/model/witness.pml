/*
 * A model of the rules in docs/internals/crm/witness.md, which also lists its bounds and omissions.
 *
 * Each node may take any enabled action at any time, any number of times. switches.pml selects the parts of the model.
 */
#include "switches.pml"
#include "state.pml"

#define action(guard, steps) d_step { (guard) -> steps; skip }
/* An action that multicasts a message. The last message of an epoch may take effect on only one node. */
#define message(guard, steps) atomic { \
  is(TOGETHER) && (guard) -> \
  if :: receivers = BOTH :: receivers = only(A) :: receivers = only(B) fi; \
  d_step { steps; skip }; skip }

/* ---- Membership (primary-component.ts, enter-partition.ts) ---- */

/* Without TAKEOVER, the watchdog model checks only A's wait. It does not follow A's win to a disk or a meeting. */
#define isLastRound (WATCHDOG && !TAKEOVER && situation[A] == ALONE)

/* Nyx picks the replica with the latest primary partition. The model picks any that has all acknowledged changes. */
#define mayBeSource (!is(TOGETHER) && !is(OFF) && situation[peer] != OFF && mine.isCurrent && !mine.isSuperseded && !isLastRound)
inline meet(isSnapshotDelivered) {
  endOwnership(A);
  endOwnership(B);
  situation[self] = CONTENDING;
  when(situation[peer] == ALONE, situation[peer] = CONTENDING);
  mine.peerFenced = NONE;
  mine.knowsNewHost = isReplaced;
  when(memory[peer].generation > mine.generation && !BREAK_MERGE_FORGETS_GENERATION, mine.generation = memory[peer].generation);
  mine.isReportedArmed = mine.isReportedArmed && BREAK_KEEP_REPORTS;
  when(isSnapshotDelivered, copy(memory[peer], mine); situation[A] = TOGETHER; situation[B] = TOGETHER)
}

/* ---- Rules 1 to 3: contending (alone.ts) ---- */

#define isNamed (record[myWitness] & me || BREAK_IGNORE_MEMBERS || (BREAK_TRUST_UNUSABLE && !record[myWitness]))
/* Under `fencing` terms, the peer may have fenced a node that now starts from its disk, and left no trace at the witness. */
#define mayContend (needsWin && (is(CONTENDING) || !mayPeerFence || BREAK_BOTH_TERMS_FROM_DISK) && mayUseWitness && isNamed && hasNextGeneration)
#define isStoredVoteValid ((!hasRebooted[self] || BREAK_VOTE_SURVIVES_BOOT) && !isVoteUnconfirmed[self])
#define mayUseVote (needsWin && hasCastingVote && (is(CONTENDING) || isStoredVoteValid))

inline useVote() {
  reach(REACH_VOTE_WITHOUT_RECORD && record[1] == NONE);
  reach(REACH_HANDOVER && self == B && service[B] == RUNNING && !isArmed && !hasPromised);
  continueAlone()
}

/* A swap succeeds only if nothing was written since the read, so the two are one step. */
inline win() {
  store = myWitness;
  reach(REACH_WIN_FROM_DISK && is(WAITING) && situation[peer] == WAITING);
  reach(REACH_WIN_AT_SECOND_WITNESS && store == 2);
  reach(REACH_NEW_HOST_WINS && me == NEW_HOST);
  check(currentDiskCounts, mine.generation >= recordFloor);
  when(!BREAK_READ_GRANTS, writeRecord(store, me));
  count(disk[self].generation);
  mine.generation = recordGeneration;
  if
  :: BREAK_WIN_OUTLIVES_EPOCH -> hasSwapped[self] = true
  :: mayPeerFence && !BREAK_WIN_REPLACES_FENCING -> situation[self] = CONTENDING; takeVote()
  :: else -> continueAlone()
  fi
}

#define mayFence (is(CONTENDING) && (!usesWitness || lacksOnlyFencing || (BREAK_FENCING_REPLACES_WIN && mayPeerFence)))
inline fenceAndContinue() {
  reach(REACH_WIN_AND_FENCING && usesWitness && record[1] == only(self) && disk[peer].terms == 1 && !disk[peer].isChanging);
  reach(REACH_FENCING_FALLBACK);
  powerOff(peer);
  continueAlone()
}

/* The node gets no answer to a swap. The store may execute it at any later time, or never. */
#define abandonSwap(w, members) lateSwap[w] = members

/* ---- Rules 6 and 7: changing the terms (together.ts, arbitration.ts) ---- */

/*
 * The DC may propose any terms, whatever the reports say. That includes the handover before a shutdown or restart: a casting
 * vote without any promise. It makes no difference which node is the DC. A proposal carries the generation that was read.
 */
#define learn(n) when(hasRead, memory[n].generation = recordGeneration)
#define mayPropose (self == A && !mine.isChanging)
inline propose(w, vote, promise) {
  hasRead = (vote == NONE && lateSwap[w] == NONE -> w : NONE);
  if
  :: TWO_STEPS ->
    isWithdrawable = SICK_DISKS;
    multicast(memory[i].proposed = TERMS(w, vote, promise); memory[i].isChanging = true; learn(i))
  :: else ->
    receivers = BOTH;
    multicast(memory[i].terms = TERMS(w, vote, promise); memory[i].proposed = memory[i].terms; writeDisk(i))
  fi
}

inline confirm() {
  storedOn = storedOn | only(self);
  if
  :: storedOn == BOTH || BREAK_ONE_CONFIRMATION ->
    storedOn = NONE;
    isWithdrawable = false;
    multicast(memory[i].terms = memory[i].proposed; memory[i].isChanging = false)
  :: else
  fi
}

inline storeTerms() {
  when(!BREAK_CONFIRM_UNWRITTEN, writeDisk(self));
  confirm()
}

/* A change from an earlier epoch may have taken effect on the peer's disk. */
#define mayWithdraw (self == A && mine.isChanging && (isWithdrawable || BREAK_WITHDRAW_LATER))
inline withdraw() {
  hasRead = NONE;
  storedOn = NONE;
  isWithdrawable = false;
  multicast(memory[i].proposed = memory[i].terms; memory[i].isChanging = false)
}

/* Rule 11. The node's disk keeps its old terms, so the new ones must have the same witness and no promise. */
#define mayResign (isWithdrawable && voteOf(newer) == only(peer) && witnessOf(older) == witnessOf(newer) && \
  (!promiseOf(newer) || BREAK_RESIGN_WITH_PROMISE) && storedOn == only(peer))
/* The node resigns only if its disk holds no confirmed vote. */
inline beginResignation() {
  isVoteUnconfirmed[self] = !BREAK_RESIGN_CONFIRMED_VOTE;
  disk[self].isSuperseded = true
}

inline resign() {
  reach(REACH_VOTE_LEAVES_SICK_NODE && voteOf(disk[self].proposed) == only(self));
  beginResignation();
  store = myWitness;
  when(!BREAK_RESIGN_UNRECORDED, writeRecord(store, only(peer)));
  confirm()
}

#define mayNameBoth (self == A && (is(TOGETHER) || is(CONTENDING)) && hasRead && hasNextGeneration && \
  (!mine.isChanging || BREAK_SWAP_BEFORE_CHANGE))
inline nameBoth() {
  store = hasRead;
  hasRead = NONE;
  reach(REACH_LOSER_NAMED_AGAIN && record[store] == only(self));
  if
  :: LATE_SWAPS -> abandonSwap(store, bothOfUs) /* The answer grants nothing, so this covers a timely swap too. */
  :: else -> writeRecord(store, bothOfUs); count(mine.generation)
  fi
}

/* ---- Rule 8: nyxctl recover ---- */

/*
 * The operator gives up the changes that only the peer has. With DRBD that would include data, so it is excluded. So is a
 * recovery of the other node before it has stored the result of this one.
 */
#define mayRecover (RECOVER && needsWin && !hasRebooted[self] && (mine.isCurrent || !DRBD))
#define termsWitnesses (witnessOf(mine.proposed) | (BREAK_OVERWRITE_ONE_WITNESS -> NONE : witnessOf(mine.terms)))
inline recover() {
  reach(REACH_RECOVER_OF_LOSER && record[1] == only(peer));
  powerOff(peer);
  situation[peer] = OFF;
  hasRebooted[peer] = true;
  mine.isCurrent = true;
  mine.peerFenced = TAKEOVER;
  dropFencingTerms();
  continueAlone();
  when(!BREAK_RECOVER_KEEPS_PROMISE, dropPromise(mine.terms); dropPromise(mine.proposed));
  commit();
  mustOverwrite[self] = termsWitnesses
}

/* A lone node may write at any time, which covers its first write, its renewal and its repairs. */
#define mayOverwrite(w) (is(ALONE) && termsWitnesses & w && hasNextGeneration)
inline recordSurvivor(w) {
  when(image != NO_IMAGE && disk[self].generation > image && disk[self].generation == recordGeneration, isImageOld = true);
  writeRecord(w, me);
  count(disk[self].generation);
  mine.generation = recordGeneration;
  mustOverwrite[self] = mustOverwrite[self] & ~w
}

/* ---- Rule 2: replaced hosts and old disks (record.ts) ---- */

#define mayReplace (REPLACEMENT && self == A && is(ALONE) && !isReplaced && (!mustOverwrite[A] || BREAK_REPLACE_UNRECORDED))
inline replace() {
  powerOff(B);
  isReplaced = true;
  mayOldHostContend = !((voteOf(disk[B].terms) | voteOf(disk[B].proposed)) & only(A));
  /* The empty disk has no terms, and cannot be recovered. */
  outdate(disk[B]);
  disk[B].terms = NONE;
  disk[B].proposed = NONE;
  disk[B].isChanging = false;
  hasRebooted[B] = true;
  copy(memory[B], disk[B])
}

#define oldHostWins (mayOldHostContend && record[1] & only(B))
#define oldImageWins (isImageOld && record[1] & only(B) && (image >= recordFloor || BREAK_IGNORE_FLOOR))

/* ---- Rules 4 and 5: the watchdog and the takeover (watchdog.ts, authority.ts) ---- */

/* The wait is longer than an armed watchdog survives without heartbeats: by its end, B has disarmed or was reset. */
#define mayEndWait (is(ALONE) && mayRelyOnPromise && (!isArmed || BREAK_SHORT_WAIT))

#define isIdle (is(CONTENDING) && (service[self] != RUNNING || BREAK_DISARM_WHILE_RUNNING))
#define mayDisarm (self == B && isArmed && (!hasPromised || isIdle || (is(CONTENDING) && lacksOnlyFencing) || \
  (BREAK_DISARM_ON_RESTART && is(WAITING))))
inline disarm() {
  reach(REACH_LOSER_NOT_RESET && hasPromised && service[self] == RELEASED && situation[peer] == ALONE);
  isArmed = false
}

#define awaitsWatchdog (hasPromised && !memory[A].isReportedArmed && !BREAK_START_UNARMED)
/* The probes have found the service stopped, and the peer's disk no longer calls it the last survivor (durability.ts). */
#define mayStartTogether (is(TOGETHER) && service[peer] == STOPPED && disk[peer].peerFenced != BY_SURVIVOR)
#define mayRestart (service[self] == RELEASED && (!hasPromised || BREAK_RESTART_WITHOUT_WIN))
#define mayStart ((mayStartTogether && !awaitsWatchdog) || (is(ALONE) && (mine.peerFenced || BREAK_VOTE_TAKES_OVER)) || mayRestart)
inline start() {
  check(runsOnce, service[peer] != RUNNING);
  service[self] = RUNNING
}

inline endWait() {
  reach(REACH_TAKEOVER_WITHOUT_DEVICE);
  check(runsOnce, service[peer] != RUNNING);
  when(TAKEOVER, mine.peerFenced = BY_SURVIVOR)
}

/* ---- DRBD (decisions 0035 and 0050) ---- */

/* The winner does not wait for any fencing here, so the data stays safe even if a watchdog fails. */
#define mayClaim (mine.claim != only(peer) || BREAK_IGNORE_CLAIM)
#define mayPromote (mayCommit && mayClaim && !(service[peer] == RUNNING && (isReplicating || is(TOGETHER))))
inline promote() {
  check(noStaleData, hasAllWrites[self]);
  service[self] = RUNNING
}

#define isUnreplicated (service[self] == RUNNING && !isReplicating)
inline claimPromotion() {
  mine.claim = only(self);
  when(!BREAK_CLAIM_UNWRITTEN, commit());
  mayWriteAlone[self] = true
}

inline writeAlone() {
  check(noStaleData, hasAllWrites[self]);
  reach(REACH_WINNER_WRITES && is(ALONE) && record[1] == only(self));
  hasAllWrites[peer] = false
}

#define mayResync (!is(OFF) && situation[peer] != OFF && hasAllWrites[self] && service[peer] != RUNNING)
inline resync() {
  isReplicating = true;
  hasAllWrites[peer] = true;
  mayWriteAlone[self] = false
}

/* A release may take effect on some replicas without ever being acknowledged. */
#define mayRelease (mine.claim == only(self) && (isReplicating || BREAK_RELEASE_EARLY))

active [2] proctype node() {
  do
  /* Faults. A write that fails or is slow is a write that is not taken. A write may end after its epoch. */
  :: action(WATCHDOG || DRBD, powerOff(self))
  :: action(!is(OFF), endManager(self))
  :: action(is(OFF) && (!mustOverwrite[peer] || BREAK_BOOT_AFTER_RECOVER), situation[self] = WAITING)
  :: action(is(TOGETHER) || is(CONTENDING), writeDisk(self))

  :: action(mayBeSource, meet(true))
  :: action(mayBeSource, meet(false))
  :: action((mayCommit && !isLastRound) || (BREAK_COMMIT_WITHOUT_WIN && is(CONTENDING)), commit())

  :: action(mayContend, win())
  :: action(LATE_SWAPS && mayContend, abandonSwap(myWitness, me))
  :: action(needsWin && hasSwapped[self], continueAlone())
  :: action(mayUseVote, useVote())
  :: action(mayRecover, recover())
  :: action(mayOverwrite(1), recordSurvivor(1))
  :: action(LATE_SWAPS && mayOverwrite(1), abandonSwap(1, me))
  :: action(mayReplace, replace())
  :: action(GENERATIONS && is(ALONE), writeDisk(self))
  :: action(BREAK_OFF_GRANTS && is(CONTENDING) && peerMayHaveVote, powerOff(peer); continueAlone())

  :: message(mayPropose, propose(1, NONE, false))
  :: message(mine.isChanging, storeTerms())
  :: message(mayWithdraw, withdraw())
  :: message(mayResign, resign())
  :: action(LATE_SWAPS && mayResign, beginResignation(); abandonSwap(myWitness, only(peer)))
  :: action(mayNameBoth, nameBoth())
  :: message(CASTING_VOTE && mayPropose, propose(1, only(A), WATCHDOG))
  :: message(CASTING_VOTE && mayPropose, propose(1, only(B), WATCHDOG))
  :: message(CASTING_VOTE && WATCHDOG && mayPropose, propose(1, only(A), false))
  :: message(CASTING_VOTE && WATCHDOG && mayPropose, propose(1, only(B), false))
  :: message(FENCING && mayPropose, propose(NONE, NONE, false))
  :: action(FENCING && mayFence, fenceAndContinue())
  :: message(SECOND_WITNESS && mayPropose, propose(2, NONE, false))
  :: action(SECOND_WITNESS && mayOverwrite(2), recordSurvivor(2))
  :: action(LATE_SWAPS && mayOverwrite(2), abandonSwap(2, only(self)))

  :: message(WATCHDOG && mayPropose, propose(1, NONE, true))
  :: message(WATCHDOG && SICK_DISKS && mayPropose, propose(1, only(A), BREAK_RESIGN_WITH_PROMISE))
  :: message(WATCHDOG && self == B, isArmed = true; multicast(memory[i].isReportedArmed = (i == A)))
  :: message(mayDisarm, disarm(); when(!BREAK_DISARM_UNREPORTED, multicast(memory[i].isReportedArmed = false)))
  :: action(mayDisarm && !is(TOGETHER), disarm())
  :: action(WATCHDOG && (self == B || TAKEOVER) && mayStart, start())
  :: action(WATCHDOG && service[self] == RUNNING, service[self] = (is(CONTENDING) && self == B -> RELEASED : STOPPED))
  :: action(WATCHDOG && mayEndWait, endWait())
  :: action(TAKEOVER && mayCommit, powerOff(peer); mine.peerFenced = (is(ALONE) -> BY_SURVIVOR : AS_MEMBER))

  :: action(DRBD && mayPromote, promote())
  :: action(DRBD && service[self] == RUNNING, service[self] = STOPPED; mayWriteAlone[self] = false)
  :: action(DRBD && isUnreplicated && mayCommit && mayClaim, claimPromotion())
  :: action(DRBD && isUnreplicated && (mayWriteAlone[self] || BREAK_WRITE_BEFORE_CLAIM), writeAlone())
  :: action(DRBD && mayResync, resync())
  :: action(mayRelease && is(ALONE), mine.claim = NONE)
  :: message(mayRelease, multicast(memory[i].claim = NONE))
  od
}

inline executeLateSwap(w) {
  reach(REACH_LATE_SWAP && situation[A] == TOGETHER && lateSwap[w] != BOTH);
  writeRecord(w, lateSwap[w])
}

active proctype environment() {
  do
  :: action(situation[A] == TOGETHER, cut())
  :: action(DRBD, isReplicating = false)
  :: action(lateSwap[1] != NONE, executeLateSwap(1))
  :: action(lateSwap[2] != NONE, executeLateSwap(2))
  :: action(RECORD_LOSS, writeRecord(1, NONE))
  :: action(GENERATIONS && image == NO_IMAGE, image = disk[B].generation)
  :: action(oldHostWins || oldImageWins, check(oldDiskLoses, false))
  od
}
