package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.compatibility.Lan.Computer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build starts the nodes that releases set up, as {@link PastNodes} recorded them. */
class ReleasedNodesIT {
  private static final String WITH_PASSPHRASE = "--passphrase-file " + PastNodes.PASSPHRASE;

  @TempDir private Path folder;

  static List<Release> olderReleases() {
    return Release.older().stream().filter(Release::hasNodes).toList();
  }

  @Test
  @Tag("heavy")
  void aServerAndAWorkerKeepTheirKeysRowsSecretsAndService() throws Exception {
    assertStarts(Release.last());
  }

  @Tag("upgrade")
  @Tag("long")
  @Tag("heavy")
  @ParameterizedTest
  @MethodSource("olderReleases")
  void theNodesOfAnOlderReleaseStartToo(Release release) throws Exception {
    assertStarts(release);
  }

  private void assertStarts(Release release) throws Exception {
    try (Lan lan = new Lan(folder)) {
      release.unpackNodes(folder);
      Computer server = lan.add(PastNodes.SERVER);
      Computer worker = lan.add(PastNodes.WORKER);
      PastNodes.mountVolume(server);

      server.run("ordinal node start");
      worker.run("ordinal node start");

      assertWhole(server, worker);
      if (releasesWithBackups().contains(release)) {
        assertBackupGoesOn(server);
      }
    }
  }

  static List<Release> releasesWithBackups() {
    return Release.since("2788363f");
  }

  static List<Release> olderReleasesWithBackups() {
    return Release.older().stream().filter(releasesWithBackups()::contains).toList();
  }

  @Test
  @Tag("upgrade")
  @Tag("heavy")
  void aNewMachineRestoresTheBackupWithItsKeys() throws Exception {
    assertRestores(Release.last());
  }

  @Tag("upgrade")
  @Tag("long")
  @Tag("heavy")
  @ParameterizedTest
  @MethodSource("olderReleasesWithBackups")
  void theBackupOfAnOlderReleaseRestoresToo(Release release) throws Exception {
    assertRestores(release);
  }

  private void assertRestores(Release release) throws Exception {
    try (Lan lan = new Lan(folder)) {
      release.unpackNodes(folder);
      Computer server = lan.add("replacement");
      Computer worker = lan.add(PastNodes.WORKER);
      PastNodes.mountVolume(server);

      server.run(
          "ordinal node init --address %s --replica memory=512m --timeout 5m --restore %s %s"
              .formatted(server.address(), PastNodes.BACKUP, WITH_PASSPHRASE));
      worker.run("ordinal node start");

      assertWhole(server, worker);
      assertThat(server.asAdmin("ordinal batch schedules")).contains("leap", "0 0 29 2 *");
    }
  }

  /** A further task can start only if the worker is trusted and the secret is decrypted. */
  private static void assertWhole(Computer server, Computer worker) throws Exception {
    server.asAdmin("aws ecs update-service --service web --desired-count 2 --query service.status");

    PastNodes.awaitTasks(2, worker);
    assertThat(server.asAdmin("ordinal get user/greeting --timeout 120")).contains("hello");
    assertThat(server.run("ordinal node list")).contains(server.address(), worker.address());
  }

  private static void assertBackupGoesOn(Computer server) throws Exception {
    server.asAdmin("ordinal put user/upgraded yes --timeout 120");
    String export =
        "ordinal export user/ --from %s/*[0-9]* --key-file $ORDINAL_NODE_DIR/keys/backup.key"
            .formatted(PastNodes.BACKUP);
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> assertThat(server.asAdmin(export)).contains("user/upgraded"));
    server.run("ordinal node backup verify " + WITH_PASSPHRASE);
  }
}
