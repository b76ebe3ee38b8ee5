/* The state of the witness model, and the steps that several actions share. Start reading at witness.pml. */

/* A node is 0 (A) or 1 (B). A set of nodes, or of witnesses, is a bit mask. */
#define A 0
#define B 1
#define self _pid
#define peer (1 - self)
#define only(n) (1 << (n))
#define NONE 0
#define BOTH 3

/* Terms fit in a byte: the witness (NONE, 1 or 2), the casting vote, and whether B has promised its watchdog. */
#define TERMS(witness, vote, promise) ((witness) | (vote) << 2 | (promise) << 4)
#define witnessOf(t) ((t) & 3)
#define voteOf(t) ((t) >> 2 & 3)
#define promiseOf(t) ((t) >> 4)
#define dropPromise(t) t = TERMS(witnessOf(t), voteOf(t), false)

/* How a replica came to record the peer as fenced. */
#define AS_MEMBER 1
#define BY_SURVIVOR 2

typedef Replica {
  byte terms = 1; /* At first, witness 1 decides. */
  byte proposed = 1; /* Equal to `terms` unless a change is pending. */
  bit isChanging;
  bit isReportedArmed; /* B has reported its watchdog armed since the nodes last met. Kept only on A. */
  bit isCurrent = 1; /* The replica has every acknowledged change. */
  bit isSuperseded; /* The peer's disk is known to have a later state, so no merge picks this one. */
  bit knowsNewHost; /* The replica records the installation that has replaced B's first one. */
  unsigned generation : 3;
  unsigned peerFenced : 2;
  unsigned claim : 2 /* The only node that may be promoted, or NONE. */
};
Replica memory[2];
Replica disk[2];
byte storedOn; /* The nodes that have confirmed the pending change in this epoch. */
bit isWithdrawable; /* The pending change was proposed in this epoch. */
bit isVoteUnconfirmed[2]; /* A casting vote on this disk is void. Set only by a resignation; otherwise the model allows more than Nyx. */
bit hasRebooted[2]; /* Set only by a recovery of the peer. After other reboots, the model allows more than Nyx. */

/*
 * A WAITING node has only the state from its disk. A host without power is a WAITING node that takes no steps, unless an
 * operator keeps it OFF.
 */
mtype = { OFF, WAITING, CONTENDING, ALONE, TOGETHER };
mtype situation[2] = TOGETHER;

/*
 * Versions need no numbers, because a swap depends only on whether the record was written since it was read. A write
 * therefore forgets every reading and every swap in the network. At most one of them can succeed, so the model keeps
 * one, and tries each choice.
 */
byte record[3] = BOTH; /* For witness 1 and 2: the members, or NONE if the record is unusable. */
byte lateSwap[3]; /* The members that a swap in the network would write. */
byte hasRead; /* The witness whose current version the DC read before its proposal. */
bit hasSwapped[2]; /* Only for BREAK_WIN_OUTLIVES_EPOCH: the answer to a successful swap is on the way. */
byte mustOverwrite[2]; /* The witnesses that a recovered node has not overwritten yet. */

/* The record names installations. B's second one has a bit of its own. */
#define NEW_HOST 4
#define installationOf(n) (n == B && mine.knowsNewHost && !BREAK_RECORD_NAMES_NODES -> NEW_HOST : only(n))
#define me installationOf(self)
#define bothOfUs (only(A) | installationOf(B))
bit isReplaced;
bit mayOldHostContend; /* The terms on the old host's disk let it use the witness. */

/* The generation of the record at witness 1, and its floor: a generation that every named disk has stored. */
#define LAST_GENERATION 5
#define NO_IMAGE 7
byte recordGeneration, recordFloor;
byte image = NO_IMAGE; /* The generation in the image of B's disk. */
bit isImageOld; /* Since the image was taken, a node has continued alone and has renewed the record. */

/* The one exclusive resource. After RELEASED, the node still owns it and may restart it in place. */
mtype = { STOPPED, RUNNING, RELEASED };
mtype service[2] = STOPPED;

bit isArmed; /* B's watchdog. */

bit isReplicating = 1;
bit hasAllWrites[2] = 1;
bit mayWriteAlone[2]; /* DRBD's fence-peer handler has returned. */

hidden byte i, store, receivers;

/* The predicates of terms.ts. A right must be in both versions of the terms, and a duty in either (rule 6). */
#define mine memory[self]
#define older (BREAK_NEW_TERMS_AT_ONCE -> mine.proposed : mine.terms)
#define newer (BREAK_OLD_TERMS_UNTIL_DONE -> mine.terms : mine.proposed)
#define usesWitness (witnessOf(older) != NONE || witnessOf(newer) != NONE)
#define hasCastingVote (usesWitness && voteOf(older) == only(self) && voteOf(newer) == only(self))
#define peerMayHaveVote ((voteOf(older) | voteOf(newer)) & only(peer))
#define mayPeerFence (witnessOf(older) == NONE || witnessOf(newer) == NONE)
#define lacksOnlyFencing (mayPeerFence && (voteOf(older) | voteOf(newer)) == only(self))
#define myWitness (witnessOf(older) | witnessOf(newer))
#define mayUseWitness (myWitness != NONE && myWitness != BOTH && (!peerMayHaveVote || BREAK_IGNORE_VOTE))
#define hasPromised (self == B && (promiseOf(older) || promiseOf(newer)))
#define mayRelyOnPromise (self == A && promiseOf(older) && promiseOf(newer) && mine.isReportedArmed)

