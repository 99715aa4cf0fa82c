package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.ordinal.terminal.Verb;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

  @ParameterizedTest
  @CsvSource({
    "ordinal, true",
    "registry:5000/team/ordinal, true",
    "registry:5000/ordinal:1, false",
    "registry/ordinal@sha256:0f, false"
  })
  void anImageWithoutATagGetsTheChartsVersion(String image, boolean lacksTag) throws Exception {
    String pinned = lacksTag ? image + Verb.VERSION.replace("ordinal ", ":") : image;
    String backup = ",backup.destination=s3://b/p,backup.endpoint=e";
    for (String chart : List.of("ordinal-webhook", "ordinal --set " + CLUSTER + backup)) {
      assertThat(valuesOf(template(0, chart + " -n o --set image=" + image), " image: "))
          .containsOnly('"' + pinned + '"');
    }
  }

  /** What follows {@code key} on each line that has it. */
  private static List<String> valuesOf(String rendered, String key) {
    return rendered
        .lines()
        .filter(line -> line.contains(key))
        .map(line -> line.substring(line.indexOf(key) + key.length()))
        .toList();
  }

  /** The kind and name of each object. */
  private static List<String> names(String rendered) {
    return Pattern.compile("(?m)^kind: (\\w+)\nmetadata:\n  name: (\\S+)")
        .matcher(rendered)
        .results()
        .map(found -> found.group(1) + " " + found.group(2))
        .toList();
  }

  @Test
  void namesAreUniqueAcrossNamespaces() throws Exception {
    assertThat(template(0, "ordinal -n shop --set " + CLUSTER))
        .contains("1=r-0.r-peers.shop.svc:7101/r-0.r-peers.shop.svc:7001");
    assertThat(names(template(0, "ordinal-webhook -n shop")))
        .contains("ClusterRole r.shop", "ClusterRoleBinding r.shop")
        .contains("ValidatingWebhookConfiguration r.shop");
    assertThat(names(template(0, "ordinal-webhook -n ordinal")))
        .contains("ClusterRole r", "ClusterRoleBinding r", "ValidatingWebhookConfiguration r");
  }

  @Test
  void onlyChosenPodsReachTheStore() throws Exception {
    String client = "ordinal.dev/client: \"true\"";
    assertThat(template(0, "ordinal --set " + CLUSTER))
        .contains("kind: NetworkPolicy", client)
        .doesNotContain("\"podSelector\":{}", "namespaceSelector");
    assertThat(template(0, "ordinal --set networkPolicy.enabled=false," + CLUSTER))
        .doesNotContain("kind: NetworkPolicy");
    assertThat(template(0, "ordinal-webhook -n o --set store.addresses=a:1,store.prefix=east/"))
        .contains(client, "--prefix=east/");
  }

  @Test
  void anUpgradeWithTheValuesOfAnEarlierChartKeepsItsClients() throws Exception {
    assertThat(template(0, "ordinal --set networkPolicy=null," + CLUSTER))
        .contains("- {\"podSelector\":{}}");
  }

  @Test
  void bothChartsAreDependenciesOfOneParent(@TempDir Path parent) throws Exception {
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        {apiVersion: v2, name: parent, version: 1.0.0, dependencies: [
          {name: ordinal-store, version: ">0.0.0-0", condition: ordinal-store.enabled},
          {name: ordinal-webhook, version: ">0.0.0-0", condition: ordinal-webhook.enabled}]}
        """);
    Files.writeString(
        parent.resolve("values.yaml"),
        """
        global: {team: shop}
        ordinal-webhook: {enabled: true, image: i}
        ordinal-store: {enabled: true, image: i, start: new, cluster: %s,
          priorityClassName: system-x}
        """
            .formatted(new UUID(0, 1)));
    helm(0, "package ordinal ordinal-webhook --destination " + parent.resolve("charts"));

    assertThat(names(helm(0, "template r -n o " + parent)))
        .contains("StatefulSet r", "Service r", "Service r-ordinal-webhook")
        .doesNotHaveDuplicates()
        .noneMatch(name -> name.startsWith("Lease"));
    assertThat(names(helm(0, "template r -n o --set ordinal-store.enabled=false " + parent)))
        .doesNotContain("StatefulSet r");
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
        "ordinal|" + CLUSTER + ",tls.enabled=true|administrator is missing",
        "ordinal|" + CLUSTER + ",administrator=admin|set tls.enabled too",
        "ordinal|" + CLUSTER + ",enabled=false|condition: ordinal-store.enabled",
        "ordinal-webhook|store.prefix=east/|set store.addresses too",
        "ordinal-webhook|certificate.mounted.token=guess|does not match pattern",
        "ordinal-webhook|image=|image is missing",
        "ordinal-webhook|failurPolicy=Fail|failurPolicy",
        "ordinal-webhook|failurePolicy=Fail,reportOnly=true|set failurePolicy to Ignore",
        "ordinal-webhook|store.copies=5|set store.addresses too",
        "ordinal-webhook|store.addresses=a:1,store.key=k|set store.secretName too",
        "ordinal-webhook|sharedNodes.pool=20240101|want string",
        "ordinal-webhook|store.secretName=x|set store.addresses too",
        "ordinal-webhook|certificate.mounted.file=x|needs its file, caBundle and token"
      })
  void valuesThatCannotWorkAreRefused(String chart, String values, String advice) throws Exception {
    assertThat(template(1, "%s -n o --set %s".formatted(chart, values))).contains(advice);
  }
}
