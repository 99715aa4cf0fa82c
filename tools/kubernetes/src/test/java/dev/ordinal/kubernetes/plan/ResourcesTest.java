package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerExtendedResourceRequest;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One example of each rule. {@code KubernetesIT} compares random pods with the real scheduler. */
class ResourcesTest {
  private static Map<String, Quantity> quantities(String text) {
    Map<String, Quantity> all = new TreeMap<>();
    for (String term : text.split(" ", -1)) {
      String[] parts = term.split("=", -1);
      all.put(parts[0], new Quantity(parts[1]));
    }
    return all;
  }

  private static ResourceRequirements requests(String text) {
    ResourceRequirements resources = new ResourceRequirements();
    resources.setRequests(quantities(text));
    return resources;
  }

  private static Container container(String requests) {
    Container container = new Container();
    container.setName(requests);
    container.setResources(requests(requests));
    return container;
  }

  private static Container sidecar(String requests) {
    Container container = container(requests);
    container.setRestartPolicy("Always");
    return container;
  }

  private static Pod pod(Container... containers) {
    Pod pod = new Pod();
    pod.setSpec(new PodSpec());
    pod.getSpec().setContainers(List.of(containers));
    return pod;
  }

  private static Amounts allocatable(String text) {
    Node node = new Node();
    node.setStatus(new NodeStatus());
    node.getStatus().setAllocatable(quantities(text));
    return Resources.allocatable(node);
  }

  @Test
  void containersAreAddedBeforeTheyAreRoundedUp() {
    Pod pod = pod(container("cpu=1.5 memory=1500m"), container("memory=1200m a.io/gpu=2"));
    assertThat(Resources.request(pod)).hasToString("a.io/gpu=2 cpu=1500 memory=3 pods=1");
  }

  @Test
  void anInitContainerRunsOnlyBesideTheSidecarsBeforeIt() {
    Pod pod = pod(container("cpu=1 memory=1Ki"));
    pod.getSpec()
        .setInitContainers(
            List.of(sidecar("cpu=2 memory=1k"), container("cpu=8"), sidecar("cpu=4 memory=1")));
    assertThat(Resources.request(pod)).hasToString("cpu=10000 memory=2025 pods=1");
  }

  @Test
  void aPodsOwnRequestReplacesThatOfItsContainersAndOverheadIsAdded() {
    Pod pod = pod(container("cpu=1 memory=100"));
    pod.getSpec().setResources(requests("cpu=3"));
    pod.getSpec().setOverhead(quantities("cpu=250m memory=20"));
    assertThat(Resources.request(pod)).hasToString("cpu=3250 memory=120 pods=1");
  }

  @Test
  void aResizeHoldsTheLargerSizeUnlessItIsInfeasible() {
    Pod pod = pod(container("cpu=4 memory=10"));
    ContainerStatus actual = new ContainerStatus();
    actual.setName("cpu=4 memory=10");
    actual.setResources(requests("cpu=1 memory=30"));
    actual.setAllocatedResources(quantities("cpu=2 memory=20"));
    pod.setStatus(new PodStatus());
    pod.getStatus().setContainerStatuses(List.of(actual));
    assertThat(Resources.request(pod)).hasToString("cpu=4000 memory=30 pods=1");

    PodCondition verdict = new PodCondition();
    verdict.setType("PodResizePending");
    verdict.setReason("Infeasible");
    pod.getStatus().setConditions(List.of(verdict));
    assertThat(Resources.request(pod)).hasToString("cpu=2000 memory=30 pods=1");
    assertThat(Resources.resizedRequest(pod)).hasToString("cpu=4000 memory=30 pods=1");

    verdict.setObservedGeneration(2L);
    pod.setMetadata(new ObjectMeta());
    pod.getMetadata().setGeneration(2L);
    assertThat(Resources.request(pod)).hasToString("cpu=2000 memory=30 pods=1");
    pod.getMetadata().setGeneration(3L);
    assertThat(Resources.request(pod)).hasToString("cpu=4000 memory=30 pods=1");
  }

  private static ContainerStatus running(String container, String requests) {
    ContainerStatus status = new ContainerStatus();
    status.setName(container);
    status.setResources(requests(requests));
    status.setAllocatedResources(quantities(requests));
    return status;
  }

  @Test
  void whatMovesBetweenContainersCountsOnce() {
    Pod pod = pod(container("cpu=1"), container("cpu=3"));
    pod.setStatus(new PodStatus());
    pod.getStatus()
        .setContainerStatuses(List.of(running("cpu=1", "cpu=3"), running("cpu=3", "cpu=1")));
    assertThat(Resources.resizedRequest(pod)).hasToString("cpu=4000 pods=1");
  }

  @Test
  void aRequestThatAResourceClaimServesTakesNothingOfTheNode() {
    Pod pod = pod(container("a.io/gpu=1"), container("a.io/gpu=2"));
    var served = new ContainerExtendedResourceRequest("a.io/gpu=2", "request-0", "a.io/gpu");
    pod.setStatus(new PodStatus());
    pod.getStatus()
        .setExtendedResourceClaimStatus(
            new PodExtendedResourceClaimStatus(List.of(served), "claim"));
    assertThat(Resources.request(pod)).hasToString("a.io/gpu=1 pods=1");
  }

  @Test
  void hugeAmountsAndLongNamesStillFitAPool() {
    String name = "example.com/" + "x".repeat(62);
    Amounts amounts = allocatable("cpu=1e30 %sa=1 %sb=2".formatted(name, name));
    assertThat(amounts.toMap().values()).containsExactlyInAnyOrder(Long.MAX_VALUE, 1L, 2L);
  }

  @Test
  void aNodeWithTooManyResourcesKeepsTheStandardOnes() {
    String extended =
        IntStream.range(0, 100).mapToObj("a.io/%d=1"::formatted).collect(Collectors.joining(" "));
    assertThat(allocatable(extended + " pods=110").toMap())
        .hasSize(Amounts.DIMENSIONS_MAX)
        .containsEntry("pods", 110L);
  }

  @Test
  void amountsAreWrittenAsInManifests() {
    assertThat(Resources.quantity("cpu", 1500)).isEqualTo("1500m");
    assertThat(Resources.quantity("cpu", 2000)).isEqualTo("2");
    assertThat(Resources.quantity("memory", 1536L << 20)).isEqualTo("1536Mi");
    assertThat(Resources.quantity("memory", 0)).isEqualTo("0");
    assertThat(Resources.quantity("a.io/gpu", 1024)).isEqualTo("1024");
  }
}
