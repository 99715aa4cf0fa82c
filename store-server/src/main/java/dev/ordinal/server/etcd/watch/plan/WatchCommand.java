package dev.ordinal.server.etcd.watch.plan;

/** A client's request on a stream. */
public sealed interface WatchCommand {
  /**
   * Starts a watch.
   *
   * @param id 0 lets the server choose
   * @param startRevision inclusive; 0 means the next one
   * @param withPrevious whether events carry the key's previous version
   * @param fragments whether one revision may be split over several replies
   * @param periodicProgress whether an idle watch is told the revision from time to time
   */
  record CreateWatch(
      long id,
      WatchFilter filter,
      long startRevision,
      boolean withPrevious,
      boolean fragments,
      boolean periodicProgress)
      implements WatchCommand {}

  /** A request for a watch that was found invalid. It is answered in its turn. */
  record RefuseWatch(String reason) implements WatchCommand {}

  record CancelWatch(long id) implements WatchCommand {}

  /** Asks for a revision through which all watches of the stream have their events. */
  record RequestProgress() implements WatchCommand {}
}
