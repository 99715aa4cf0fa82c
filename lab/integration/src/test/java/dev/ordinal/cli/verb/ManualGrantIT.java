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

/** The manual's examples of grants. */
class ManualGrantIT {
  private static final Amounts CPU = Amounts.of("cpu", 8);
  private static final Key OWN = Key.of("quota/shop/main");
  private static final Key OTHER = Key.of("quota/shopping/main");

  @Test
  void itReachesOnlyTheTeamsOwnQuota(@TempDir Path folder) throws IOException {
    try (StoreWithRules store = new StoreWithRules(folder)) {
      Transaction quotas = Transaction.blind().createPool(OWN, CPU).createPool(OTHER, CPU).build();
      store.administrator().commit(quotas).orThrow();
      StoreWithRules.Result granted = store.run("boss", grantOf("shop"));
      assertThat(granted.code()).as(granted.text()).isZero();

      try (OrdinalClient shop = store.as("shop").build();
          var _ = shop.watchPools(List.of(Key.of("node/")))) {
        shop.commit(placeOn(OWN)).orThrow();
        assertThat(shop.commit(placeOn(OTHER))).isInstanceOf(Outcome.Invalid.class);
      }
    }
  }

  @Test
  void oneRoleGivesEachAgentItsOwnKeys(@TempDir Path folder) throws IOException {
    try (StoreWithRules store = new StoreWithRules(folder)) {
      StoreWithRules.Result granted = store.run("boss", grantOf("agents"));
      assertThat(granted.code()).as(granted.text()).isZero();

      assertThat(store.run("n1", "put node/n1 up").code()).isZero();
      assertThat(store.run("n1", "put run/n1/web up").code()).isZero();
      assertThat(store.run("n1", "put node/n10 up").code()).isNotZero();
      assertThat(store.run("n2", "put node/n2 up").code()).isNotZero();
      assertThat(store.run("n1", "access show").text()).contains("node/n1, node/n1/*", "run/n1/*");
      assertThat(store.run("boss", "access list").text()).contains("run/{identity}/*");

      assertThat(store.run("boss", "access grant agents --to *").code()).isZero();
      assertThat(store.run("n2", "put node/n2 up").code()).isZero();
      assertThat(store.run("boss", "access show *").text()).doesNotContain("run/");
      assertThat(store.run("boss", "access revoke agents --write node/{identity}").code()).isZero();
      assertThat(store.run("n2", "put node/n2 up").code()).isNotZero();

      for (String unsafe :
          List.of("{identity}/", "a{identity}/", "a/{identity}-", "a/{identity}/{identity}")) {
        assertThat(store.run("boss", "access grant agents --read " + unsafe).text())
            .contains("can have {identity} once", unsafe);
      }
      assertThat(store.run("boss", "access grant agents --use-secret of/{identity}").text())
          .contains("rights on clusters cannot have {identity}");
    }
  }

  private static String grantOf(String role) throws IOException {
    return Files.readAllLines(Path.of("../../docs/operate/access.md")).stream()
        .filter(line -> line.startsWith("./ordinal access grant " + role + " "))
        .findFirst()
        .orElseThrow()
        .substring("./ordinal ".length())
        .replace("'", "");
  }

  private static Transaction placeOn(Key quota) {
    return Transaction.blind()
        .allocate(Key.of("task/shop/a"), Value.of("web"), Demand.of(CPU, quota))
        .build();
  }
}
