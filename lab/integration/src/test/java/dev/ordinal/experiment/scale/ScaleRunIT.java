package dev.ordinal.experiment.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.embedded.EmbeddedStore;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScaleRunIT {
  private static final EqualJobs JOBS = new EqualJobs(40, 50, 7);

  @TempDir private Path folder;

  /** With first-fit, so that all want the same instance. */
  @Test
  void competingSchedulersPlaceEveryTaskAndTheStoreHoldsWhatTheyWereTold() throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1)) {
      ScaleResult result =
          new ScaleRun(JOBS, 3, 2, DemoPolicy.FIRST_FIT)
              .on(store.addresses(), new PrintWriter(new StringWriter()));
      assertThat(result.faults()).isEmpty();
      assertThat(result.placed()).isEqualTo(2_000);
      assertThat(result.unplaced()).isZero();
      assertThat(result.text()).contains("2,000 tasks", "verified: the replicas agree");
    }
  }
}
