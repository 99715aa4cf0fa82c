package dev.ordinal.batch.protocol;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Plan;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the mistakes that make a plan malformed in any state. */
final class PlanSyntax {
  private static final int TEXT_LENGTH_MAX = 200;

  private PlanSyntax() {}

  /** Throws {@link IllegalArgumentException} for the first mistake. */
  static void check(Plan plan) {
    if (plan.getOrder() <= 0) {
      throw new IllegalArgumentException(
          "the plan's order is %s; give it the order of its state"
              .formatted(Long.toUnsignedString(plan.getOrder())));
    } else if (!Double.isFinite(plan.getWakeAt())) {
      throw new IllegalArgumentException(
          "the plan's wakeAt is %s; give seconds since 1970, or leave it out"
              .formatted(plan.getWakeAt()));
    } else if (isTooLong(plan.getReason())) {
      throw new IllegalArgumentException(
          "the plan's reason has more than %d characters; shorten it".formatted(TEXT_LENGTH_MAX));
    }
    Set<String> jobs = new HashSet<>();
    for (int index = 0; index < plan.getItemsCount(); index++) {
      Item item = plan.getItems(index);
      String mistake = jobs.add(item.getJob()) ? mistake(item) : "is the second for that job";
      if (mistake != null) {
        throw new IllegalArgumentException(
            "item %d of the plan, for the job '%s', %s"
                .formatted(
                    index + 1, Ascii.truncate(item.getJob(), TEXT_LENGTH_MAX, "..."), mistake));
      }
    }
  }

  private static @Nullable String mistake(Item item) {
    boolean hasInstances = item.getInstancesCount() > 0;
    if (item.getJob().isEmpty()) {
      return "needs the ID of a job";
    } else if (Streams.concat(
            Stream.of(item.getJob(), item.getReason(), item.getSuccessor()),
            item.getInstancesList().stream(),
            item.getSparesList().stream())
        .anyMatch(PlanSyntax::isTooLong)) {
      return "has a text of more than %d characters".formatted(TEXT_LENGTH_MAX);
    } else if (item.getAction() != Item.Action.WAIT && !item.getReason().isEmpty()) {
      return "has a reason, which only WAIT takes";
    } else if (item.getQueues() && item.getAction() != Item.Action.WAIT) {
      return "queues, which only WAIT does";
    } else if (item.getSparesCount() > 0 && !item.getQueues()) {
      return "spares jobs, but does not queue";
    } else if (item.getSuccessor().equals(item.getJob())) {
      return "is its own successor";
    } else if (!item.getSuccessor().isEmpty()
        && (item.getAction() == Item.Action.START || item.getAction() == Item.Action.WAIT)) {
      return "has a successor, which only SUSPEND and MOVE take";
    }
    return switch (item.getAction()) {
      case START -> null;
      case MOVE -> hasInstances ? null : "needs the instances to move to";
      case SUSPEND, WAIT -> hasInstances ? "has instances, which only START and MOVE take" : null;
      case ACTION_UNSPECIFIED, UNRECOGNIZED -> "needs an action: START, SUSPEND, MOVE or WAIT";
    };
  }

  private static boolean isTooLong(String text) {
    return text.codePointCount(0, text.length()) > TEXT_LENGTH_MAX;
  }
}
