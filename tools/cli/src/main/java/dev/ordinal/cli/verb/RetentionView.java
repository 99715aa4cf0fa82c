package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.RetentionPolicy;
import dev.ordinal.client.admin.RetentionStatus;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Table;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints the retention status of each replica. */
final class RetentionView {
  private RetentionView() {}

  /** The JSON form of an answer. */
  private record Retained(
      int node,
      long floor,
      long order,
      long clockMillis,
      Bounds policy,
      List<Hold> holds,
      long collected,
      long removed,
      long longestWaitMicros) {
    static Retained of(RetentionStatus status) {
      RetentionPolicy policy = status.policy();
      return new Retained(
          status.node(),
          status.range().floor().value(),
          status.range().current().value(),
          status.clock().toMillis(),
          new Bounds(policy.ordersMax(), policy.bytesMax(), policy.ageMax().toMillis()),
          status.holds().stream().map(Hold::of).toList(),
          status.collection().through().value(),
          status.collection().removed(),
          status.collection().longestWait().toNanos() / 1000);
    }
  }

  private record Bounds(long ordersMax, long bytesMax, long ageMillisMax) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Hold(String name, long order, @Nullable Long untilMillis) {
    static Hold of(RetentionStatus.Hold hold) {
      return new Hold(
          hold.name(), hold.order().value(), hold.until().map(Duration::toMillis).orElse(null));
    }
  }

  static ExitCode show(OrdinalClient client, Printer out) {
    List<Reply<RetentionStatus>> replies =
        Reply.ofAll(client, client.admin().retention()::status, _ -> false, Duration.ZERO);
    out.print(replies.stream().map(reply -> reply.as(Retained::of)).toList(), () -> text(replies));
    return replies.stream().anyMatch(reply -> reply.answer() != null)
        ? ExitCode.OK
        : Reply.failureOf(replies);
  }

  private static String text(List<Reply<RetentionStatus>> replies) {
    Table replicas =
        new Table("NODE", "ADDRESS", "FLOOR", "LAST", "COLLECTED", "REMOVED", "LONGEST WAIT");
    RetentionStatus newest = null;
    StringBuilder problems = new StringBuilder();
    for (Reply<RetentionStatus> reply : replies) {
      RetentionStatus status = reply.answer();
      if (status == null) {
        replicas.row("-", reply.address(), "-", "-", "-", "-", "-");
        problems.append(line(reply.complaint()));
        continue;
      }
      boolean newer =
          newest == null || status.range().current().compareTo(newest.range().current()) > 0;
      newest = newer ? status : newest;
      RetentionStatus.Collection collection = status.collection();
      replicas.row(
          status.node(),
          reply.address(),
          status.range().floor().value(),
          status.range().current().value(),
          collection.through().value(),
          collection.removed(),
          "%.1f ms".formatted(collection.longestWait().toNanos() / 1e6));
    }
    return replicas.text() + (newest == null ? "" : policyAndHolds(newest)) + problems;
  }

  private static String policyAndHolds(RetentionStatus status) {
    RetentionPolicy policy = status.policy();
    StringBuilder text =
        new StringBuilder(
            line(
                "kept: %s, %s, %s, whichever is less"
                    .formatted(
                        bound(policy.ordersMax(), "%,d transactions"),
                        bound(policy.bytesMax(), "%,d bytes"),
                        bound(policy.ageMax().toMillis(), "%,d ms"))));
    for (RetentionStatus.Hold hold : status.holds()) {
      String rest =
          hold.until()
              .map(until -> "for %,d s more".formatted(until.minus(status.clock()).toSeconds()))
              .orElse("until released");
      text.append(
          line(
              "hold %s: from order ID %s on, %s"
                  .formatted(Printable.of(hold.name()), hold.order(), rest)));
    }
    return text.toString();
  }

  private static String bound(long value, String format) {
    return value == 0 ? "any number" : format.formatted(value);
  }

  private static String line(String text) {
    return System.lineSeparator() + text;
  }
}
