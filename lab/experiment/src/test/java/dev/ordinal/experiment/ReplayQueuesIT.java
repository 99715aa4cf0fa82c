package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("experiment")
class ReplayQueuesIT {
  @Tag("long")
  @Test
  void theOpenbTraceWaitsAsLongAsInTheReference() throws IOException, InterruptedException {
    String folder = System.getenv("ORDINAL_OPENB");
    assumeTrue(folder != null, "skipped: ORDINAL_OPENB does not name a folder with the trace");
    Workers workers = new Workers(2, new PrintWriter(Writer.nullWriter()));
    Chapter queues = ReplayQueues.measure(new Openb(Path.of(folder)), workers);
    assertThat(queues.findings())
        .contains(
            "8 of 8 rows equal the reference in every figure",
            "first-fit, 1000 times as dense, strict: 4,790 of 8,135 tasks wait; 99 % of all"
                + " tasks wait at most 11,873 s",
            "first-fit, 1000 times as dense, backfill: 3,627 of 8,135 tasks wait; 99 % of all"
                + " tasks wait at most 1,930 s");
  }
}
