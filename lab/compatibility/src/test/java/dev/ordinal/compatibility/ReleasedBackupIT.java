package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build restores the backups that releases wrote. */
class ReleasedBackupIT {
  @TempDir private Path folder;

  static List<Release> olderReleases() {
    return Release.older().stream().filter(Release::hasBackup).toList();
  }

  @Test
  void theBaseAndTheEndOfTheJournalRestoreToTheRecordedRows() throws Exception {
    Release.last().unpackBackup(folder);
    assertRestores();
  }

  static List<Release> releasesWithPools() {
    return Release.all().stream().filter(Release::hasPools).toList();
  }

  @Tag("upgrade")
  @ParameterizedTest
  @MethodSource("releasesWithPools")
  void poolsAndAllocationsRestoreToo(Release release) throws Exception {
    release.unpackBackupWithPools(folder);
    assertThat(Files.readString(folder.resolve(Past.ROWS))).contains(Past.HOLDS);
    assertRestores();
  }

  @Tag("upgrade")
  @Tag("long")
  @ParameterizedTest
  @MethodSource("olderReleases")
  void theBackupOfAnOlderReleaseRestoresToo(Release release) throws Exception {
    release.unpackBackup(folder);
    assertRestores();
  }

  private void assertRestores() throws Exception {
    Map<Long, List<String>> moments =
        Files.readAllLines(folder.resolve(Past.ROWS)).stream()
            .collect(
                Collectors.groupingBy(
                    Past::orderOf, Collectors.mapping(Past::withoutOrder, Collectors.toList())));

    assertThat(BackupMain.commandLine().execute("verify", backup())).isZero();
    assertThat(moments).hasSize(2);
    moments.forEach((order, rows) -> assertThat(restoredRows(order)).isEqualTo(rows));
  }

  private String backup() {
    return folder.resolve(PastBackup.FOLDER).toString();
  }

  private List<String> restoredRows(long order) {
    Path data = folder.resolve("restored-" + order);
    try (TestCluster store = TestCluster.startOn(data, 1, made -> restore(order, data, made));
        OrdinalClient client = Store.connect(store.addresses())) {
      return Past.rows(client, client.snapshot().order().value()).stream()
          .map(Past::withoutOrder)
          .toList();
    }
  }

  private void restore(long order, Path data, TestCluster store) {
    String[] words = {
      "restore",
      backup(),
      "--to=" + order,
      "--data=" + data,
      "--cluster=" + store.id(),
      "--members=" + store.members()
    };
    assertThat(BackupMain.commandLine().execute(words)).isZero();
  }
}
