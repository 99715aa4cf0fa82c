package dev.ordinal.chaos.system;

/** A rare situation that a sweep must reach, because otherwise it was never tested. */
public enum RareEvent {
  /** A repeat in the log was answered with the outcome of the first copy. */
  REPEAT_ANSWERED,
  /** A transaction met the end of its session. */
  SESSION_LOST,
  /** A leader told an outcome that was certain before anything entered the log. */
  FOREGONE,
  /** Where the best way did not fit, the next one was taken. */
  ANOTHER_WAY_TAKEN,
  /** Some members of a gang took effect without the others. */
  GANG_DIMINISHED,
  /** A snapshot was too old to be judged. */
  TOO_OLD,
  /** What a client wanted to read was gone. */
  NOT_RETAINED,
  /** A subscriber went on at another replica, or in another life of the same. */
  RESUMED,
  /** What a subscriber needed next was gone. */
  BEGUN_ANEW,
  /** A replica was restarted with a state behind its log. */
  REPLAYED,
  /** A replica was killed between a save and its checkpoint. */
  KILLED_AFTER_A_SAVE,
  /** A replica was killed when it had written some of the superseded versions. */
  KILLED_BETWEEN_PIECES,
  /** A replica was killed between the two steps of a checkpoint. */
  KILLED_IN_A_CHECKPOINT,
  /** A replica was killed between a checkpoint and its flush. */
  KILLED_BEFORE_A_FLUSH,
  /** A replica was killed before it removed the past. */
  KILLED_WHILE_COLLECTING,
  /** A replica was killed before it had copied the live values out of collected records. */
  KILLED_WHILE_MOVING,
  /** Members came, went or changed their part. */
  MEMBERS_CHANGED,
  /** Keys were gone because their time was over, or their lease. */
  ENDED,
  /** A lease ended, and what it had claimed of a counter was taken back. */
  TAKEN_BACK,
  /** A row moved to another pool. */
  MOVED,
  /** A put kept the allocations of its row. */
  ALLOCATION_KEPT,
  /** A transaction deleted a row, and so freed its allocations. */
  FREED_BY_A_DELETION,
  /** The end of a lease freed allocations. */
  FREED_BY_A_LEASE,
  /** The end of a time to live freed allocations. */
  FREED_BY_A_TIME_TO_LIVE,
  /** A pool was deleted together with its allocations. */
  POOL_DRAINED,
  /** The use of a pool exceeded its capacity. */
  OVERCOMMITTED,
  /** A placer found in the journal that an earlier one had placed a call. */
  PLACEMENT_RECALLED,
  /** A call was placed just as it was withdrawn, and its rows were deleted again. */
  PLACEMENT_UNDONE,
  /** A waiting call went on waiting on another stream. */
  QUEUED_AGAIN,
  /** A replica took over the state of another one. */
  INSTALLED
}
