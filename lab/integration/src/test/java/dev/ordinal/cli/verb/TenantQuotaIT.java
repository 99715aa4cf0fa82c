package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team has the least rights with which it can place tasks. */
class TenantQuotaIT {
  private static final Key QUOTA = Key.of("pool/quota");
  private static final Key NODE = Key.of("pool/node");
  private static final Key TASK = Key.of("task/a");
  private static final Amounts FOUR = Amounts.of("cpu", 4);
  private static final AccessRule GRANT =
      new AccessRule.Grant("team", AccessRule.Right.ALLOCATE, Key.of("pool/"));

  @Test
  void aTeamChargesItsQuotaButCannotRaiseIt(@TempDir Path folder) {
    try (StoreWithRules store = new StoreWithRules(folder);
        OrdinalClient team = store.as("team").build()) {
      OrdinalClient operator = store.administrator();
      operator
          .commit(
              Transaction.blind()
                  .createPool(QUOTA, FOUR)
                  .createPool(NODE, FOUR)
                  .closePool(NODE)
                  .build())
          .orThrow();
      store.grant("team", "task/", AccessRule.Right.WRITE);
      operator.admin().access().change(List.of(GRANT), List.of());
      Transaction charge =
          Transaction.blind().allocate(TASK, Value.of("x"), Demand.of(FOUR, QUOTA)).build();

      team.commit(charge).orThrow();

      for (Operation forbidden :
          List.of(
              Operation.resizePool(QUOTA, Amounts.of("cpu", 400)),
              Operation.setCapacity(QUOTA, "cpu", 400),
              Operation.openPool(NODE),
              Operation.delete(NODE),
              Operation.reallocate(TASK, Demand.of(FOUR, NODE).forced()),
              Operation.deleteHolders(QUOTA, KeyRange.prefix("other/")))) {
        assertThat(team.commit(Transaction.blind().operation(forbidden).build()))
            .as("%s", forbidden)
            .asString()
            .contains("may not write");
      }
      assertThat(team.snapshot().get(QUOTA).orElseThrow().pool())
          .hasToString("cpu=4/4 allocations=1");
      assertThat(team.admin().access().rules().rules()).contains(GRANT);
      operator.admin().access().revoke(List.of(GRANT), false);
      assertThat(team.commit(charge)).isInstanceOf(Outcome.Invalid.class);
    }
  }
}
