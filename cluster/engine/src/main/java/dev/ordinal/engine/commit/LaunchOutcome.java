package dev.ordinal.engine.commit;

import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.LaunchTally;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.SchedulerFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads from an outcome how many launches were placed, and why the others were refused. */
final class LaunchOutcome {
  private final LaunchTransaction transaction;
  private final List<LaunchTally.Refused> refused = new ArrayList<>();
  private final List<SchedulerFigures.Loss> losses = new ArrayList<>();
  private int placed;

  private LaunchOutcome(LaunchTransaction transaction) {
    this.transaction = transaction;
  }

  static LaunchTally.Attempt of(LaunchTransaction transaction, Outcome outcome) {
    LaunchOutcome reader = new LaunchOutcome(transaction);
    OptionalLong age = reader.read(outcome);
    return new LaunchTally.Attempt(
        transaction.launches().stream().map(Launch::task).toList(),
        reader.placed,
        age,
        reader.refused,
        reader.losses);
  }

  /** Returns how many order IDs the plan was behind, if the store has judged it. */
  private OptionalLong read(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed(OrderId order, List<GroupOutcome> groups, _) -> {
        for (int index = 0; index < groups.size(); index++) {
          placed += groups.get(index).isAccepted() ? launches(index).size() : 0;
        }
        readRefusals(groups, order.value() - 1);
        yield age(order.value() - 1);
      }
      case Outcome.Refused(List<GroupOutcome> groups, OrderId current) -> {
        readRefusals(groups, current.value());
        yield age(current.value());
      }
      case Outcome.TooOld(_, OrderId current) -> {
        transaction
            .launches()
            .forEach(launch -> refused.add(new LaunchTally.Refused(launch.task(), Conflict.AGE)));
        yield age(current.value());
      }
      case Outcome.OutOfRange _, Outcome.Invalid _, Outcome.NotAccepted _, Outcome.Unknown _ ->
          OptionalLong.empty();
    };
  }

  private OptionalLong age(long validatedAt) {
    return OptionalLong.of(validatedAt - transaction.seen().order());
  }

  private List<Launch> launches(int group) {
    return transaction.parts().get(group).launches();
  }

  private void readRefusals(List<GroupOutcome> groups, long validatedAt) {
    for (int index = 0; index < groups.size(); index++) {
      if (groups.get(index) instanceof Refusal refusal
          && !launches(index).isEmpty()
          && !isOfPremise(refusal)) {
        Conflict conflict = conflict(refusal);
        long order =
            refusal.reason() instanceof RefusalReason.Conflict lost
                ? lost.order().value()
                : validatedAt;
        refused.add(new LaunchTally.Refused(culprit(launches(index), refusal).task(), conflict));
        losses.add(
            new SchedulerFigures.Loss(refusal.key().map(Key::text).orElse(""), conflict, order));
      }
    }
  }

  /** A conflict on a scheduler's own rows does not count as a conflict about an instance. */
  private static boolean isOfPremise(Refusal refusal) {
    Key key =
        refusal.reason() instanceof RefusalReason.RangeChanged changed
            ? changed.range().start()
            : refusal.key().orElse(null);
    return refusal.isConflict() && key != null && !Keys.INSTANCES.has(key) && !Keys.PLACED.has(key);
  }

  /** Returns the launch of a group whose instance the refusal names, or else the first. */
  private static Launch culprit(List<Launch> launches, Refusal refusal) {
    List<String> names = refusal.key().map(Keys::parts).orElse(List.of());
    return launches.stream()
        .filter(launch -> names.contains(launch.task().instanceId()))
        .findFirst()
        .orElse(launches.getFirst());
  }

  /** Returns the conflict behind a refusal of this group. */
  private static Conflict conflict(Refusal refusal) {
    Key key = refusal.key().orElse(null);
    if (key != null && Keys.GPUS.under().contains(key)) {
      return Conflict.ROOM;
    }
    return switch (refusal.reason()) {
      case RefusalReason.OutOfBounds _ -> Conflict.ROOM;
      case RefusalReason.RangeChanged _ -> Conflict.TASKS;
      case RefusalReason.NotACounter _ -> Conflict.INSTANCE;
      case RefusalReason.GuardFailed _, RefusalReason.CounterGuardFailed _ -> guarded(key);
      case RefusalReason.Written _, RefusalReason.Deleted _ ->
          isOfInstance(key) ? Conflict.INSTANCE : Conflict.OTHER;
      default -> Conflict.OTHER;
    };
  }

  private static Conflict guarded(@Nullable Key key) {
    if (key == null || Keys.PORTS.has(key)) {
      return Conflict.PORT;
    } else if (Keys.FREE.has(key) || Keys.RESERVED.has(key) || Keys.USAGE.has(key)) {
      return Conflict.ROOM;
    } else if (Keys.SHARING.has(key)) {
      return Conflict.OTHER;
    } else if (Keys.TASKS.has(key) || key.startsWith(ArchiveKeys.ROOT)) {
      return Conflict.STARTED;
    } else if (Keys.AGENTS.has(key)) {
      return Conflict.AGENT;
    }
    return isOfInstance(key) ? Conflict.INSTANCE : Conflict.TASKS;
  }

  private static boolean isOfInstance(@Nullable Key key) {
    return key != null && Keys.INSTANCES.has(key);
  }
}
