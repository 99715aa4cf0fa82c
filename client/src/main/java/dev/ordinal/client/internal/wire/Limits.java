package dev.ordinal.client.internal.wire;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Group;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import dev.ordinal.proto.store.v1.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks the limits of a transaction that are cheap to check before it is sent. */
public final class Limits {
  private static final int LABEL_BYTES_MAX = 1024;

  private Limits() {}

  public static void check(List<Group> groups, Policy policy, Map<String, String> labels) {
    if (groups.isEmpty()) {
      throw new IllegalArgumentException(
          "the transaction is empty; it needs at least one read, guard or operation");
    }
    if (policy instanceof Policy.AtLeast atLeast) {
      atMost("groups asked for", atLeast.groups(), groups.size());
    }
    int operations = 0;
    int ranges = 0;
    for (Group group : groups) {
      ranges += group.readRanges().size();
      for (Alternative alternative : group.alternatives()) {
        operations += alternative.operations().size();
      }
    }
    atMost("operations", operations, Transaction.OPERATIONS_MAX);
    atMost("ranges read", ranges, Transaction.RANGES_MAX);
    checkLabels(labels);
  }

  public static void check(List<Step> steps, Map<String, String> labels) {
    if (steps.isEmpty()) {
      throw new IllegalArgumentException("the transaction is empty; it needs at least one step");
    }
    int count = 0;
    int conditions = 0;
    List<Step> level = steps;
    for (int depth = 1; !level.isEmpty(); depth++) {
      count += level.size();
      atMost("steps", count, ConditionalTransaction.STEPS_MAX);
      List<Step> below = new ArrayList<>();
      for (Step step : level) {
        atMost("nested branches", step.hasBranch() ? depth : 0, ConditionalTransaction.DEPTH_MAX);
        conditions += step.getBranch().getConditionsCount();
        below.addAll(step.getBranch().getThenList());
        below.addAll(step.getBranch().getOtherwiseList());
      }
      level = below;
    }
    atMost("conditions", conditions, ConditionalTransaction.STEPS_MAX);
    checkLabels(labels);
  }

  private static void checkLabels(Map<String, String> labels) {
    atMost("labels", labels.size(), Transaction.LABELS_MAX);
    atMost("bytes of labels", bytesOf(labels), LABEL_BYTES_MAX);
  }

  static void checkSize(int bytes) {
    atMost("bytes", bytes, Transaction.BYTES_MAX);
  }

  /** Ends the encoding of a transaction that is far too large, before it exhausts the heap. */
  static void checkPartialSize(int bytes) {
    if (bytes > 2 * Transaction.BYTES_MAX) {
      throw new IllegalArgumentException(
          "a transaction has at most %d bytes, this one more than %d"
              .formatted(Transaction.BYTES_MAX, bytes));
    }
  }

  private static int bytesOf(Map<String, String> labels) {
    int bytes = 0;
    for (Map.Entry<String, String> label : labels.entrySet()) {
      bytes += Utf8.of(label.getKey()).size();
      bytes += Utf8.of(label.getValue()).size();
    }
    return bytes;
  }

  private static void atMost(String what, int value, int allowed) {
    if (value > allowed) {
      throw new IllegalArgumentException(
          "a transaction has at most %d %s, this one %d".formatted(allowed, what, value));
    }
  }
}
