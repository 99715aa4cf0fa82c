package dev.ordinal.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvelopeTest {
  private static final UUID BACKUP = new UUID(1, 2);
  private static final byte[] CONTENT = "a secret, a secret, a secret".repeat(5).getBytes(UTF_8);

  @TempDir private Path folder;

  private BackupKey key(String text) throws IOException {
    return BackupKey.read(Files.writeString(folder.resolve("key"), text));
  }

  /** What somebody does who alters a piece on purpose. */
  private static byte[] withRightChecksum(byte[] piece) {
    CRC32C crc = new CRC32C();
    crc.update(piece, 0, piece.length - 4);
    ByteBuffer.wrap(piece).putInt(piece.length - 4, (int) crc.getValue());
    return piece;
  }

  @Test
  void anEncryptedPieceHidesItsContentAndDiffersEachTime() throws IOException {
    Envelope envelope = new Envelope(BACKUP, key("ab".repeat(32) + "\r\n"));
    byte[] piece = envelope.seal("head", CONTENT);
    assertThat(new String(piece, UTF_8)).doesNotContain("secret");
    assertThat(piece).hasSizeLessThan(CONTENT.length).isNotEqualTo(envelope.seal("head", CONTENT));
    assertThat(envelope.open("head", piece, "there")).isEqualTo(CONTENT);
  }

  @Test
  void noByteOfAnEncryptedPieceCanBeAlteredEvenWithARightChecksum() throws IOException {
    Envelope envelope = new Envelope(BACKUP, key("ab".repeat(32)));
    byte[] piece = envelope.seal("head", CONTENT);
    for (int i = 0; i < piece.length - 4; i++) {
      byte[] altered = piece.clone();
      altered[i] ^= 1;
      byte[] shortened = withRightChecksum(Arrays.copyOf(piece, i + 4));
      assertThatThrownBy(() -> envelope.open("head", withRightChecksum(altered), "there"))
          .isInstanceOf(BackupException.class)
          .hasMessageStartingWith("there ");
      assertThatThrownBy(() -> envelope.open("head", shortened, "there"))
          .isInstanceOf(BackupException.class);
    }
  }

  @Test
  void aPieceIsValidOnlyInItsOwnPlace() throws IOException {
    BackupKey key = key("ab".repeat(32));
    Envelope envelope = new Envelope(BACKUP, key);
    assertThatThrownBy(() -> envelope.open("b", envelope.seal("a", CONTENT), "b"))
        .hasMessage("b is damaged: it was written as a");
    byte[] foreign = new Envelope(new UUID(3, 4), key).seal("a", CONTENT);
    assertThatThrownBy(() -> envelope.open("a", foreign, "a"))
        .hasMessageContaining("belongs to another backup");
    byte[] plain = new Envelope(BACKUP, null).seal("a", CONTENT);
    assertThatThrownBy(() -> envelope.open("a", plain, "a")).hasMessageContaining("not encrypted");
  }

  @Test
  void aNewerFormatIsNoDamage() {
    byte[] piece = new Envelope(BACKUP, null).seal("a", CONTENT);
    piece[9] = 2;
    assertThatThrownBy(() -> Envelope.of(withRightChecksum(piece), "a", null))
        .hasMessageContaining("a has format 2");
  }

  @Test
  void aPasswordIsNoKey() {
    assertThatThrownBy(() -> key("hunter2"))
        .hasMessageContaining("64 hexadecimal digits")
        .hasMessageNotContaining("hunter2");
  }

  /** The checksum is made right, so that the parsers behind it see the garbage. */
  @Test
  void garbageIsRefusedOrParsedButNeverCrashesTheReader() {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    Envelope envelope = new Envelope(BACKUP, null);
    Frames frames = new Frames();
    frames.add(ChangeBatch.newBuilder().setHistory(5).setLastOrder(300).build().toByteArray());
    int refused = 0;
    for (int round = 0; round < 5_000; round++) {
      byte[] content = round % 2 == 0 ? mutated(frames.content(), random) : frames.content();
      byte[] piece = envelope.seal("a", content);
      try {
        byte[] read = round % 2 == 0 ? piece : withRightChecksum(mutated(piece, random));
        var _ = Frames.parse(envelope.open("a", read, "a"), ChangeBatch.parser(), "a");
      } catch (BackupException expected) {
        refused++;
      } catch (RuntimeException e) {
        throw new AssertionError("repeat with -Dseed=" + seed, e);
      }
    }
    assertThat(refused).isGreaterThan(2_500);
  }

  private static byte[] mutated(byte[] bytes, Random random) {
    byte[] result = Arrays.copyOf(bytes, bytes.length + random.nextInt(-3, 4) / 2);
    for (int i = random.nextInt(3); i >= 0; i--) {
      result[random.nextInt(result.length)] = (byte) random.nextInt();
    }
    return result;
  }
}
