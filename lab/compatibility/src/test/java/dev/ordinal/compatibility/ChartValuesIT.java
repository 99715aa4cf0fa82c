package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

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
  private static final String CLUSTER = "start=new,cluster=6f1c0a52-9d3e-4a7b-8f21-5f0c9b7e1d44";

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

  private static String template(int code, String words) throws Exception {
    return helm(code, "template r --set image=i " + words);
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
    assertThat(template(0, "ordinal-webhook -n o"))
        .contains("failurePolicy: Ignore", "replicas: 3", "pods/resize")
        .doesNotContain("volumes:");
    assertThat(template(0, "ordinal-webhook -n o --set exemptNamespaces={calico}"))
        .contains("[\"o\",\"kube-system\",\"calico\"]");
    assertThat(template(0, "ordinal-webhook -n o --set checkResizes=false"))
        .doesNotContain("pods/resize");
    assertThat(template(0, "ordinal-webhook -n o --set monitoring.enabled=true"))
        .contains("kind: PodMonitor", "alert: OrdinalWebhookIsDown", "absent(up")
        .doesNotContain("alert: OrdinalReplicaDown");
  }

  @Test
  void theWebhookNeedsANamespaceOfItsOwn() throws Exception {
    assertThat(template(1, "ordinal-webhook")).contains("add --namespace ordinal");
  }

  @Test
  void textStaysText() throws Exception {
    assertThat(template(0, "ordinal-webhook -n 123"))
        .contains("namespace: \"123\"")
        .doesNotContain("namespace: 123");
    assertThat(template(0, "ordinal --set options=a;b," + CLUSTER).lines())
        .filteredOn(line -> line.contains("a;b"))
        .singleElement(STRING)
        .endsWith("value: \"a;b\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ordinal|start=new|cluster is missing",
        "ordinal|" + CLUSTER + ",start=|start is missing",
        "ordinal|" + CLUSTER + ",backup.destination=s3://b/p|needs backup.endpoint",
        "ordinal|cluster=1234-x|does not match pattern",
        "ordinal|" + CLUSTER + ",start=restore|needs restore",
        "ordinal|" + CLUSTER + ",start=restore,restore=x|needs backup.destination",
        "ordinal|" + CLUSTER + ",restore=x|has no effect",
        "ordinal|" + CLUSTER + ",image=|image is missing",
        "ordinal-webhook|image=|image is missing",
        "ordinal-webhook|failurPolicy=Fail|failurPolicy",
        "ordinal-webhook|failurePolicy=Fail,reportOnly=true|set failurePolicy to Ignore",
        "ordinal-webhook|store.copies=5|set store.addresses too",
        "ordinal-webhook|store.addresses=a:1,store.key=k|set store.secretName too",
        "ordinal-webhook|sharedNodes.pool=20240101|want string",
        "ordinal-webhook|store.secretName=x|set store.addresses too",
        "ordinal-webhook|certificate.mounted.file=x|needs its file and its caBundle"
      })
  void valuesThatCannotWorkAreRefused(String chart, String values, String advice) throws Exception {
    assertThat(template(1, "%s -n o --set %s".formatted(chart, values))).contains(advice);
  }
}
