package dev.ordinal.placer;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Finds in the journal which of a returning client's calls were placed without its knowledge. */
final class Recall {
  /** A client has far fewer records without an answer, unless it pretends. */
  private static final int RECORDS_MAX = 4_096;

  private final Client.Name client;
  private final long answeredThrough;
  private final long resentThrough;
  private final LongFunction<List<JournalRecord>> recordsAfter;
  private final List<Entry> entries = new ArrayList<>();
  private long readThrough;
  private long readUntil = -1;
  private long lastResent;
  private boolean isLost;

  /** The calls of one transaction come in a row. */
  private @Nullable JournalRecord lastRead;

  /** {@code runs}: the calls that the record was made for. */
  private record Entry(long order, boolean undoes, List<long[]> runs) {
    boolean isFor(long call) {
      return runs.stream().anyMatch(run -> run[0] <= call && call <= run[1]);
    }
  }

  /** The numbers are those of {@code Opening} in placement.proto. */
  Recall(
      Client.Name client,
      long answeredThrough,
      long resentThrough,
      LongFunction<List<JournalRecord>> recordsAfter) {
    this.recordsAfter = recordsAfter;
    this.client = client;
    this.answeredThrough = answeredThrough;
    this.resentThrough = resentThrough;
    this.readThrough = answeredThrough;
  }

  long answeredThrough() {
    return answeredThrough;
  }

  /** Whether the client's calls can be looked up. */
  boolean isRead() {
    return resentThrough == 0 || isLost || (readUntil >= 0 && readThrough >= readUntil);
  }

  /** Whether all calls have come that the client meant to send again. */
  boolean isOver() {
    return lastResent >= resentThrough;
  }

  /** Notes the arrival of a call. Returns whether it is sent again. */
  boolean arrives(long call) {
    lastResent = Math.max(lastResent, call);
    return call <= resentThrough;
  }

  /** Reads some records. At the first time, no earlier stream may have a commit under way. */
  void read(long lastOrder) {
    readUntil = readUntil < 0 ? lastOrder : readUntil;
    try {
      if (readThrough < readUntil) {
        recordsAfter.apply(readThrough).forEach(this::note);
      }
    } catch (NotRetained _) {
      isLost = true;
    }
    isLost |= answeredThrough > lastOrder || entries.size() > RECORDS_MAX;
  }

  private void note(JournalRecord record) {
    readThrough = record.order();

    if (record.effects().isEmpty()) {
      // An undo that found no rows came after its tasks had ended. They must not run again.
      return;
    }
    if (!record.origin().stamp().caller().equals(client.identity())) {
      return; // Anybody can write such a label.
    }
    for (Label label : record.labels()) {
      boolean undoes = label.name().equals(Receipt.UNDOES);
      List<long[]> runs =
          undoes || label.name().equals(Receipt.PLACES)
              ? Receipt.runsIn(label, client.id())
              : List.of();
      if (!runs.isEmpty()) {
        entries.add(new Entry(record.order(), undoes, runs));
      }
    }
  }

  boolean mayHavePlaced(long call) {
    return isLost || entries.stream().anyMatch(entry -> entry.isFor(call));
  }

  /** The answer that a call has earned; null if it has had no effect. */
  @Nullable Answer answer(long call, Request request) {
    try {
      for (int i = entries.size() - 1; !isLost && i >= 0; i--) {
        Entry entry = entries.get(i);
        if (entry.isFor(call)) {
          // Only its last transaction can have placed it.
          return entry.undoes ? null : placedBy(record(entry.order), call, request);
        }
      }
    } catch (NotRetained _) {
      isLost = true;
    }
    return isLost
        ? Answer.of(
            call,
            Answer.Status.UNKNOWN,
            "the journal no longer shows whether %s was placed; read its row"
                .formatted(request.key()))
        : null;
  }

  private JournalRecord record(long order) {
    JournalRecord record = lastRead;
    if (record == null || record.order() != order) {
      record = recordsAfter.apply(order - 1).getFirst();
      lastRead = record;
    }
    return record;
  }

  /** No other call for the same key shares a transaction, so a new row is this call's. */
  private static @Nullable Answer placedBy(JournalRecord record, long call, Request request) {
    List<Placement> placements = new ArrayList<>();
    for (Task task : request.tasks()) {
      record.effects().stream()
          .filter(effect -> isRowOf(task, effect))
          .findFirst()
          .map(row ->
              new Placement(
                  row.key(), row.state().allocations().stream().map(Allocation::pool).toList()))
          .ifPresent(placements::add);
    }
    return placements.size() == request.tasks().size()
        ? Answer.placed(call, record.order(), placements)
        : null;
  }

  private static boolean isRowOf(Task task, Effect effect) {
    List<Allocation> allocations = effect.state().allocations();
    return !allocations.isEmpty()
        && effect.priorOrder() == 0
        && task.key()
            .equals(task.row().prefix() == null ? effect.key() : allocations.getLast().pool());
  }
}
