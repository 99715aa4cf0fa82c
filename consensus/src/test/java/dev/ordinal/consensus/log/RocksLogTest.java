package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksLogTest extends LogStoreConformance {
  @TempDir private Path temporary;
  private boolean formatted;

  private Path dir() {
    return temporary.resolve("node");
  }

  @Override
  Opened open() {
    if (!formatted) {
      format(dir());
      formatted = true;
    }
    return RocksLog.open(dir());
  }

  private static void format(Path dir) {
    DataDirectory.format(
        dir,
        Identity.founder(UUID.randomUUID(), UUID.randomUUID(), 1, List.of(1, 2, 3)),
        FIRST_CONFIGURATION);
  }

  /** A sync costs more if its file grows, so a file that is used again must be long enough. */
  @Test
  void aWriteAheadFileOfSmallGroupsEndsAfterFourMebibytes() throws IOException {
    Path dir = temporary.resolve("small");
    format(dir);
    Chain chain = new Chain();
    try (LogStore log = ((Opened.Clean) RocksLog.open(dir)).log()) {
      for (long group = 1; group <= 5_000; group++) {
        log.write(group, List.of(chain.append("x".repeat(1_000))));
      }
      try (Stream<Path> files = Files.list(DataDirectory.log(dir).resolve("db"))) {
        long longest =
            files
                .filter(file -> file.toString().endsWith(".log"))
                .mapToLong(file -> file.toFile().length())
                .max()
                .orElseThrow();
        assertThat(longest).isBetween(4L << 20, (4L << 20) + 50_000); // with headers of records
      }
    }
  }
}
