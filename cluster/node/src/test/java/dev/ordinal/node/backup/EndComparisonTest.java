package dev.ordinal.node.backup;

import static dev.ordinal.node.backup.SampleBackup.HISTORY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.server.data.Succession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndComparisonTest {
  private static final UUID SECOND = Succession.after(HISTORY);
  private static final Optional<LogEnd> BACKUP = end(SECOND, 5);

  private final List<String> notes = new ArrayList<>();
  private final EndComparison careful = new EndComparison(false, notes::add);

  private static Optional<LogEnd> end(UUID history, long slot) {
    return Optional.of(new LogEnd(history, slot));
  }

  @Test
  void aRestoreGoesOnBesideServersThatAreBehind() {
    careful.beforeRestore(BACKUP, Map.of("a", end(SECOND, 4), "b", end(HISTORY, 9)));
    assertThat(notes).hasSize(2).contains("the server at a ends at slot 4 of history " + SECOND);
  }

  @Test
  void aRestoreNeedsForceBesideAnyOtherRunningServer() {
    Map<Optional<LogEnd>, String> refusals =
        Map.of(
            end(SECOND, 6), "is newer",
            end(Succession.after(SECOND), 1), "is newer",
            end(SECOND, 5), "may have all",
            Optional.empty(), "may have all");
    refusals.forEach((end, why) -> {
      assertThatThrownBy(() -> careful.beforeRestore(BACKUP, Map.of("a", end)))
          .hasMessageContainingAll(why, "--force");
      new EndComparison(true, notes::add).beforeRestore(BACKUP, Map.of("a", end));
      assertThat(notes.getLast()).startsWith("warning").contains(why);
    });
  }

  @Test
  void anUnreachableBackupOnlyWarns(@TempDir Path empty) throws InterruptedException {
    careful.beforeRecovery(new LogEnd(HISTORY, 1), new SampleBackup(empty).plan());
    assertThat(notes)
        .anyMatch(line -> line.startsWith("warning: the end of the backup is unknown"));
  }
}