#define is(s) (situation[self] == s)
#define needsWin (is(WAITING) || is(CONTENDING))

/* Spin prints the expression of a failed assertion, so each property has a variable with its name. */
hidden byte oneSurvivor, noLostChange, runsOnce, noStaleData, oldDiskLoses, currentDiskCounts, unreached;
#define check(property, holds) property = (holds); assert(property)
#define reach(condition) check(unreached, !(condition))

inline copy(to, from) {
  to.terms = from.terms;
  to.proposed = from.proposed;
  to.isChanging = from.isChanging;
  to.isReportedArmed = from.isReportedArmed;
  to.isCurrent = from.isCurrent;
  to.isSuperseded = from.isSuperseded;
  to.knowsNewHost = from.knowsNewHost;
  to.generation = from.generation;
  to.peerFenced = from.peerFenced;
  to.claim = from.claim
}

#define when(condition, steps) if :: (condition) -> steps :: else fi

/* Applies a message on each node `i` of `receivers`. If a node misses it, the epoch has ended. */
#define multicast(apply) \
  when(receivers & only(A), i = A; apply); \
  when(receivers & only(B), i = B; apply); \
  when(receivers != BOTH, cut())

inline writeDisk(n) {
  copy(disk[n], memory[n]);
  isVoteUnconfirmed[n] = false;
  hasRebooted[n] = false
}

inline writeRecord(w, members) {
  record[w] = members;
  lateSwap[w] = NONE;
  when(hasRead == w && !BREAK_READ_AFTER_CHANGE, hasRead = NONE)
}

#define hasNextGeneration (recordGeneration < LAST_GENERATION)
inline count(stored) {
  when(GENERATIONS, recordGeneration++; recordFloor = (BREAK_FLOOR_UNSTORED -> recordGeneration : stored))
}

/*
 * Ends the common epoch, which abandons the DC's procedure (procedure.ts). A DC that has not noticed yet could still read
 * and swap. That matters only if it reads after the change.
 */
inline cut() {
  when(situation[A] == TOGETHER, situation[A] = CONTENDING; situation[B] = CONTENDING);
  when(!BREAK_READ_AFTER_CHANGE || memory[A].isChanging, hasRead = NONE);
  isWithdrawable = false;
  storedOn = NONE
}

inline endOwnership(n) {
  when(service[n] == RELEASED, service[n] = STOPPED)
}

inline endManager(n) {
  cut();
  endOwnership(n);
  hasSwapped[n] = false;
  copy(memory[n], disk[n]);
  when(memory[n].peerFenced == AS_MEMBER && !BREAK_TRUST_OLD_FENCING, memory[n].peerFenced = NONE);
  when(situation[n] != OFF, situation[n] = WAITING)
}

inline powerOff(n) {
  endManager(n);
  service[n] = STOPPED;
  mayWriteAlone[n] = false;
  when(DRBD, isReplicating = false);
  when(n == B, isArmed = false)
}

/* giveCastingVote: the node gets the vote in each version of the terms that has a witness, and drops its own promise. */
#define forSurvivor(t) when(witnessOf(t) != NONE, t = TERMS(witnessOf(t), only(self), self == A && promiseOf(t)))
inline takeVote() {
  forSurvivor(mine.terms);
  forSurvivor(mine.proposed)
}

/* A recovery during a change to or from `fencing` terms continues with the witness. */
inline dropFencingTerms() {
  when(witnessOf(mine.terms) == NONE, mine.terms = witnessOf(mine.proposed));
  when(witnessOf(mine.proposed) == NONE, mine.proposed = witnessOf(mine.terms))
}

inline continueAlone() {
  check(oneSurvivor, situation[peer] != ALONE);
  check(noLostChange, mine.isCurrent);
  situation[self] = ALONE;
  mine.isSuperseded = false;
  hasSwapped[self] = false;
  when(mine.peerFenced, mine.peerFenced = BY_SURVIVOR);
  when(BREAK_SURVIVOR_DROPS_FENCING, dropFencingTerms());
  takeVote();
  when(BREAK_VOTE_WITHOUT_WITNESS && usesWitness, mine.terms = mine.terms | only(self) << 2; mine.proposed = mine.proposed | only(self) << 2)
}

/* A node that continues with this replica violates noLostChange, so only its terms still matter. */
inline outdate(replica) {
  replica.isCurrent = false;
  replica.isReportedArmed = false;
  replica.claim = NONE
}

/* A change is acknowledged when the disk of every member has it (changes.ts). */
#define mayCommit (is(ALONE) || is(TOGETHER))
inline commit() {
  writeDisk(self);
  if
  :: is(TOGETHER) -> memory[peer].claim = mine.claim; writeDisk(peer)
  :: else -> outdate(memory[peer]); outdate(disk[peer])
  fi
}
