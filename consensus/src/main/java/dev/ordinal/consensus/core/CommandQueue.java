package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.CompressedBatch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.Payload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The leader's queue of proposals. Batching is opportunistic: whatever is queued when a write can
 * start becomes one entry. An idle leader logs single proposals and a busy one large batches, with
 * no batching delay. A proposal is never split.
 */
final class CommandQueue {
  /** One entry, and the tickets of its proposals in their order. */
  record Cut(List<Long> tickets, Entry entry) {}

  private final Quota queueBounds;
  private final Quota batchBounds;
  private final ArrayDeque<Event.Proposed> waiting = new ArrayDeque<>();

  /** The number of commands in the waiting proposals. */
  private int commands;

  /** Their total size. */
  private long bytes;

  CommandQueue(Quota queueBounds, Quota batchBounds) {
    this.queueBounds = queueBounds;
    this.batchBounds = batchBounds;
  }

  /** The number of queued commands. */
  int size() {
    return commands;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Returns false if the queue is full. An empty queue accepts a proposal of any size. */
  boolean offer(Event.Proposed proposed) {
    int count = commands + proposed.commands().size();
    long length = bytes + proposed.bytes();
    if (!waiting.isEmpty() && !queueBounds.admit(count, length)) {
      return false;
    }
    waiting.addLast(proposed);
    commands = count;
    bytes = length;
    return true;
  }

  /** An upper bound for the next entry's size: a full batch, or one larger proposal. */
  long nextBytesMax() {
    Event.Proposed first = waiting.getFirst();
    long alone = Batch.encodedLength(first.commands().size(), first.bytes());
    return Math.max(batchBounds.bytesMax(), alone);
  }

  /** Removes the next batch: at least one proposal, and as many more as fit. */
  Cut cut() {
    List<Long> tickets = new ArrayList<>();
    List<Payload> cut = new ArrayList<>();
    long length = 0;
    do {
      Event.Proposed next = waiting.removeFirst();
      tickets.add(next.ticket());
      cut.addAll(next.commands());
      length += next.bytes();
    } while (!waiting.isEmpty() && fits(cut.size(), length, waiting.getFirst()));
    commands -= cut.size();
    bytes -= length;
    return new Cut(tickets, Entry.batch(CompressedBatch.ifShorter(Batch.encode(cut))));
  }

  private boolean fits(int count, long length, Event.Proposed next) {
    int total = count + next.commands().size();
    return batchBounds.admit(total, Batch.encodedLength(total, length + next.bytes()));
  }

  /** Removes and returns all queued proposals, in order. */
  List<Event.Proposed> drain() {
    List<Event.Proposed> drained = List.copyOf(waiting);
    waiting.clear();
    commands = 0;
    bytes = 0;
    return drained;
  }
}
