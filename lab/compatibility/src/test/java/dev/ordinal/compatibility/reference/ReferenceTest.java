package dev.ordinal.compatibility.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference says what the code says. */
class ReferenceTest {
  @Test
  void commandsAndSettingsAreThoseOfTheHelp() throws IOException {
    CommandReference commands = new CommandReference();
    new ReferencePage("commands.md").expect("common options", commands.commonOptions());
    new ReferencePage("commands.md").expect("verbs", commands.verbs());
    new ReferencePage("settings.md").expect("settings", commands.settings());
  }

  @Test
  void servicesAndMessagesAreThoseOfTheProtoFiles() throws IOException {
    new ReferencePage("grpc.md").expect("services", GrpcReference.services());
    new ReferencePage("grpc.md").expect("messages", GrpcReference.types());
  }

  @Test
  void errorsAreThoseOfTheServer() throws IOException {
    String table =
        Markdown.table(
            List.of("reason", "code", "meaning", "what to do", "details"),
            Stream.of(ErrorReason.values())
                .map(each ->
                    List.of(
                        Markdown.code(each),
                        Markdown.code(each.code()),
                        (each.isOutcomeUnknown() ? "**Unknown outcome.** " : "")
                            + Markdown.text(each.meaning()),
                        Markdown.text(each.remedy()),
                        each.details())));
    new ReferencePage("errors.md").expect("reasons", table);
  }

  @Test
  void theFirstTableOfErrorsNamesEveryUnknownOutcome() throws IOException {
    String rows =
        new ReferencePage("errors.md")
            .text()
            .lines()
            .filter(line -> line.contains("| **unknown** |"))
            .collect(Collectors.joining());
    for (ErrorReason reason : ErrorReason.values()) {
      assertThat(rows.contains(Markdown.code(reason)))
          .as("%s", reason)
          .isEqualTo(reason.isOutcomeUnknown());
      assertThat(reason.isOutcomeUnknown() || !reason.details().contains("OutcomeUnknown"))
          .as("%s", reason)
          .isTrue();
    }
  }

  @Test
  void limitsAreTheConstantsOfTheStore() throws IOException {
    ReferencePage page = new ReferencePage("limits.md");
    page.expect(new LimitNumbers().fill(page.text()));
  }

  @Test
  void metricsAreThoseOfALeader(@TempDir Path folder) throws IOException {
    var tuning = TestCluster.withEtcd().andThen(config -> config.withPoolMetrics(List.of("node")));
    try (TestCluster store = TestCluster.start(folder, 2, tuning::apply)) {
      var pool = Requests.commit(Requests.transaction(Requests.createPool("node", "cpu=1")));
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(() -> store.stub(store.awaitLeader()).commit(pool) != null);
      String url =
          "http://%s/metrics".formatted(store.server(store.awaitLeader()).metricsAddress());
      System.gc(); // the JVM counts collections from the first one on
      String scrape =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> Http.get(url), body -> body.contains("jvm_gc_pause_seconds_count"));
      ReferencePage page = new ReferencePage("metrics.md");
      page.expect(MetricRows.fill(page.text(), scrape));
    }
  }
}
