package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Transaction;
import dev.ordinal.embedded.EmbeddedStore;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** Gives each test an empty ledger, in a store that the tests of a class share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LedgerFixture {
  @AutoClose private final EmbeddedStore store = EmbeddedStore.start();
  private String prefix = "";

  @BeforeEach
  void beginEpoch() {
    prefix = UUID.randomUUID() + "/";
    assertThat(commits(ledger().take())).isTrue();
    assertThat(commits(ledger().beginEpoch("first"))).isTrue();
  }

  Ledger ledger() {
    return new Ledger(prefix, "own", store.client().snapshot());
  }

  /** The ledger at that commit, whatever has expired since. */
  Ledger ledgerAfter(Transaction transaction) {
    OrderId order = store.client().commit(transaction).orThrow().order();
    return new Ledger(prefix, "own", store.client().snapshot(Consistency.at(order)));
  }

  boolean commits(Transaction transaction) {
    return store.client().commit(transaction).isCommitted();
  }

  void correct(Correction correction, Observation seen) {
    correction.transaction(seen).ifPresent(change -> store.client().commit(change).orThrow());
  }
}
