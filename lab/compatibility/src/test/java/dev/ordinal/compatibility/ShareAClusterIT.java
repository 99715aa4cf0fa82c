package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page "Share a cluster" on a machine with Docker. */
@Tag("manual")
@Tag("heavy")
@Tag("long")
class ShareAClusterIT {
  private static final Path PAGE = Page.PROJECT.resolve("examples/share-a-cluster.md");

  @TempDir private Path folder;

  @Test
  void thePagePrintsWhatItShowsAndDockerGetsTheLimits() throws Exception {
    String page =
        Page.read(PAGE)
            .text()
            .replace("/var/lib/ordinal-node", "$ORDINAL_NODE_DIR")
            .replace(" -- --docker", " --replica memory=512m --timeout 5m --" + Lan.IN_DOCKER);
    try (Lan lan = new Lan(folder)) {
      Lan.Computer machine = lan.add("one");
      machine.startDocker();
      String profile = "true";
      for (Tutorial.Step step : Tutorial.of(page).steps()) {
        Tutorial.Type typed = (Tutorial.Type) step;
        profile = typed.command().startsWith(". ") ? typed.command() : profile;
        String output =
            machine.run(
                typed.output().text().contains(": vision-ci may not") ? 1 : 0,
                profile + "; " + typed.command());
        assertThat(typed.output().match(output))
            .as("$ %s%n%s", typed.command(), output)
            .isPresent();
      }
      assertThat(
              machine
                  .run(
                      "docker inspect -f '{{.HostConfig.PidsLimit}} {{.HostConfig.Memory}}'"
                          + " $(docker ps -q)")
                  .lines())
          .containsOnly("4096 " + (512 << 20));
    }
  }
}
