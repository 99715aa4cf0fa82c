package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.HostCheck;
import dev.ordinal.common.Host;
import dev.ordinal.manager.protocol.AgentStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the machine can run tasks, and tells the manager that and what is on it. */
final class StatusReports {
  private static final Logger LOG = LoggerFactory.getLogger(StatusReports.class);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** The store can change under an unchanged status, so that is sent again. */
  private static final Duration REPEAT = Duration.ofSeconds(30);

  private final Host host;
  private final ContainerRuntime runtime;
  private final Map<String, TaskRun> tasks;
  private final Leftovers leftovers;
  private final GpuFindings gpus;
  private @Nullable String impairment;
  private boolean isShuttingDown;

  /** One failed check does not impair a machine, unless it is the first check. */
  private boolean hasPassedLast;

  private Consumer<AgentStatus> manager = _ -> {};
  private AgentStatus sent = AgentStatus.PLAIN;
  private long sentNanos;

  StatusReports(
      Host host,
      ContainerRuntime runtime,
      Map<String, TaskRun> tasks,
      Leftovers leftovers,
      GpuFindings gpus) {
    this.gpus = gpus;
    this.host = host;
    this.runtime = runtime;
    this.tasks = tasks;
    this.leftovers = leftovers;
  }

  /** Checks until it is interrupted, and runs {@code chore} before each check. */
  void run(Runnable chore) throws InterruptedException {
    while (true) {
      host.sleep(PAUSE);
      chore.run();
      check();
    }
  }

  void check() throws InterruptedException {
    note(runtime.impairment());
  }

  private synchronized void note(Optional<String> failure) {
    if (failure.isPresent() && !hasPassedLast && !failure.get().equals(impairment)) {
      impairment = failure.get();
      LOG.atWarn()
          .addKeyValue("cause", impairment)
          .log("this instance is impaired, and gets no tasks");
    } else if (failure.isEmpty() && impairment != null) {
      impairment = null;
      LOG.atInfo().log("this instance can run tasks again");
    }
    hasPassedLast = failure.isEmpty();
    if (!Objects.equals(impairment().orElse(null), sent.impairment())
        || !defects().equals(sent.defects())
        || !gpus.exclusions().equals(sent.gpuFaults())
        || !leftovers.list().equals(sent.leftovers())
        || host.nanoTime() - sentNanos >= REPEAT.toNanos()) {
      send();
    }
  }

  /** Why the machine cannot run tasks. */
  synchronized Optional<String> impairment() {
    return Optional.ofNullable(isShuttingDown ? AgentStatus.SHUTTING_DOWN : impairment);
  }

  /** Tells the managers that this instance takes no more tasks, and stops those that it has. */
  synchronized void announceShutdown() {
    isShuttingDown = true;
    send();
  }

  private List<String> defects() {
    List<String> ofHost = runtime.hostCheck().flatMap(HostCheck::defects).orElse(List.of());
    return Stream.concat(ofHost.stream(), gpus.doubt().stream()).toList();
  }

  /** Reports to a new connection, now and from now on. */
  synchronized void sendTo(Consumer<AgentStatus> connection) {
    manager = connection;
    send();
  }

  private void send() {
    List<String> running =
        tasks.entrySet().stream()
            .filter(task -> !task.getValue().ended().isDone())
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    sent =
        new AgentStatus(
            impairment().orElse(null), running, leftovers.list(), defects(), gpus.exclusions());
    sentNanos = host.nanoTime();
    manager.accept(sent);
  }
}
