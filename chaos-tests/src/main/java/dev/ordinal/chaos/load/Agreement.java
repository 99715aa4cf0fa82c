package dev.ordinal.chaos.load;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.HistoryReplay;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Asks every replica by itself what it holds, and whether that is the same. */
public final class Agreement {
  /** The time that a replica may need to catch up with the others. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final long order;

  /** What every replica must hold there; null: not known. */
  private final @Nullable List<SeenRow> expected;

  private final Map<String, Value> digests = new TreeMap<>();
  private final List<String> findings = new ArrayList<>();

  private Agreement(long order, @Nullable List<SeenRow> expected) {
    this.order = order;
    this.expected = expected;
  }

  /**
   * What speaks against it that all replicas at {@code addresses} have the journal of {@code
   * history} with one digest, and the rows that it makes; empty: nothing.
   */
  public static List<String> findings(List<String> addresses, History history) {
    HistoryReplay replay = new HistoryReplay();
    history.journal().forEach(replay::apply);
    return new Agreement(history.journal().size(), replay.rows(List.of(Workload.KEYS)))
        .ask(addresses);
  }

  /** The same of the journal through {@code order}, and its digest alone. */
  public static List<String> findings(List<String> addresses, OrderId order) {
    return new Agreement(order.value(), null).ask(addresses);
  }

  private List<String> ask(List<String> addresses) {
    addresses.forEach(this::ask);
    if (digests.values().stream().distinct().count() > 1) {
      findings.add("digests at order ID %d: %s".formatted(order, digests));
    }
    return findings;
  }

  private void ask(String address) {
    try (OrdinalClient one =
        OrdinalClient.builder(List.of(address)).readTimeout(PATIENCE).build()) {
      // The replica itself must come so far, perhaps from a restart: a read would go to another.
      Value digest =
          await(address + " to reach order ID " + order)
              .atMost(PATIENCE)
              .ignoreException(OrdinalException.class)
              .until(() -> one.admin().status(address, OrderId.of(order)).digest(), _ -> true);
      Snapshot snapshot = one.snapshot(Consistency.at(OrderId.of(order)));
      List<SeenRow> rows =
          expected == null ? null : ClientTerms.rows(snapshot, List.of(Workload.KEYS));
      if (rows != null && !rows.equals(expected)) {
        findings.add(
            "%s holds %s at order ID %d, the journal makes %s"
                .formatted(address, rows, order, expected));
      }
      digests.put(address, digest);
    } catch (OrdinalException | ConditionTimeoutException silent) {
      findings.add("%s does not tell what it holds: %s".formatted(address, FailureText.of(silent)));
    }
  }
}
