package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.fit.Fit;
import dev.ordinal.placer.fit.Gang;
import dev.ordinal.placer.fit.MachineIndex;
import dev.ordinal.placer.request.Needs;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The calls that have the same needs. If the first does not fit, none does, so a line is tried,
 * parked and woken as one.
 */
final class Line {
  final Id id;
  final NavigableSet<Call> calls = new TreeSet<>(Call.ORDER);

  /** Whether all that it may take is loaded. */
  boolean isLoaded;

  /** Null unless it is parked. */
  @Nullable Parking parking;

  /** The shape of the pools in which it was last found able to fit. */
  long checkedShape = -1;

  /**
   * What its calls have in common.
   *
   * @param only the sequence of its only call, whose reservation helps it on any machine; or 0
   */
  record Id(Gang gang, Stage stage, long only) {}

  enum Stage {
    /** Its calls reserve nothing. */
    PLAIN,
    /** They wait for their turn to reserve. */
    SEEKING,
    /** Each has a reservation, and is also woken by that. */
    HOLDING
  }

  /**
   * Why it waits.
   *
   * @param head its first call when it was parked. No present call is ahead of that
   * @param keys the pools and names whose gains wake it
   * @param indexes those whose machines' gains wake it
   */
  record Parking(Call head, Fit.Lack lack, List<Key> keys, List<MachineIndex> indexes) {}

  Line(Id id) {
    this.id = id;
  }

  static Id idOf(Call call) {
    Gang gang = Gang.of(call.client.prefixes(), call.request);
    if (call.claim == null) {
      return new Id(gang, call.wantsToReserve() ? Stage.SEEKING : Stage.PLAIN, 0);
    }
    List<Key> held = call.claim.keys();
    boolean isSpecial =
        gang.size() > 1
            || gang.spansMachines()
            || held.isEmpty()
            || gang.shared().stream()
                .anyMatch(ask -> ask.isName() || !Collections.disjoint(ask.candidates(), held));
    return new Id(gang, Stage.HOLDING, isSpecial ? call.sequence : 0);
  }

  Gang gang() {
    return id.gang;
  }

  Parking parked() {
    return Objects.requireNonNull(parking);
  }

  /** The estimated heap size. */
  long bytes() {
    return 384 + 8L * gang().size() + gang().kinds().stream().mapToLong(Needs::bytes).sum();
  }
}
