package dev.ordinal.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs a script with the launcher of the archive, in the root of the checkout. */
final class LabScript {
  private LabScript() {}

  /**
   * Skips the test if the variable {@code folder} is not set, unless {@code variable} requires it.
   */
  static void requireFolder(String folder, String variable) {
    assumeTrue(
        System.getenv(folder) != null || "required".equals(System.getenv(variable)),
        "skipped: " + folder + " does not name the folder of the programs");
  }

  /** Also skips the test on a kernel that cannot run lab/kubernetes/kubelets.sh. */
  static void requireKubelets() {
    requireFolder("KUBELET_TOOLS", "ORDINAL_KUBERNETES");
    assumeTrue(
        Files.isDirectory(Path.of("/sys/fs/cgroup/memory")),
        "skipped: the test's kubelets need version 1 of control groups");
  }

  /**
   * Returns the output; fails unless the exit code is 0. The script chooses its ports. It gets the
   * user's environment, which tells Maven and npm their registries.
   */
  static String run(String... words) throws IOException, InterruptedException {
    ProcessBuilder script = Program.of(Page.PROJECT, words);
    script.command().addFirst("bash");
    Map<String, String> environment = script.environment();
    environment.putAll(System.getenv());
    List.of("PORT", "MEMBERS", "MEMORY", "TMPDIR").forEach(environment::remove);
    environment.put("LC_ALL", "C.UTF-8");
    environment.put("JAVA25_HOME", System.getProperty("java.home"));
    environment.put("ORDINAL_BUILT", "1");
    environment.put("ORDINAL", Ordinal.script().toString());
    environment.putAll(Ordinal.variables());
    // Programs in Go then collect garbage less often.
    environment.put("GOGC", "300");
    return Program.run(0, script);
  }
}
