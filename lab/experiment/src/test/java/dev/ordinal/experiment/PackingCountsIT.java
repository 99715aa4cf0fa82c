package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Packs the real trace with every policy. */
@Tag("experiment")
class PackingCountsIT {
  @Tag("long")
  @Test
  void theOpenbTraceGivesTheCountsOfTheReference() throws IOException {
    String folder = System.getenv("ORDINAL_OPENB");
    assumeTrue(folder != null, "skipped: ORDINAL_OPENB does not name a folder with the trace");
    Chapter counts = PackingCounts.measure(new Openb(Path.of(folder)));
    assertThat(counts.findings())
        .containsExactly("12 of 12 rows equal the reference in every count");
  }
}
