package dev.ordinal.microbench;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;

/** The transactions that the benchmarks decode. */
public enum Workload {
  /** A blind put of 256 bytes. */
  PUT,
  /** Five reads, and five puts of 256 bytes. */
  TXN;

  private static final Value VALUE = Value.of(new byte[256]);

  /** The message that a client with a session sends. */
  public dev.ordinal.proto.store.v1.Transaction message() throws IOException {
    return dev.ordinal.proto.store.v1.Transaction.parseFrom(transaction().toBytes()).toBuilder()
        .setSession(5)
        .setSequence(100_000)
        .setAcknowledgedThrough(99_990)
        .build();
  }

  private Transaction transaction() {
    if (this == PUT) {
      return Transaction.blind().put(key(0), VALUE).build();
    }
    Transaction.Builder builder = Transaction.reading(new HistoryId(7), OrderId.of(1_000_000));
    for (int i = 0; i < 5; i++) {
      builder.read(key(i)).operation(Operation.put(key(i), VALUE));
    }
    return builder.build();
  }

  /** A key of 20 bytes. */
  private static Key key(int number) {
    return Key.of("bench/key/%010d".formatted(number));
  }
}
