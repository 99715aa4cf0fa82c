package dev.ordinal.manager.inspect;

import com.google.common.collect.Streams;
import dev.ordinal.manager.attempt.StuckTasks;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.MountRows;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.VolumeHome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what volumes mean for some tasks: where their data is, and which mounts have failed. */
record StorageFindings(Catalog catalog, String cluster) {
  private static final int NAMED_MAX = 3;

  Diagnosis addTo(Diagnosis diagnosis, TaskSelection found) {
    MountRows mounts = new MountRows(catalog, cluster);
    List<String> dead =
        found.tasks().stream()
            .flatMap(task -> mounts.lostBy(task).map(each -> each.describe(task)).stream())
            .limit(NAMED_MAX)
            .toList();
    String said = String.join(" ", diagnosis.sentences());
    List<String> problems =
        Streams.concat(dead.stream(), stuck(found), apart(found))
            .filter(each -> !said.contains(each))
            .toList();
    Diagnosis all = problems.isEmpty() ? diagnosis : diagnosis.despite(problems);
    return new Diagnosis(
        dead.isEmpty() || all.cause().isProblem() ? all.cause() : Diagnosis.Cause.UNHEALTHY,
        Stream.concat(all.sentences().stream(), homes(found, all.cause(), said)).toList(),
        all.output());
  }

  private static Stream<String> stuck(TaskSelection found) {
    return found.tasks().stream()
        .filter(StuckTasks::includes)
        .limit(NAMED_MAX)
        .map(task ->
            ("Task %s on instance %s cannot be killed, and keeps its resources until it ends."
                    + " It may be waiting for a file server or a device.")
                .formatted(Phrases.shortId(task.id()), Phrases.shortId(task.instanceId())));
  }

  /** Names the tasks that have a namesake of another service's volume, and so lack its data. */
  private Stream<String> apart(TaskSelection found) {
    return found.tasks().stream()
        .filter(task -> found.kind() != TaskSelection.Kind.SERVICE || !task.progress().isToStop())
        .filter(Task::isPlaced)
        .limit(NAMED_MAX)
        .flatMap(task -> apart(task).stream());
  }

  private Optional<String> apart(Task task) {
    List<VolumeHome> others =
        VolumeHomes.sharing(catalog, cluster, VolumeHomes.usedBy(catalog, task)).stream()
            .filter(home -> !task.group().equals(Service.GROUP + home.service()))
            .toList();
    return others.stream()
        .findFirst()
        .filter(_ -> others.stream().noneMatch(home -> home.instance().equals(task.instanceId())))
        .map(home ->
            "Task %s on instance %s does not see the data that service %s has in %s on %s."
                .formatted(
                    Phrases.shortId(task.id()),
                    Phrases.shortId(task.instanceId()),
                    home.service(),
                    home.data(),
                    home.place()));
  }

  private Stream<String> homes(TaskSelection found, Diagnosis.Cause cause, String said) {
    List<VolumeHome> homes =
        catalog
            .service(cluster, found.name())
            .filter(service -> found.kind() == TaskSelection.Kind.SERVICE && service.isActive())
            .map(service -> VolumeHomes.binding(catalog, service))
            .orElse(List.of());
    if (homes.isEmpty() || homes.stream().anyMatch(each -> said.contains(each.releaseCommand()))) {
      return Stream.empty();
    }
    VolumeHome first = homes.getFirst();
    String where =
        "Its tasks stay with %s on %s."
            .formatted(first.data(), Phrases.some(homes.stream().map(VolumeHome::place).toList()));
    return switch (cause) {
      case NO_ROOM, CONSTRAINTS ->
          Stream.of(
              where,
              "If its old task is in the way there, lower minimumHealthyPercent.",
              release(first));
      case BLOCKED, CANNOT_START, LOST_AGENT, NO_INSTANCES -> Stream.of(where, release(first));
      default -> Stream.of(where);
    };
  }

  private static String release(VolumeHome home) {
    return "To start elsewhere without that data, run %s.".formatted(home.releaseCommand());
  }
}
