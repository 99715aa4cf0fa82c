package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.LocalVolumes;
import dev.ordinal.manager.placement.VolumeHome;
import dev.ordinal.manager.waiting.StorageWait;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds out whether a service waits for an instance that has its data, and takes no tasks. */
public record DataWaits(Service service, Situation situation) {
  private static final int NAMED_MAX = 3;

  /**
   * Returns the reason, if it does.
   *
   * @param tasks of the service
   * @param isRegistered whether the instance with an ID is in the cluster
   */
  public Optional<WaitReason> reason(List<Task> tasks, Predicate<String> isRegistered) {
    if (!situation.homes().bind(service)) {
      return Optional.empty();
    }
    List<Task> staying =
        tasks.stream()
            .filter(task ->
                !task.progress().isToStop() && service.isOfNewest(task) && situation.isHome(task))
            .toList();
    String details =
        new Vacancies(service, service.deployments().getFirst().id(), situation.homes(), staying)
            .awaited(service.desiredCount() - staying.size(), this::isAway).stream()
                .limit(NAMED_MAX)
                .map(home -> describe(home, isRegistered.test(home.instance())))
                .collect(Collectors.joining(" "));
    return details.isEmpty() ? Optional.empty() : Optional.of(StorageWait.DATA.because(details));
  }

  private boolean isAway(String id) {
    Instance instance = situation.instances().get(id);
    return instance == null || !instance.takesTasks() || !instance.isAgentConnected();
  }

  private String describe(VolumeHome home, boolean isRegistered) {
    Instance instance = situation.instances().get(home.instance());
    String state;
    if (!isRegistered || instance == null) {
      state = "has left the cluster. Give";
    } else if (situation.isImpaired().test(home.instance())) {
      state = "is impaired. Repair it, or give";
    } else if (instance.isAgentConnected()) {
      state = "is draining. Make it ACTIVE again, or give";
    } else {
      state = "is not connected. Bring it back, or give";
    }
    String hint =
        home.volumes().stream().allMatch(LocalVolumes::isPath)
            ? " If every machine has that data, tag the service %s=false.".formatted(Tags.STICKY)
            : "";
    return "It has %s on %s, which %s the data up with %s.%s"
        .formatted(home.data(), home.place(), state, home.releaseCommand(), hint);
  }
}
