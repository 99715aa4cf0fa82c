package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Tofu;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** OpenTofu with the AWS provider manages services, by {@code lab/terraform/run.sh}. */
@EnabledIf(
    value = "isHere",
    disabledReason = "skipped: set TOFU and TOFU_PLUGINS, see lab/terraform/README.md")
@Tag("terraform")
class TerraformIT {
  private static final Path CONFIGURATIONS = Path.of("..", "terraform");
  private static final ServiceScheduler.Pace AT_ONCE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  @TempDir private Path folder;

  /** With {@code ORDINAL_TERRAFORM=required}, the test runs and fails without the programs. */
  static boolean isHere() {
    return "required".equals(System.getenv("ORDINAL_TERRAFORM"))
        || (System.getenv("TOFU") != null && System.getenv("TOFU_PLUGINS") != null);
  }

  @Test
  void aConfigurationIsAppliedAndDestroyed() throws Exception {
    assertThat(run(Tofu.variables(folder), "--short", "worker"))
        .contains("good: apply", "good: destroy");
  }

  @Test
  @Tag("long")
  void allConfigurationsAreAppliedChangedImportedAndDestroyed() throws Exception {
    assertThat(run(Map.of())).contains("good: import", "good: destroy");
  }

  private String run(Map<String, String> variables, String... arguments) throws Exception {
    try (TestManager manager = TestManager.start(folder.resolve("store"));
        ServiceScheduler _ =
            ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE)) {
      EcsClient ecs = new EcsClient(manager.port());
      ecs.call("CreateCluster", "{}");
      manager.addInstance("default", "t2.small", "us-east-1a");
      manager.addInstance("default", "t2.small", "us-east-1b");
      Path output = folder.resolve("output");
      ProcessBuilder command =
          new ProcessBuilder(CONFIGURATIONS.resolve("run.sh").toString())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      command.command().addAll(List.of(arguments));
      command.environment().put("ENDPOINT", "http://127.0.0.1:" + manager.port());
      command.environment().putAll(variables);
      Process run = command.start();
      try {
        int exit = run.waitFor();
        String printed = Files.readString(output);
        assertThat(printed).doesNotContain("fault");
        assertThat(exit).isZero();
        return printed;
      } finally {
        run.descendants().forEach(ProcessHandle::destroy);
        run.destroy();
      }
    }
  }
}
