package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("journal")
class RocksLogIT extends LogStoreConformance {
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

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aWrongBitInTheTypeOfAnyRecordOfTheManifestIsDamage() throws IOException {
    Path dir = temporary.resolve("rotten");
    format(dir);
    Path db = DataDirectory.log(dir).resolve("db");
    Path manifest = db.resolve(Files.readString(db.resolve("CURRENT")).strip());
    byte[] sound = Files.readAllBytes(manifest);
    assertThat(sound.length).as("one block").isBetween(1, 32 << 10);
    ByteBuffer records = ByteBuffer.wrap(sound).order(ByteOrder.LITTLE_ENDIAN);
    for (int at = 0; at < sound.length; at += 7 + records.getShort(at + 4)) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte[] rotten = sound.clone();
        rotten[at + 6] ^= (byte) (1 << bit);
        Files.write(manifest, rotten);
        assertThat(RocksLog.open(dir))
            .as("bit %d of the record at %d", bit, at)
            .isInstanceOf(Opened.Damaged.class);
      }
    }
  }
}
