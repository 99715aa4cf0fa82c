package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.log.SealedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootHistoryTest {
  @TempDir private Path dir;

  @Test
  void aDiskRemembersItsLastStarts() {
    Path file = dir.resolve("starts");
    Boot first = BootHistory.note(file, 1, 0).getLast();
    Boot second = BootHistory.note(file, 2, 0).getLast();

    assertThat(BootHistory.note(file, 4, 0)).startsWith(first, second).hasSize(3);

    for (int boot = 5; boot < 5 + BootHistory.REMEMBERED_MAX; boot++) {
      List<Boot> _ = BootHistory.note(file, boot, 0);
    }
    assertThat(BootHistory.note(file, 100, 0))
        .hasSize(BootHistory.REMEMBERED_MAX)
        .doesNotContain(first);
  }

  @Test
  void theHistoryOfAReleaseWithoutWriteGroupsIsContinued() throws IOException {
    Path file = Files.writeString(dir.resolve("starts"), SealedText.seal("7 70\n"));
    Boot eighth = BootHistory.note(file, 8, 4_711).getLast();

    assertThat(eighth.foundGroup()).isEqualTo(4_711);
    assertThat(BootHistory.note(file, 9, 4_712)).startsWith(new Boot(7, 70), eighth);
    assertThat(SealedText.open(Files.readString(file)).lines())
        .as("that release can still read it")
        .allMatch(line -> line.matches("\\d+ -?\\d+"));
  }

  @Test
  void aDamagedFileIsBegunAnew() throws IOException {
    Path file = Files.writeString(dir.resolve("starts"), "7 seventy\nchecksum 00000000\n");

    assertThat(BootHistory.note(file, 8, 0)).extracting(Boot::boot).containsExactly(8L);
  }
}
