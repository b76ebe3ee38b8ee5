/* The switches of the witness model. They are constant during a run, and 0 unless witness.test.ts sets them. */

/* Optional parts. All of them together have too many states for CI. */
hidden byte TWO_STEPS; /* Without it, new terms reach both disks in one step. */
hidden byte SICK_DISKS; /* With TWO_STEPS: the DC may withdraw a proposal, and a node may resign instead of storing one. */
hidden byte LATE_SWAPS; /* A swap may be lost, lose its answer, or be executed at any later time. */
hidden byte RECORD_LOSS; /* The record may be deleted or corrupted. */
hidden byte CASTING_VOTE; /* The DC may give the casting vote to either node. A winner always gets it. */
hidden byte FENCING; /* The DC may remove the witness, or fall back to fencing. */
hidden byte SECOND_WITNESS; /* The DC may replace the witness. */
hidden byte RECOVER; /* An operator may power off a node and recover its peer. */
hidden byte WATCHDOG; /* B may promise a watchdog and run the service. */
hidden byte TAKEOVER; /* With WATCHDOG: both nodes may run the service and use a fence device. */
hidden byte REPLACEMENT; /* B's host may be replaced once. The old host keeps its disk and may boot at any time. */
hidden byte GENERATIONS; /* Generations are counted up to a bound, and an image of B's disk may boot at any time. */
hidden byte DRBD; /* Instead of WATCHDOG: the service is a promoted DRBD replica. */

/* Each of these breaks one rule, which must violate a property. */
hidden byte BREAK_READ_GRANTS; /* Rule 1 */
hidden byte BREAK_IGNORE_MEMBERS;
hidden byte BREAK_WIN_OUTLIVES_EPOCH;
hidden byte BREAK_TRUST_UNUSABLE; /* Rule 2 */
hidden byte BREAK_RECORD_NAMES_NODES;
hidden byte BREAK_REPLACE_UNRECORDED;
hidden byte BREAK_IGNORE_FLOOR;
hidden byte BREAK_FLOOR_UNSTORED;
hidden byte BREAK_MERGE_FORGETS_GENERATION;
hidden byte BREAK_COMMIT_WITHOUT_WIN; /* Rule 3 */
hidden byte BREAK_OFF_GRANTS;
hidden byte BREAK_IGNORE_VOTE;
hidden byte BREAK_VOTE_SURVIVES_BOOT;
hidden byte BREAK_DISARM_WHILE_RUNNING; /* Rule 4 */
hidden byte BREAK_DISARM_ON_RESTART;
hidden byte BREAK_DISARM_UNREPORTED;
hidden byte BREAK_START_UNARMED;
hidden byte BREAK_RESTART_WITHOUT_WIN;
hidden byte BREAK_SHORT_WAIT; /* Rule 5 */
hidden byte BREAK_KEEP_REPORTS;
hidden byte BREAK_TRUST_OLD_FENCING;
hidden byte BREAK_VOTE_TAKES_OVER;
hidden byte BREAK_NEW_TERMS_AT_ONCE; /* Rule 6 */
hidden byte BREAK_OLD_TERMS_UNTIL_DONE;
hidden byte BREAK_ONE_CONFIRMATION;
hidden byte BREAK_CONFIRM_UNWRITTEN;
hidden byte BREAK_WIN_REPLACES_FENCING;
hidden byte BREAK_FENCING_REPLACES_WIN;
hidden byte BREAK_BOTH_TERMS_FROM_DISK;
hidden byte BREAK_SURVIVOR_DROPS_FENCING;
hidden byte BREAK_WITHDRAW_LATER;
hidden byte BREAK_SWAP_BEFORE_CHANGE; /* Rule 7 */
hidden byte BREAK_READ_AFTER_CHANGE;
hidden byte BREAK_BOOT_AFTER_RECOVER; /* Rule 8 */
hidden byte BREAK_OVERWRITE_ONE_WITNESS;
hidden byte BREAK_VOTE_WITHOUT_WITNESS;
hidden byte BREAK_RECOVER_KEEPS_PROMISE;
hidden byte BREAK_RESIGN_UNRECORDED; /* Rule 11 */
hidden byte BREAK_RESIGN_CONFIRMED_VOTE;
hidden byte BREAK_RESIGN_WITH_PROMISE;
hidden byte BREAK_IGNORE_CLAIM; /* Promotion claims */
hidden byte BREAK_CLAIM_UNWRITTEN;
hidden byte BREAK_WRITE_BEFORE_CLAIM;
hidden byte BREAK_RELEASE_EARLY;

/* Each of these asserts that a useful state never occurs, which must fail. */
hidden byte REACH_VOTE_WITHOUT_RECORD;
hidden byte REACH_WIN_FROM_DISK;
hidden byte REACH_WIN_AT_SECOND_WITNESS;
hidden byte REACH_FENCING_FALLBACK;
hidden byte REACH_LOSER_NAMED_AGAIN;
hidden byte REACH_RECOVER_OF_LOSER;
hidden byte REACH_LOSER_NOT_RESET;
hidden byte REACH_TAKEOVER_WITHOUT_DEVICE;
hidden byte REACH_WINNER_WRITES;
hidden byte REACH_LATE_SWAP;
hidden byte REACH_NEW_HOST_WINS;
hidden byte REACH_HANDOVER;
hidden byte REACH_WIN_AND_FENCING;
hidden byte REACH_VOTE_LEAVES_SICK_NODE;
