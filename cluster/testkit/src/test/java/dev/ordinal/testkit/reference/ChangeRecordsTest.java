package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.history.ChangeRetention;
import dev.ordinal.manager.history.ChangeSearch;
import dev.ordinal.terminal.Screen;
import dev.ordinal.testkit.Fault;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChangeRecordsTest {
  private static final Rights RED = Product.member("red");

  private final SimulatedCluster cluster =
      SimulatedCluster.builder().managers(2).startAt(Instant.parse("2020-01-01T00:00:00Z")).start();
  private final Product product = new Product(cluster);

  @AfterEach
  void stop() {
    cluster.close();
  }

  private List<ChangeRecord> records(ChangeRecord.Kind kind, String resource) {
    return new ChangeSearch(
            "default", Set.of(kind), "", resource, 0, Long.MAX_VALUE, Long.MAX_VALUE)
        .newest(1_000, cluster.store(), Rights.ALL).stream()
            .map(ChangeSearch.Found::record)
            .toList();
  }

  @Test
  void eachChangeHasOneRecordWhileManagersCrashAndAnswersAreLost() {
    cluster.startFaults(Fault.values());
    for (int round = 0; round < 40; round++) {
      cluster.define("web", 1, 16);
      cluster.advance(Duration.ofSeconds(3));
    }
    cluster.recover();
    assertThat(records(ChangeRecord.Kind.CHANGE, "web"))
        .hasSizeGreaterThanOrEqualTo(40)
        .map(each -> each.resources().getFirst())
        .containsExactlyInAnyOrderElementsOf(
            cluster.catalog().definitions("web").stream()
                .map(each -> "task-definition/" + each.name())
                .toList());
  }

  @Test
  void aPipeGetsAllRecordsInOrderAndATerminalTheNewest() {
    for (int round = 0; round < 120; round++) {
      cluster.define("web", 1, 16);
    }
    String list = "cluster changes --resource web";

    assertThat(product.verb(list + " --json").text().lines()).hasSize(120);
    assertThat(product.verb(list).text())
        .containsSubsequence("web:1", "web:2", "web:119", "web:120");
    assertThat(Screen.runForCaller(200, () -> product.verb(list).text()))
        .contains("web:21", "older records")
        .doesNotContain("web:20");
  }

  @Test
  void theListFindsACallerAResourceAndATimeAndShowsNoSecret() {
    product
        .as(RED)
        .verb("batch submit train --image i --env WORD=sesame -- echo sesame")
        .accepted();
    product.as(Product.member("blue")).verb("batch cancel train");
    cluster.advance(Duration.ofMinutes(2));
    product.verb("batch cancel-all").accepted();

    assertThat(product.verb("cluster changes --resource job/train").text())
        .containsSubsequence("red-member", "blue-member may not", "batch cancel-all");
    assertThat(product.verb("cluster changes --json").text())
        .contains("job/train")
        .doesNotContain("sesame");
    assertThat(product.verb("cluster changes --caller red-member").text())
        .contains("batch submit")
        .doesNotContain("cancel");
    assertThat(product.verb("cluster changes --since " + cluster.now().minusSeconds(60)).text())
        .contains("cancel-all")
        .doesNotContain("member");
    assertThat(product.as(RED).verb("cluster changes").text())
        .contains("cancel-all")
        .doesNotContain("blue-member");
  }

  @Test
  void refusalsPushOutOnlyRefusalsAndEverythingEndsAfterNinetyDays() {
    cluster.define("web", 1, 16);
    for (int number = 0; number < 30; number++) {
      product.as(RED).ecs("DescribeTaskDefinition", "'taskDefinition':'f%d'".formatted(number));
      cluster.advance(Duration.ofMillis(10));
    }
    ChangeRetention retention = new ChangeRetention(cluster.store());
    long archiveBytes = 2_000 * 256;
    retention.run(cluster.now().plus(Duration.ofDays(89)).toEpochMilli(), archiveBytes);
    assertThat(retention.bytes(ChangeRecord.Kind.REFUSAL)).isBetween(1_500L, 2_000L);
    assertThat(records(ChangeRecord.Kind.REFUSAL, "f0")).isEmpty();
    assertThat(records(ChangeRecord.Kind.REFUSAL, "f29")).hasSize(1);
    assertThat(records(ChangeRecord.Kind.CHANGE, "web")).hasSize(1);

    retention.run(cluster.now().plus(Duration.ofDays(91)).toEpochMilli(), archiveBytes);
    assertThat(ChangeRecord.Kind.values())
        .allMatch(kind -> records(kind, "").isEmpty() && retention.bytes(kind) == 0);
  }
}
