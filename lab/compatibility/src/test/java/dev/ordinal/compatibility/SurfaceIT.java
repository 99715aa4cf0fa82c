package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Scripts, clients in other languages and dashboards of the last release go on working. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SurfaceIT {
  private Surface present = new Surface(java.util.Map.of());

  @BeforeAll
  void look(@TempDir Path folder) throws Exception {
    present = Surface.ofThisBuild(folder);
  }

  @Test
  void whatWasReleasedIsStillThere() throws Exception {
    Release release = Release.last();
    assertThat(release.surface().within(Scope.CURRENT).brokenBy(present))
        .as("what programs written for %s rely on; see docs/upgrading.md", release)
        .isEmpty();
  }
}
