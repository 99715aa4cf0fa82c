package dev.ordinal.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class GuideTest {
  @Test
  void theGuideShowsTheExampleAsItIs() throws IOException {
    assertThat(Files.readString(Path.of("../../docs/develop/schedulers.md")))
        .contains(Files.readString(Path.of("src/test/java/dev/ordinal/examples/ByType.java")));
  }

  @Test
  void thePageOnTestingShowsTheTestAsItIs() throws IOException {
    assertThat(Files.readString(Path.of("../../docs/develop/testing.md")))
        .contains(Files.readString(Path.of("src/test/java/dev/ordinal/examples/ByTypeTest.java")));
  }
}
