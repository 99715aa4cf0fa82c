package dev.ordinal.agent;

import dev.ordinal.agent.life.LifeEvent;
import dev.ordinal.agent.life.ServerTally;
import dev.ordinal.agent.life.ServerVerdict;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.ServerCheck;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the checks from outside of one task's containers, each from a start to the next exit. */
final class ServerWatches {
  private final Host host;
  private final PayloadMessage.OfTask task;
  private final Consumer<Workers.Job> threads;
  private final Consumer<LifeEvent> events;

  /** By container; each completes when that exits. */
  private final Map<String, CompletableFuture<Boolean>> runs = new ConcurrentHashMap<>();

  ServerWatches(
      Host host,
      PayloadMessage.OfTask task,
      Consumer<Workers.Job> threads,
      Consumer<LifeEvent> events) {
    this.host = host;
    this.task = task;
    this.threads = threads;
    this.events = events;
  }

  /**
   * Begins the checks of a container, if it has any.
   *
   * @param isAdopted whether it keeps the health that an earlier agent has reported
   * @param first gets the state of each check before this returns
   */
  void begin(String name, RunningContainer running, boolean isAdopted, Consumer<LifeEvent> first) {
    PayloadMessage.OfChecks wanted =
        task.checks().stream().filter(each -> each.container().equals(name)).findAny().orElse(null);
    if (wanted == null) {
      return;
    }
    boolean hasCommand =
        task.containers().stream()
            .anyMatch(each -> each.name().equals(name) && each.healthCheckType() != null);
    Function<ServerVerdict, LifeEvent> event =
        verdict -> new LifeEvent.Probed(name, running.start(), hasCommand, verdict);
    List<ServerWatch> watches = new ArrayList<>();
    for (String text : wanted.checks()) {
      ServerCheck check = ServerCheck.parse(text);
      ServerTally tally = new ServerTally(check);
      if (isAdopted) {
        tally.resume(wanted.health(), wanted.notes());
      }
      first.accept(event.apply(tally.verdict()));
      watches.add(new ServerWatch(host, running.probe(), tally, check.timeout()));
    }
    CompletableFuture<Boolean> exited = new CompletableFuture<>();
    runs.put(name, exited);
    Consumer<ServerVerdict> changes = verdict -> events.accept(event.apply(verdict));
    watches.forEach(
        watch -> threads.accept(() -> watch.run(running.start().atMillis(), exited, changes)));
  }

  /** Call it when the container has exited. */
  void end(String name) {
    Optional.ofNullable(runs.remove(name)).ifPresent(exited -> exited.complete(true));
  }
}
