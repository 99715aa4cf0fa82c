package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotasTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private static Pod pod(int cpus) {
    String text =
        """
        status: {qosClass: Burstable}
        spec:
          priorityClassName: high
          containers:
            - name: a
              resources: {requests: {cpu: "%d", memory: 1Gi, a.io/gpu: "1"}, limits: {memory: 2Gi}}
        """
            .formatted(cpus);
    return YAML.unmarshal(text, Pod.class);
  }

  private static Quotas quota(String spec, String name, String used, String hard) {
    String text =
        """
        metadata: {name: q}
        spec: {%1$s}
        status: {used: {%2$s: "%3$s"}, hard: {%2$s: "%4$s"}}
        """
            .formatted(spec, name, used, hard);
    return new Quotas(List.of(YAML.unmarshal(text, ResourceQuota.class)));
  }

  @ParameterizedTest
  @CsvSource({
    "pods, 0, 0, true",
    "pods, 4, 5, false",
    "count/pods, 5, 5, true",
    "cpu, 1500m, 3, true",
    "requests.cpu, 1, 3, false",
    "requests.memory, 1025Mi, 2Gi, true",
    "limits.memory, 1Gi, 2Gi, true",
    "limits.memory, 1Gi, 3Gi, false",
    "requests.a.io/gpu, 1, 1, true",
    "requests.storage, 2Gi, 1Gi, false",
    "count/secrets, 1, 1, false"
  })
  void aCreationIsRefusedOnlyIfItExceedsTheQuota(
      String name, String used, String hard, boolean isRefused) {
    assertThat(quota("", name, used, hard).objectionToCreating(pod(2)).isPresent())
        .isEqualTo(isRefused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NotTerminating|Exists|[]|true",
        "Terminating|Exists|[]|false",
        "NotBestEffort|Exists|[]|true",
        "BestEffort|Exists|[]|false",
        "PriorityClass|In|[high]|true",
        "PriorityClass|In|[low]|false",
        "PriorityClass|NotIn|[high]|false",
        "PriorityClass|DoesNotExist|[]|false",
        "CrossNamespacePodAffinity|Exists|[]|false"
      })
  void aQuotaCountsOnlyPodsThatAreCertainlyInItsScope(
      String scope, String operator, String values, boolean isRefused) {
    String spec =
        "scopeSelector: {matchExpressions: [{scopeName: %s, operator: %s, values: %s}]}"
            .formatted(scope, operator, values);
    assertThat(quota(spec, "pods", "0", "0").objectionToCreating(pod(2)).isPresent())
        .isEqualTo(isRefused);
  }

  @Test
  void aResizeNeedsOnlyItsGrowth() {
    assertThat(quota("", "pods", "1", "1").objectionToResizing(pod(2), pod(4))).isEmpty();
    assertThat(quota("", "cpu", "2", "3").objectionToResizing(pod(2), pod(3))).isEmpty();
    assertThat(quota("", "cpu", "2", "3").objectionToResizing(pod(2), pod(4)))
        .hasValue("exceeded quota: q, requested: cpu=2, used: cpu=2, limited: cpu=3");
  }
}
