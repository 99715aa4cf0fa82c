package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.terminal.Verb;
import dev.ordinal.testbed.Program;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the Helm charts make of their values, without a cluster. */
@Tag("packages")
class ChartValuesIT {
  private static final String CLUSTER = "cluster=6f1c0a52-9d3e-4a7b-8f21-5f0c9b7e1d44";

  @BeforeEach
  void requireHelm() {
    LabScript.requireFolder("KUBELET_TOOLS", "ORDINAL_KUBERNETES");
  }

  private static String helm(int code, String words) throws Exception {
    ProcessBuilder helm =
        Program.of(Page.PROJECT.resolve("packaging/release/charts"), words.split(" "));
    helm.command().addFirst(System.getenv("KUBELET_TOOLS") + "/bin/helm");
    return Program.run(code, helm);
  }

  @Test
  void theReleasedManifestsAreThoseOfTheCharts() throws Exception {
    assertThat(LabScript.run("packaging/release/kubernetes/generate", "--check")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ordinal", "ordinal-webhook"})
  void aChartHasTheVersionOfTheProject(String chart) throws Exception {
    String version = Verb.VERSION.substring("ordinal ".length());
    assertThat(helm(0, "show chart " + chart).lines())
        .contains("version: " + version, "appVersion: " + version);
  }

  @Test
  void theWebhookLetsPodsPassByDefaultAndNeedsNoVolume() throws Exception {
    assertThat(helm(0, "template w ordinal-webhook"))
        .contains("failurePolicy: Ignore", "replicas: 3", "pods/resize")
        .doesNotContain("volumes:");
    assertThat(helm(0, "template w ordinal-webhook --set checkResizes=false"))
        .doesNotContain("pods/resize");
    assertThat(helm(0, "template w ordinal-webhook --set monitoring.enabled=true"))
        .contains("kind: PodMonitor", "alert: OrdinalWebhookIsDown")
        .doesNotContain("alert: OrdinalReplicaDown");
  }

  @Test
  void anUpgradeOfTheStoreEndsItsFounding() throws Exception {
    assertThat(helm(0, "template s ordinal --set " + CLUSTER)).contains("start: new");
    assertThat(helm(0, "template s ordinal --is-upgrade --set " + CLUSTER)).contains("start: join");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ordinal|image=x|cluster is missing",
        "ordinal|cluster=1234-x|does not match pattern",
        "ordinal|" + CLUSTER + ",start=restore|needs restore",
        "ordinal|" + CLUSTER + ",start=restore,restore=x|needs backup.destination",
        "ordinal|" + CLUSTER + ",restore=x|has no effect",
        "ordinal-webhook|failurPolicy=Fail|failurPolicy",
        "ordinal-webhook|failurePolicy=Fail,reportOnly=true|set failurePolicy to Ignore",
        "ordinal-webhook|store.secretName=x|set store.addresses too",
        "ordinal-webhook|certificate.mounted.file=x|needs its file and its caBundle"
      })
  void valuesThatCannotWorkAreRefused(String chart, String values, String advice) throws Exception {
    assertThat(helm(1, "template r %s --set %s".formatted(chart, values))).contains(advice);
  }
}
