package dev.ordinal.manager.directory;

import com.google.common.collect.Maps;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.network.Provisions;
import dev.ordinal.manager.placement.ImageRules;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Provisions} of a task. A running task is never withheld. */
public record TaskProvisions(ClusterStore store, Task task, TaskDefinition definition) {
  private static final Pattern GROUP = Pattern.compile("service:([\\w-]{1,255})");

  /** Returns them, and stores the task's address if that is new. */
  public Provisions on(ContainerInstance instance) throws Withheld {
    Catalog seen = store.latest();
    SortedMap<String, FileSource> fileSystems =
        new TreeMap<>(FeatureRows.of(seen, task.clusterName()).fileSystems());
    fileSystems.keySet().retainAll(Provided.fileSystemsOf(definition).toList());
    if (!task.isRunning()) {
      refuseMisplaced(seen, instance);
    }
    if (!instance.has(Capabilities.DIRECTORY)) {
      if (!fileSystems.isEmpty() && !task.isRunning() && instance.has(Capabilities.TASK_NETWORK)) {
        throw Withheld.because(
            "the file system %s needs an agent with --docker".formatted(fileSystems.firstKey()));
      }
      return Provisions.NONE;
    }
    Optional<Service> service = serviceOf(seen, task);
    DeploymentFeatures features =
        service
            .map(each -> FeatureRows.of(seen, each, task.startedBy()))
            .orElse(DeploymentFeatures.NONE);
    SortedMap<String, String> digests =
        Maps.transformValues(features.images(), DeploymentFeatures.Pin::digest);
    List<String> held =
        service
            .map(each -> VolumeHomes.expectedOn(seen, each, task.instanceId()))
            .orElse(List.of());
    TaskLeases leases = new TaskLeases(store);
    ClusterNetwork network =
        "none".equals(definition.networkMode()) ? null : leases.network(task).orElse(null);
    if (network == null) {
      refuseOutsideNetwork(seen, features);
      return new Provisions(
          null, null, published(seen, service, false), fileSystems, digests, held);
    }
    String address = definition.isAwsvpc() ? leases.address(task, network).orElse(null) : null;
    return new Provisions(
        address,
        new TaskResolvers(store, task.clusterName())
            .number(task, instance)
            .map(network.range()::address)
            .orElse(network.plainResolver()),
        published(seen, service, address != null),
        fileSystems,
        digests,
        held);
  }

  /** A scheduler may be faulty, or may have decided before the cluster changed. */
  private void refuseMisplaced(Catalog seen, ContainerInstance instance) throws Withheld {
    ImageNeed image = ImageRules.of(definition);
    if (!image.isMetBy(Capabilities.runsContainers(instance), instance::has)) {
      throw Withheld.because("the instance lacks " + WaitWords.attribute(image.lack()));
    }
    List<String> unmapped = FeatureRows.of(seen, task.clusterName()).unmapped(definition);
    if (!unmapped.isEmpty()
        && instance.has(Capabilities.TASK_NETWORK)
        && !instance.has(ImageNeed.STAND_IN)) {
      throw Withheld.because(
          "the instance lacks " + WaitWords.attribute(Provided.fileSystem(unmapped.getFirst())));
    }
  }

  /** A task can be placed before its machine fails to join. It must not start outside. */
  private void refuseOutsideNetwork(Catalog seen, DeploymentFeatures features) throws Withheld {
    boolean isOutside =
        FeatureRows.of(seen, task.clusterName()).openNetwork().isPresent()
            && seen.registered(task.clusterName(), task.instanceId())
                .filter(each -> Provided.isLacking(each, Provided.NETWORK))
                .isPresent();
    if (isOutside && !task.isRunning() && (definition.isAwsvpc() || features.connect() != null)) {
      throw Withheld.because(
          "the instance lacks the cluster's network; see 'ordinal cluster network'");
    }
  }

  public static Optional<Service> serviceOf(Catalog seen, Task task) {
    Matcher group = GROUP.matcher(task.group());
    return group.matches() ? seen.service(task.clusterName(), group.group(1)) : Optional.empty();
  }

  /** Returns the container ports that get a host port; null: all mapped ones. */
  private @Nullable List<Integer> published(
      Catalog seen, Optional<Service> service, boolean hasAddress) {
    if (!definition.isAwsvpc()
        || FeatureRows.network(seen, task.clusterName())
            .filter(ClusterNetwork::publishesAll)
            .isPresent()) {
      return null;
    }
    return new PublicPorts(
            task,
            definition,
            service.map(each -> ServiceRecords.joined(seen, each).revisionOf(task).template()))
        .find(hasAddress)
        .orElse(null);
  }
}
