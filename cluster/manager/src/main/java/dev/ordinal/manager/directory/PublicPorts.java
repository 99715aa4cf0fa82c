package dev.ordinal.manager.directory;

import com.google.common.collect.Streams;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the ports of an {@code awsvpc} task that must be published on its machine.
 *
 * @param revision of its service; empty: it has none
 */
record PublicPorts(
    Task task, TaskDefinition definition, Optional<ServiceRevision.Template> revision) {
  private static final String ENABLED = "ENABLED";

  /**
   * Returns the container ports; empty: the task has asked for a public address, so all are.
   *
   * @param hasAddress whether it is in the cluster's network. Otherwise the tasks of other machines
   *     reach the ports of its registries only on its machine
   */
  Optional<List<Integer>> find(boolean hasAddress) {
    if (asksForPublicIp()) {
      return Optional.empty();
    }
    TaskPorts ports = new TaskPorts(task, definition.containerDefinitions(), Optional.empty());
    Stream<Integer> balanced =
        revision.stream()
            .flatMap(each -> each.loadBalancers().stream())
            .flatMap(balancer -> Stream.ofNullable(balancer.containerPort()));
    Stream<Integer> registered =
        revision.stream()
            .filter(_ -> !hasAddress)
            .flatMap(each -> each.serviceRegistries().stream())
            .flatMap(registry -> ports.portOf(registry).stream());
    Stream<Integer> labelled =
        definition.containerDefinitions().stream()
            .flatMap(each -> DockerLabels.of(each).hostAddresses().keySet().stream())
            .map(port -> Integer.valueOf(port.replaceFirst("/.*", "")));
    return Optional.of(Streams.concat(balanced, registered, labelled).toList());
  }

  private boolean asksForPublicIp() {
    Kept ofRequest = task.setup().request().networkConfiguration();
    Optional<String> asked =
        ofRequest != null
            ? Optional.of(ofRequest.json().at("/awsvpcConfiguration/assignPublicIp").asString(""))
            : revision
                .map(ServiceRevision.Template::networkConfiguration)
                .map(NetworkConfiguration::awsvpcConfiguration)
                .map(NetworkConfiguration.Vpc::assignPublicIp);
    return asked.filter(ENABLED::equals).isPresent();
  }
}
