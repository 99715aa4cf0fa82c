package dev.ordinal.server.etcd.watch.plan;

import java.util.List;

/**
 * A message to a client.
 *
 * @param <E> the type of an encoded event
 */
public sealed interface WatchReply<E> {
  /** The watch ID of a reply that concerns no single watch. */
  long NO_WATCH = -1;

  record WatchCreated<E>(long id, long revision) implements WatchReply<E> {}

  record WatchRefused<E>(String reason, long revision) implements WatchReply<E> {}

  record WatchCanceled<E>(long id, long revision) implements WatchReply<E> {}

  /**
   * The watch has ended, because its next events cannot be sent.
   *
   * @param oldest the oldest revision at which a new watch can start
   * @param reason empty if the revisions were compacted
   */
  record WatchCompacted<E>(long id, long oldest, String reason) implements WatchReply<E> {}

  /**
   * Events, in order. Without any, it reports progress. Clients resume after {@code revision}.
   *
   * @param revision the watch has all its events through this one, unless {@code fragment} is set
   * @param fragment the next reply on the stream continues the last revision of this one
   */
  record WatchEvents<E>(long id, long revision, List<E> events, boolean fragment)
      implements WatchReply<E> {}

  /**
   * All events of one revision, which are too many to hold. They stay readable until the stream's
   * next step.
   *
   * @param bytes of all events
   */
  record WatchPages<E>(long id, long revision, int count, long bytes, Iterable<List<E>> pages)
      implements WatchReply<E> {}
}
