package dev.ordinal.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuideTest {
  @Test
  void theGuideShowsTheExampleAsItIs() throws IOException {
    assertThat(Files.readString(Path.of("../../docs/develop/schedulers.md")))
        .contains(Files.readString(Path.of("src/test/java/dev/ordinal/examples/ByType.java")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/test/java/dev/ordinal/examples/ByTypeTest.java",
        "../../cluster/testkit/src/test/java/dev/ordinal/examples/GuaranteeTest.java"
      })
  void thePageOnTestingShowsTheTestAsItIs(Path test) throws IOException {
    assertThat(Files.readString(Path.of("../../docs/develop/testing.md")))
        .contains(Files.readString(test));
  }
}
