package dev.ordinal.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuideTest {
  @ParameterizedTest
  @CsvSource({
    "schedulers.md, src/test/java/dev/ordinal/examples/ByType.java",
    "schedulers.md, src/test/java/dev/ordinal/examples/ByTypeTest.java",
    "testing.md, ../../cluster/testkit/src/test/java/dev/ordinal/examples/GuaranteeTest.java"
  })
  void aPageShowsItsExampleAsItIs(String page, Path example) throws IOException {
    assertThat(Files.readString(Path.of("../../docs/develop", page)))
        .contains(Files.readString(example));
  }
}
