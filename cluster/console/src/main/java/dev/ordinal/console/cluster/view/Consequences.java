package dev.ordinal.console.cluster.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;

/**
 * What an action will do, for the question that comes before it.
 *
 * @param button the label of the button that confirms it
 */
public record Consequences(String title, List<String> effects, String button) {
  public static Consequences ofScaling(ServiceViews.Line service, long count) {
    long present = (long) service.running() + service.pending();
    List<String> effects = new ArrayList<>();
    effects.add("The desired count changes from %d to %d.".formatted(service.desired(), count));
    if (count > present) {
      effects.add(
          "The scheduler starts %s of %s, as far as instances have capacity."
              .formatted(tasks(count - present), service.definition()));
    } else if (count < present) {
      effects.add("The scheduler stops %s.".formatted(tasks(present - count)));
    }
    if (count == 0) {
      effects.add("The service serves nothing until you scale it up again.");
    }
    return new Consequences("Scale " + service.name() + "?", effects, "Scale to " + count);
  }

  public static Consequences ofStopping(Task task) {
    String after =
        task.group().startsWith("service:")
            ? "The task belongs to a service, whose scheduler starts a replacement."
            : "No service replaces it. If it belongs to a job or a daemon, that may start another.";
    return new Consequences(
        "Stop task " + task.id() + "?",
        List.of("Its containers get SIGTERM, and SIGKILL after their stop timeout.", after),
        "Stop task");
  }

  public static Consequences ofDraining(Catalog catalog, InstanceState instance) {
    List<Placed> toRun = instance.tasks().stream().filter(Placed::isToRun).toList();
    long ofServices = toRun.stream().filter(task -> task.group().startsWith("service:")).count();
    List<String> effects = new ArrayList<>(List.of("The instance gets no new tasks."));
    if (ofServices > 0) {
      effects.add(
          "The service scheduler stops %s here, as far as the deployment limits allow."
              .formatted(tasks(ofServices)));
      effects.add("It replaces those of replica services on other instances where they fit.");
    }
    if (toRun.size() > ofServices) {
      effects.add(
          "It leaves %s without a service alone.".formatted(tasks(toRun.size() - ofServices)));
    }
    return new Consequences("Drain " + name(catalog, instance) + "?", effects, "Drain instance");
  }

  public static Consequences ofActivating(Catalog catalog, InstanceState instance) {
    return new Consequences(
        "Activate " + name(catalog, instance) + "?",
        List.of("The instance gets new tasks again. Running tasks do not move back to it."),
        "Activate instance");
  }

  private static String name(Catalog catalog, InstanceState instance) {
    return InstanceViews.name(catalog, instance.cluster(), instance.id());
  }

  private static String tasks(long count) {
    return count == 1 ? "1 task" : count + " tasks";
  }
}
