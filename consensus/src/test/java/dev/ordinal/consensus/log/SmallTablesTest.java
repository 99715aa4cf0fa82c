package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallTablesTest {
  @Test
  void aLargeTableEndsARunAndIsNotRewritten() {
    List<Long> level = new ArrayList<>(Collections.nCopies(7, 1_000L));
    level.add(1L << 20);
    level.addAll(Collections.nCopies(8, 2_000L));

    assertThat(SmallTables.runs(level, Long::longValue))
        .containsExactly(Collections.nCopies(8, 2_000L));
  }

  @Test
  void aMergedTableIsNoLargerThanAWriteAheadFile() {
    assertThat(SmallTables.runs(Collections.nCopies(64, 128L << 10), Long::longValue))
        .extracting(List::size)
        .containsExactly(32, 32);
  }

  @Test
  void aLogThatIsStartedOftenKeepsFewTablesAndAllEntries(@TempDir Path temporary) {
    Path dir = temporary.resolve("node");
    DataDirectory.format(
        dir,
        Identity.founder(UUID.randomUUID(), UUID.randomUUID(), 1, List.of(1, 2, 3)),
        LogStoreConformance.FIRST_CONFIGURATION);
    Chain chain = new Chain();
    int starts = 50;
    for (int start = 1; start <= starts; start++) {
      try (LogStore log = ((Opened.Clean) RocksLog.open(dir)).log()) {
        log.write(start, List.of(chain.append("entry " + start)));
      }
    }
    try (LogStore log = ((Opened.Clean) RocksLog.open(dir)).log()) {
      assertThat(log.tables()).hasSizeLessThan(30);
      assertThat(log.read(1, starts, Long.MAX_VALUE)).isEqualTo(chain.run(1, starts));
    }
  }
}
