package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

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
    Boot first = BootHistory.note(file, 1).getLast();
    Boot second = BootHistory.note(file, 2).getLast();

    assertThat(BootHistory.note(file, 4)).startsWith(first, second).hasSize(3);

    for (int boot = 5; boot < 5 + BootHistory.REMEMBERED_MAX; boot++) {
      List<Boot> _ = BootHistory.note(file, boot);
    }
    assertThat(BootHistory.note(file, 100))
        .hasSize(BootHistory.REMEMBERED_MAX)
        .doesNotContain(first);
  }

  @Test
  void aDamagedFileIsBegunAnew() throws IOException {
    Path file = Files.writeString(dir.resolve("starts"), "7 seventy\nchecksum 00000000\n");

    assertThat(BootHistory.note(file, 8)).extracting(Boot::boot).containsExactly(8L);
  }
}
