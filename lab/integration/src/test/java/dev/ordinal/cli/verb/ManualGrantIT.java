package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's example of a grant for a team. */
class ManualGrantIT {
  private static final Amounts CPU = Amounts.of("cpu", 8);
  private static final Key OWN = Key.of("quota/shop/main");
  private static final Key OTHER = Key.of("quota/shopping/main");

  @Test
  void itReachesOnlyTheTeamsOwnQuota(@TempDir Path folder) throws IOException {
    String grant =
        Files.readAllLines(Path.of("../../docs/operate/access.md")).stream()
            .filter(line -> line.startsWith("./ordinal access grant shop "))
            .findFirst()
            .orElseThrow();
    try (StoreWithRules store = new StoreWithRules(folder)) {
      Transaction quotas = Transaction.blind().createPool(OWN, CPU).createPool(OTHER, CPU).build();
      store.administrator().commit(quotas).orThrow();
      StoreWithRules.Result granted = store.run("boss", grant.substring("./ordinal ".length()));
      assertThat(granted.code()).as(granted.text()).isZero();

      try (OrdinalClient shop = store.as("shop").build();
          var _ = shop.watchPools(List.of(Key.of("node/")))) {
        shop.commit(placeOn(OWN)).orThrow();
        assertThat(shop.commit(placeOn(OTHER))).isInstanceOf(Outcome.Invalid.class);
      }
    }
  }

  private static Transaction placeOn(Key quota) {
    return Transaction.blind()
        .allocate(Key.of("task/shop/a"), Value.of("web"), Demand.of(CPU, quota))
        .build();
  }
}
