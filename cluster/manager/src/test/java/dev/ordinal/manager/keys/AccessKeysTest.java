package dev.ordinal.manager.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessKeysTest {
  @TempDir private Path folder;
  private long nanos;

  private Path write(String text) throws IOException {
    nanos += Duration.ofSeconds(1).toNanos();
    return Files.writeString(folder.resolve("keys"), text);
  }

  private AccessKeys keys(String text) throws IOException {
    return new AccessKeys(Map.of(), Optional.of(write(text)), () -> nanos);
  }

  @Test
  void keysFollowTheirFileWhileItIsValid() throws IOException {
    AccessKeys keys = keys("\uFEFF# agents\r\n a = one== \r\n\r\n");
    assertThat(keys.secrets()).isEqualTo(Map.of("a", "one=="));
    write("b=two");
    assertThat(keys.secrets()).containsOnlyKeys("b");
    write("c=");
    assertThat(keys.secrets()).containsOnlyKeys("b");
    write("");
    assertThat(keys.secrets()).isEmpty();
    assertThat(keys.isOpen()).isFalse();
  }

  @Test
  void aWrongLineIsNamedAndNotQuoted() {
    assertThatThrownBy(() -> keys("a=1\nhunter2"))
        .hasMessageEndingWith("line 2: expected ID=SECRET");
    assertThatThrownBy(() -> keys("a=1\na=2")).hasMessageEndingWith("the key a is given twice");
  }
}
