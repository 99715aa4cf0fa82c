package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.FaultedStore.Answer;
import dev.ordinal.bench.faults.FaultedStore.Write;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.Leaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Ordinal's Java client. */
record JavaClient(OrdinalClient client) implements FaultedStore.Client {
  @Override
  public int leader() {
    return Leaders.present(client).stream().mapToInt(each -> each.node()).findFirst().orElse(0);
  }

  @Override
  public Write put(Map<String, byte[]> rows) {
    return put(rows, Tenure.forever());
  }

  private Write put(Map<String, byte[]> rows, Tenure tenure) {
    Transaction.Builder puts = Transaction.blind();
    rows.forEach((key, value) -> puts.put(Key.of(key), Value.of(value), tenure));
    return write(puts.build());
  }

  @Override
  public Write deleteAll(String prefix) {
    return write(Transaction.blind().deleteRange(KeyRange.prefix(prefix)).build());
  }

  private Write write(Transaction transaction) {
    return () -> client.commitAsync(transaction).thenApply(JavaClient::answer);
  }

  private static Answer answer(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed _ -> Answer.COMMITTED;
      case Outcome.Unknown _ -> Answer.UNKNOWN;
      default -> Answer.REFUSED;
    };
  }

  @Override
  public CompletableFuture<Answer> putLeased(Map<String, byte[]> rows, Duration ttl) {
    return client
        .leaseForAsync(ttl)
        .thenCompose(lease -> put(rows, Tenure.leased(lease)).send())
        .exceptionally(_ -> Answer.REFUSED);
  }

  @Override
  public CompletableFuture<?> holdLease(Duration ttl, Runnable lost) {
    return client
        .leaseAsync(ttl)
        .thenAccept(lease -> {
          var _ = lease.lost().thenRun(lost);
        });
  }

  @Override
  public boolean findsNothing(String prefix) {
    try {
      return client.snapshot().scan(KeyRange.prefix(prefix), 1).findFirst().isEmpty();
    } catch (OrdinalException unanswered) {
      return false;
    }
  }

  @Override
  public void subscribe(String key, Runnable received) {
    Subscription _ = client.subscribe(OrderId.NONE, List.of(Key.of(key)), _ -> received.run());
  }

  @Override
  public void close() {
    client.close();
  }
}
