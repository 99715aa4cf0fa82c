package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build starts the nodes that releases set up, as {@link PastNodes} recorded them. */
@Tag("upgrade")
class ReleasedNodesIT {
  @TempDir private Path folder;

  static List<Release> releases() {
    return Release.all().stream().filter(Release::hasNodes).toList();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aServerAndAWorkerKeepTheirKeysRowsSecretsAndService(Release release) throws Exception {
    try (Lan lan = new Lan(folder)) {
      release.unpackNodes(folder);
      Computer server = lan.add(PastNodes.SERVER);
      Computer worker = lan.add(PastNodes.WORKER);

      server.run("ordinal node start");
      worker.run("ordinal node start");
      server.asAdmin(
          "aws ecs update-service --service web --desired-count 2 --query service.status");

      PastNodes.awaitTasks(2, worker);
      assertThat(server.asAdmin("ordinal get user/greeting")).contains("hello");
      assertThat(server.run("ordinal node list")).contains(server.address(), worker.address());
    }
  }
}
