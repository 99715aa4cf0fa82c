package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A real control plane on three replicas, see lab/kubernetes/README.md. */
class KubernetesTest {
  /** Above the ports of other tests, and below those of outgoing connections. */
  private static final String FIRST_PORT = "31001";

  @Test
  @Tag("long")
  @Tag("alone")
  void kubernetesRunsOnEtcdsApi(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path logs)
      throws Exception {
    String programs = System.getenv().getOrDefault("K8S_BIN", "");
    assumeTrue(
        !programs.isEmpty() || "required".equals(System.getenv("ORDINAL_KUBERNETES")),
        "skipped: K8S_BIN does not name a folder with Kubernetes' programs");
    ProcessBuilder script =
        Program.of(Page.PROJECT, "bash", "lab/kubernetes/kubernetes.sh", "ordinal", "--tls");
    Map<String, String> environment = script.environment();
    environment.put("K8S_BIN", programs);
    environment.put("PORT", FIRST_PORT);
    environment.put("TMPDIR", logs.toString());
    environment.put("JAVA25_HOME", System.getProperty("java.home"));
    environment.put("ORDINAL_BUILT", "1");

    assertThat(Program.run(0, script)).endsWith("24 of 24 hold\n");
  }
}
