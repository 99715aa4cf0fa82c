package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the package's postrm deletes. A folder stands for the machine's root. */
class DebianPurgeTest {
  @TempDir private Path root;

  @BeforeEach
  void install() throws IOException {
    Files.writeString(
        root.resolve("postrm"),
        Files.readString(Page.PROJECT.resolve("packaging/release/debian/control/postrm"))
            .replaceAll(" /(etc|var|run)/", " $1/"));
    Program.script(root.resolve("deluser"), "touch user-deleted");
    create("etc/ordinal/1.conf");
  }

  private void create(String file) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.createFile(root.resolve(file));
  }

  private String postrm(String action) throws IOException, InterruptedException {
    ProcessBuilder postrm = Program.of(root, "sh", "postrm", action);
    postrm.environment().merge("PATH", root + ":", (usual, own) -> own + usual);
    return Program.run(0, postrm);
  }

  @Test
  void everyKeyStaysWithItsOwnerAndIsNamed() throws Exception {
    List<String> keys =
        List.of("etc/ordinal/backup.key", "etc/ordinal/secrets", "etc/ordinal/certs/ca.pem");
    for (String key : keys) {
      create(key);
    }
    create("var/lib/ordinal-node/keys/backup.key");

    assertThat(postrm("remove") + postrm("purge")).contains(keys).contains("lib/ordinal-node");
    assertThat(keys).allSatisfy(key -> assertThat(root.resolve(key)).exists());
    assertThat(root.resolve("var/lib/ordinal-node/keys/backup.key")).exists();
    assertThat(root.resolve("etc/ordinal/1.conf")).doesNotExist();
    assertThat(root.resolve("user-deleted")).doesNotExist();
  }

  @Test
  void withoutKeysAndDataNothingStays() throws Exception {
    assertThat(postrm("purge")).isEmpty();
    assertThat(root.resolve("etc/ordinal")).doesNotExist();
    assertThat(root.resolve("user-deleted")).exists();
  }
}
