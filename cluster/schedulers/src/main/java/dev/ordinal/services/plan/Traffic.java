package dev.ordinal.services.plan;

import static java.util.stream.Collectors.toCollection;

import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Plans the targets of a service, so that requests go to running tasks only, and a task stops only
 * after it has finished its requests. Services without a load balancer have no targets.
 */
public final class Traffic {
  /** The attribute with an instance's IP address. */
  public static final String ADDRESS = "ordinal.address";

  /** A task that has run for this long should accept connections; otherwise an event reports it. */
  private static final long STARTUP_MILLIS = 60_000;

  /** Host names are not accepted, as not every client could resolve them. */
  private static final Pattern IP = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");

  /** Bindings that stand for every address of an instance. */
  private static final List<String> ANY = List.of("", "0.0.0.0", "::");

  private final Service service;
  private final Duration draining;

  /** By task ID. */
  private final SortedMap<String, Target> targets = new TreeMap<>();

  private final List<Target> ready = new ArrayList<>();
  private final List<Target> silent = new ArrayList<>();
  private final List<Task> unknown = new ArrayList<>();
  private final List<Target> drained = new ArrayList<>();
  private final List<Task> stops = new ArrayList<>();

  /**
   * @param targets the current targets of the service
   * @param draining how long a task may finish its requests
   */
  public Traffic(Service service, Collection<Target> targets, Duration draining) {
    this.service = service;
    this.draining = draining;
    targets.forEach(target -> this.targets.put(target.task(), target));
  }

  /**
   * Returns the tasks as the planner must see them. Draining tasks count as stopping, and tasks
   * that are no target yet as not running.
   */
  public List<Task> asServed(List<Task> tasks) {
    return service.loadBalancers().isEmpty()
        ? tasks
        : tasks.stream().map(task -> task.with(served(task))).toList();
  }

  private Task.Progress served(Task task) {
    Target target = targets.get(task.id());
    Task.Progress progress = task.progress();
    if (target != null) {
      return target.isRegistered() ? progress : progress.toStop("");
    }
    return task.isRunning()
        ? new Task.Progress(
            TaskStatus.PENDING,
            progress.desiredStatus(),
            progress.containers(),
            progress.startedAt(),
            progress.stoppedAt(),
            progress.stoppedReason(),
            progress.stopCode())
        : progress;
  }

  /**
   * Plans the next step. Call this only once.
   *
   * @param tasks of the service
   * @param unwanted those to stop
   */
  public TargetPlan plan(List<Task> tasks, List<Task> unwanted, Situation situation) {
    SortedSet<String> leaving = unwanted.stream().map(Task::id).collect(toCollection(TreeSet::new));
    SortedMap<String, Target> gone = new TreeMap<>(targets);
    for (Task task : tasks) {
      if (task.progress().isToStop()) {
        continue;
      }
      Target target = gone.remove(task.id());
      boolean leaves = leaving.contains(task.id());
      if (target == null && leaves) {
        stops.add(task);
      } else if (target == null) {
        admit(task, situation);
      } else if (isDone(target, situation.now())) {
        stops.add(task);
      } else if (target.isRegistered() && leaves) {
        drained.add(target.draining(situation.now()));
      }
    }
    return new TargetPlan(ready, silent, unknown, drained, List.copyOf(gone.values()), stops);
  }

  private void admit(Task task, Situation situation) {
    Optional<NetworkBinding> binding = binding(task);
    if (binding.isEmpty()) {
      return;
    }
    Optional<String> address = address(task, binding.get(), situation);
    if (address.isEmpty()) {
      unknown.add(task);
      return;
    }
    Target target = new Target(task.id(), address.get(), binding.get().hostPort(), null);
    ready.add(target);
    if (hasRunLong(task, situation.now())) {
      silent.add(target);
    }
  }

  private static boolean hasRunLong(Task task, Moment now) {
    Moment started = task.progress().startedAt();
    return started != null && now.millis() - started.millis() > STARTUP_MILLIS;
  }

  private boolean isDone(Target target, Moment now) {
    Moment since = target.drainingSince();
    return since != null && now.millis() - since.millis() >= draining.toMillis();
  }

  /** The port of {@code task} for requests; empty if it has none yet. */
  private Optional<NetworkBinding> binding(Task task) {
    if (service.loadBalancers().isEmpty() || !task.isRunning()) {
      return Optional.empty();
    }
    LoadBalancer balancer = service.loadBalancers().getFirst();
    return task.progress().containers().stream()
        .filter(container -> container.name().equals(balancer.containerName()))
        .flatMap(container -> container.networkBindings().stream())
        .filter(each -> Objects.equals(each.containerPort(), balancer.containerPort()))
        .filter(each -> !"udp".equals(each.protocol()))
        .findFirst();
  }

  /** The address of {@code binding}, or that of its instance. */
  private static Optional<String> address(Task task, NetworkBinding binding, Situation situation) {
    String bound = binding.bindIP();
    if (bound != null && !ANY.contains(bound)) {
      return Optional.of(bound);
    }
    return Optional.ofNullable(situation.instances().get(task.instanceId()))
        .map(instance -> instance.attribute(ADDRESS))
        .filter(address -> IP.matcher(address).matches());
  }
}
