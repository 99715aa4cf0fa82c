package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Quota;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jctools.queues.atomic.MpscAtomicArrayQueue;

/**
 * The input queues of the consensus thread. Peers and clients each have a bounded queue, so a flood
 * of requests cannot starve heartbeats. Durable groups and applied slots are reported as monotonic
 * counters, which need no queue and are never dropped.
 */
final class Inbox {
  private final Lane messages;
  private final Lane requests;
  private final Runnable wake;
  private volatile long persisted;
  private volatile long applied;
  private volatile boolean appliedAwaited;
  private long persistedTaken;
  private long appliedTaken;

  /**
   * {@code group} and {@code slot} are the initial durable group and applied slot.
   *
   * @param wake called, on any thread, when there is input that needs a step soon
   */
  Inbox(Quota messages, Quota requests, long group, long slot, Runnable wake) {
    this.wake = wake;
    this.messages = new Lane(messages);
    this.requests = new Lane(requests);
    this.persisted = group;
    this.persistedTaken = group;
    this.applied = slot;
    this.appliedTaken = slot;
  }

  /** Returns false if the peers' queue is full. */
  boolean offerMessage(Event event, long bytes) {
    return offer(messages, List.of(event), bytes);
  }

  /** The events are taken together. Returns false if the clients' queue is full. */
  boolean offerRequests(List<? extends Event> events, long bytes) {
    return offer(requests, events, bytes);
  }

  private boolean offer(Lane lane, List<? extends Event> events, long bytes) {
    if (!lane.offer(events, bytes)) {
      return false;
    }
    wake.run();
    return true;
  }

  int requestsWaiting() {
    return requests.queue.size();
  }

  /** Groups become durable in their order, reported by one thread. */
  void persisted(long group) {
    persisted = group;
    wake.run();
  }

  /**
   * Reports an applied slot; calls come in order, from one thread at a time. It wakes the consensus
   * thread only if that asked for it, which saves one wake-up per commit.
   */
  void applied(long slot) {
    applied = slot;
    if (appliedAwaited) {
      wake.run();
    }
  }

  /**
   * Consumer only: sets whether {@link #applied} wakes it. {@link #isEmpty} afterwards also sees
   * reports that came before this call.
   */
  void awaitApplied(boolean awaited) {
    if (appliedAwaited != awaited) {
      appliedAwaited = awaited;
    }
  }

  /**
   * Moves up to about {@code max} events to {@code into}, local reports first. Applied slots alone
   * cause no step unless they are awaited.
   */
  void take(List<Event> into, int max) {
    if (into.isEmpty() && isEmpty()) {
      return;
    }
    for (long durable = persisted; persistedTaken < durable; ) {
      persistedTaken++;
      into.add(new Event.Persisted(persistedTaken));
    }
    long slot = applied;
    if (slot > appliedTaken) {
      appliedTaken = slot;
      into.add(new Event.Applied(slot));
    }
    messages.take(into, max);
    requests.take(into, max);
  }

  /** Consumer only: whether there is no input that needs a step now. */
  boolean isEmpty() {
    return persisted == persistedTaken
        && (!appliedAwaited || applied == appliedTaken)
        && messages.queue.isEmpty()
        && requests.queue.isEmpty();
  }

  private record Sized(List<? extends Event> events, long bytes) {}

  private static final class Lane {
    private final Queue<Sized> queue;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    Lane(Quota bounds) {
      queue = new MpscAtomicArrayQueue<>(bounds.countMax());
      bytesMax = bounds.bytesMax();
    }

    boolean offer(List<? extends Event> events, long size) {
      if (bytes.addAndGet(size) - size < bytesMax && queue.offer(new Sized(events, size))) {
        return true;
      }
      bytes.addAndGet(-size);
      return false;
    }

    void take(List<Event> into, int max) {
      long taken = 0;
      while (into.size() < max) {
        Sized next = queue.poll();
        if (next == null) {
          break;
        }
        next.events.forEach(into::add);
        taken += next.bytes;
      }
      if (taken > 0) {
        bytes.addAndGet(-taken);
      }
    }
  }
}
