package dev.ordinal.client.internal.placer;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.Queued;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls of a placer until their last answers, and what a stream must still be told about them.
 * Confined to the event loop. Ending a future runs the application's code, which reaches the book
 * only in a later task of the loop.
 */
final class CallBook {
  private static final Logger LOG = LoggerFactory.getLogger(CallBook.class);

  /** In the order of submission. A call gets its ID when it leaves. */
  private final Deque<PlacementCall> unsent = new ArrayDeque<>();

  private final Map<Long, SentCall> sent = new HashMap<>();

  /** The sent calls that must be sent again or withdrawn, by ID. */
  private final NavigableMap<Long, SentCall> due = new TreeMap<>();

  /**
   * The keys of withdrawn calls without a last answer. A new call for one of them is held back, or
   * it could be told that a row exists which is about to be deleted.
   */
  private final Multiset<Key> leaving = HashMultiset.create();

  /** The calls that are held back, by the key that they wait for. */
  private final ListMultimap<Key, PlacementCall> heldBack = ArrayListMultimap.create();

  /** The last sent call for each key. Its retry may arrive before the news of its cancellation. */
  private final Map<Key, SentCall> latest = new HashMap<>();

  private long lastId;

  boolean isEmpty() {
    return unsent.isEmpty() && sent.isEmpty();
  }

  void add(PlacementCall call) {
    unsent.add(call);
  }

  /** The call is no longer wanted, or its needs have changed. */
  void changed(PlacementCall call) {
    SentCall known = sent.get(call.id());
    if (known == null || known.isWithdrawn) {
      return;
    }
    if (call.isOver()) {
      withdraw(known);
    } else {
      known.mustBeSent = true;
      due.put(known.id, known);
    }
  }

  private void withdraw(SentCall known) {
    if (!known.isWithdrawn) {
      known.isWithdrawn = true;
      known.call.tasks().forEach(task -> leaving.add(task.key()));
    }
    due.put(known.id, known);
  }

  /** A placement that cannot be undone is still reported, so its future waits for the answer. */
  void withdrawAll() {
    OrdinalException closed = Answers.closed();
    for (SentCall known : sent.values()) {
      if (!known.isWithdrawn) {
        withdraw(known);
      }
      if (known.call.isReversible()) {
        known.call.fail(closed);
      }
    }
    unsent.forEach(call -> call.fail(closed));
    heldBack.values().forEach(call -> call.fail(closed));
    dropCancelled();
  }

  /** Frees the calls that were cancelled while no stream took them. */
  void dropCancelled() {
    unsent.removeIf(PlacementCall::isOver);
    heldBack.values().removeIf(PlacementCall::isOver);
  }

  /** Makes all sent calls due for a new stream. Returns the highest ID that is sent again, or 0. */
  long restart() {
    long highest = 0;
    for (SentCall known : sent.values()) {
      known.mustBeSent = known.undo == null;
      due.put(known.id, known);
      highest = known.mustBeSent ? Math.max(highest, known.id) : highest;
    }
    return highest;
  }

  boolean isUnanswered(long id) {
    return sent.containsKey(id);
  }

  /** What the stream of {@code codec} must get next; null if there is nothing. */
  @Nullable Frame nextFrame(CallCodec codec, long nowNanos) {
    if (due.isEmpty() && unsent.isEmpty()) {
      return null;
    }
    Frame frame = new Frame();
    while (!frame.isFull() && !due.isEmpty()) {
      write(due.pollFirstEntry().getValue(), frame, codec, nowNanos);
    }
    while (!frame.isFull() && !unsent.isEmpty()) {
      PlacementCall call = unsent.remove();
      if (!call.isOver() && !holdBack(call)) {
        call.sentAs(++lastId);
        SentCall known = new SentCall(call, lastId);
        sent.put(known.id, known);
        call.tasks().forEach(task -> latest.put(task.key(), known));
        write(known, frame, codec, nowNanos);
      }
    }
    return frame.isEmpty() ? null : frame;
  }

