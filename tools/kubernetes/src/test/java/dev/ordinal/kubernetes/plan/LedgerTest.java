package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Two Kubernetes clusters with the same prefix in one store. */
class LedgerTest extends LedgerFixture {
  private static final NodeName NODE = new NodeName("n");

  private Ledger other() {
    Ledger own = ledger();
    return new Ledger(own.prefix(), "other", own.view());
  }

  @Test
  void anotherClusterIsNeverReadyAndChangesNoRow() {
    assertThat(commits(ledger().markReady())).isTrue();
    NodeState node = new NodeState(NODE, Amounts.of("cpu", 1), Set.of(), true);
    correct(new Correction(ledger(), Ledger.Moment.NONE), node);

    assertThat(ledger().isReady()).isTrue();
    assertThat(other().isReady()).isFalse();
    Correction correction = new Correction(other(), Ledger.Moment.NONE);
    assertThat(commits(correction.transaction(new Missing(NODE)).orElseThrow())).isFalse();
    assertThat(commits(other().beginEpoch("second"))).isFalse();
  }

  @Test
  void onlyOneClusterTakesAPrefixWithoutAnOwner() {
    Transaction planned = ledger().markReady();
    assertThat(commits(Transaction.blind().delete(ledger().ownerKey()).build())).isTrue();
    Transaction late = ledger().take();

    assertThat(commits(other().take())).isTrue();
    assertThat(commits(late)).isFalse();
    assertThat(commits(planned)).isFalse();
    assertThat(ledger().owner()).hasValue("other");
  }
}
