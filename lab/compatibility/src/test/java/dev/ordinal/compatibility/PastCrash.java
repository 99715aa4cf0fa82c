package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.PlainJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records a replica of a release that was killed while all of {@link PastLoad} was only in its log.
 * If the release has pools, it then records a backup of that replica too.
 */
final class PastCrash {
  /** In the data folder: the digest of the journal at the order ID of {@link Past#ROWS}. */
  static final String DIGEST = "digest.txt";

  private PastCrash() {}

  /** The member's address is part of the data. */
  static LocalCluster open(Launcher launcher, Path folder) throws InterruptedException {
    var layout = new LocalCluster.Layout(folder, List.of(23411), List.of(23421), List.of(23431));
    return LocalCluster.start(launcher, layout, false);
  }

  static String digest(OrdinalClient client, long order) {
    String address = client.addresses().getFirst();
    return HexFormat.of()
        .formatHex(client.admin().status(address, OrderId.of(order)).digest().toBytes());
  }

  /** {@code arguments[0]} is the folder of a release that has its programs. */
  public static void main(String[] arguments) throws Exception {
    Path target = Path.of(arguments[0]);
    Release release = new Release(String.valueOf(target.getFileName()), target);
    Path folder = Files.createTempDirectory("ordinal-past-crash");
    List<String> rows = crash(release, folder);
    Past.pack(folder, target.resolve(Release.CRASH));
    if (rows.stream().anyMatch(row -> row.contains(Past.HOLDS))) {
      backUp(release, folder);
    }
    System.exit(0);
  }

  private static List<String> crash(Release release, Path folder) throws Exception {
    try (LocalCluster store = open(release.launcher(), folder);
        OrdinalClient client = Store.connect(store.addresses())) {

      List<Path> flushed = tables(folder);
      Past.writeLeasedRows(client);
      Past.writeRows(client);
      System.out.println(release + ": " + new PastLoad(client, 1).run());
      List<String> rows = Past.currentRows(client);
      Files.write(folder.resolve(Past.ROWS), rows);
      Files.writeString(folder.resolve(DIGEST), digest(client, Past.orderOf(rows.getLast())));
      store.replica(1).kill();
      assertThat(tables(folder)).as("flushed too soon: use an idle machine").isEqualTo(flushed);
      Files.delete(store.replica(1).output());
      return rows;
    }
  }

  private static List<Path> tables(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().matches(".*/state/.*\\.sst")).sorted().toList();
    }
  }

  private static void backUp(Release release, Path folder) throws Exception {
    Launcher program = PlainJvm.launcher(release.classPath(), BackupMain.class);
    try (LocalCluster store = open(release.launcher(), folder);
        OrdinalClient client = Store.connect(store.addresses())) {
      PastBackup.follow(
          new ProcessBuilder(program.command(List.of())),
          client,
          () -> System.out.println(new PastLoad(client, 2).run()),
          release.folder().resolve(Release.BACKUP_WITH_POOLS));
    }
  }
}