  /** Returns false if the call may leave now. */
  private boolean holdBack(PlacementCall call) {
    for (Task task : call.tasks()) {
      SentCall earlier = latest.get(task.key());
      if (earlier != null && earlier.call.isOver()) {
        changed(earlier.call);
      }
      if (!leaving.isEmpty() && leaving.contains(task.key())) {
        heldBack.put(task.key(), call);
        return true;
      }
    }
    return false;
  }

  private void write(SentCall known, Frame frame, CallCodec codec, long nowNanos) {
    boolean isWithdrawn = known.isWithdrawn;
    try {
      if (known.mustBeSent) {
        known.mustBeSent = false;
        frame.addCall(codec.encode(known, nowNanos));
      }
    } catch (IllegalArgumentException e) {
      // Its list of machines may have grown too long while it waits.
      isWithdrawn = known.turn != null;
      forget(known);
      known.call.fail(
          new OrdinalException(OrdinalException.Kind.INVALID, String.valueOf(e.getMessage())));
    }
    if (isWithdrawn) {
      frame.addWithdrawal(known);
    }
  }

  void take(PlaceReply reply) {
    for (Queued queued : reply.getQueuedList()) {
      SentCall known = sent.get(queued.getId());
      if (known != null) {
        known.turn = queued.getTurn();
        known.call.beginsToWait();
      }
    }
    for (PlaceAnswer answer : reply.getAnswersList()) {
      SentCall known = sent.get(answer.getId());
      if (known != null) {
        take(known, answer);
      }
    }
  }

  private void take(SentCall known, PlaceAnswer answer) {
    if (known.undo != null) {
      takeAfterUndo(known, answer);
    } else if (Answers.deliver(answer, known.call)) {
      forget(known);
    } else if (!known.call.isReversible()) {
      forget(known);
      warnOfRows(known, "it was placed with further writes, which cannot be undone");
    } else {
      known.undo = answer;
      known.mustBeSent = false;
      withdraw(known);
    }
  }

  /** The answer to the call itself may be repeated, if the call was. */
  private void takeAfterUndo(SentCall known, PlaceAnswer answer) {
    if (answer.getStatus() == PlaceAnswer.Status.PLACED) {
      return;
    }
    forget(known);
    if (answer.getStatus() != PlaceAnswer.Status.WITHDRAWN) {
      warnOfRows(known, answer.getText());
    }
  }

  private void forget(SentCall known) {
    sent.remove(known.id);
    if (!due.isEmpty()) {
      due.remove(known.id);
    }
    for (Task task : known.call.tasks()) {
      latest.remove(task.key(), known);
      if (known.isWithdrawn && leaving.remove(task.key(), 1) == 1) {
        heldBack.removeAll(task.key()).reversed().forEach(unsent::addFirst);
      }
    }
  }

  /**
   * Fails and forgets the selected calls, with a failure that depends on whether they were sent.
   */
  void fail(Predicate<PlacementCall> selected, RuntimeException ifUnsent, RuntimeException ifSent) {
    for (SentCall known : List.copyOf(sent.values())) {
      if (selected.test(known.call)) {
        forget(known);
        if (known.isWithdrawn && (known.undo != null || known.turn == null)) {
          warnOfRows(known, String.valueOf(ifUnsent.getMessage()));
        }
        known.call.fail(ifSent);
      }
    }
    List<PlacementCall> failing =
        Stream.concat(heldBack.values().stream(), unsent.stream()).filter(selected).toList();
    failing.forEach(call -> call.fail(ifUnsent));
    dropCancelled();
  }

  private static void warnOfRows(SentCall known, String reason) {
    LOG.atWarn()
        .addKeyValue("task", known.call.tasks().getFirst().key())
        .addKeyValue("reason", reason)
        .log("a cancelled placement may have left its rows; delete them");
  }
}
