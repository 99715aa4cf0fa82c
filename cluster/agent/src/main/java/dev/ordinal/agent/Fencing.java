package dev.ordinal.agent;

import dev.ordinal.agent.life.Fence;
import dev.ordinal.agent.life.LifeEvent;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.protocol.PayloadMessage.OfTask;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the {@link Fence} of an agent, and keeps its {@link FenceNote}. The note has a thread of its
 * own, so that a hanging disk delays no stop.
 */
final class Fencing {
  private static final Logger LOG = LoggerFactory.getLogger(Fencing.class);

  private final Host host;
  private final Identity identity;
  private final Consumer<Workers.Job> threads;
  private final Consumer<OfTask> stopper;
  private final Fence fence = new Fence();

  /** By ARN. */
  private final Map<String, FenceNote.Entry> watched = new TreeMap<>();

  private final Mailbox<Boolean> toCheck;
  private final Mailbox<Boolean> toSave;
  private final Object saving = new Object();
  private boolean hasThreads;
  private boolean isSaved = true;

  /**
   * @param stopper gets the outline of each task that must stop, once
   */
  Fencing(Host host, Identity identity, Consumer<Workers.Job> threads, Consumer<OfTask> stopper) {
    this.host = host;
    this.identity = identity;
    this.threads = threads;
    this.stopper = stopper;
    this.toCheck = new Mailbox<>(host, 1);
    this.toSave = new Mailbox<>(host, 1);
  }

  /** Watches the tasks of the last agent. Call it first. */
  void resume() {
    try {
      FenceNote.read(identity).ifPresent(this::resume);
    } catch (JacksonException damaged) {
      LOG.atWarn()
          .setCause(damaged)
          .log("the tasks of the last agent are unknown until a manager sends them");
    }
  }

  private synchronized void resume(FenceNote note) {
    long now = host.nanoTime();
    fence.confirm(now - note.age(host).toNanos(), now);
    for (FenceNote.Entry task : note.tasks()) {
      if (task.isFenced()) {
        fence.watchFenced(task.outline().arn(), Duration.ofSeconds(task.lostAfterSeconds()), now);
      }
      add(task.outline(), task.lostAfterSeconds());
    }
  }

  /** Watches a task, if it has a limit. Call {@link #save} before it starts. */
  synchronized void watch(OfTask task) {
    Long seconds = task.ordinalLaunch() == null ? null : task.ordinalLaunch().lostAfterSeconds();
    if (seconds != null && !watched.containsKey(task.arn())) {
      add(FenceNote.outline(task), seconds);
    }
  }

  private void add(OfTask outline, long seconds) {
    watched.put(outline.arn(), new FenceNote.Entry(outline, seconds, false));
    fence.watch(outline.arn(), Duration.ofSeconds(seconds));
    changed();
    if (!hasThreads) {
      hasThreads = true;
      threads.accept(this::enforce);
      threads.accept(this::keepSaved);
    }
  }

  /** Stops watching the tasks whose ARNs pass the test. */
  synchronized void forget(Predicate<String> isGone) {
    for (String task : watched.keySet().stream().filter(isGone).toList()) {
      watched.remove(task);
      fence.forget(task);
      changed();
    }
  }

  /** See {@link Fence#confirm}. */
  synchronized void confirm(long atNanos) {
    fence.confirm(atNanos, host.nanoTime());
    if (!watched.isEmpty()) {
      changed();
    }
  }

  /** Whether the task is watched, and may still start containers. */
  synchronized boolean mayStart(String task) {
    return watched.containsKey(task) && verdict(task).isEmpty();
  }

  /** See {@link Fence#verdict}. */
  synchronized Optional<LifeEvent.CutOff> verdict(String task) {
    return fence.verdict(task, host.nanoTime());
  }

  private void changed() {
    isSaved = false;
    toCheck.offer(true);
    toSave.offer(true);
  }

  private void enforce() throws InterruptedException {
    while (true) {
      Optional<Duration> pause = untilNext();
      for (OfTask task : newlyFenced()) {
        LOG.atWarn()
            .addKeyValue("task", task.arn())
            .log("this agent is cut off; stopping a task that may run elsewhere");
        stopper.accept(task);
      }
      var _ = pause.isPresent() ? toCheck.poll(pause.get()) : toCheck.take();
    }
  }

  private synchronized Optional<Duration> untilNext() {
    return fence.untilNext(host.nanoTime());
  }

  private synchronized List<OfTask> newlyFenced() {
    List<FenceNote.Entry> found =
        watched.values().stream()
            .filter(each -> !each.isFenced() && verdict(each.outline().arn()).isPresent())
            .toList();
    for (FenceNote.Entry task : found) {
      watched.put(task.outline().arn(), task.fenced(true));
      changed();
    }
    return found.stream().map(FenceNote.Entry::outline).toList();
  }

  private void keepSaved() throws InterruptedException {
    while (true) {
      var _ = toSave.take();
      save();
    }
  }

  /** Returns when the note is up to date, or the disk has refused it. */
  void save() {
    synchronized (saving) {
      try {
        if (takeChange()) {
          identity.writeNote(note().map(JsonMapper.shared()::writeValueAsString));
        }
      } catch (IOException e) {
        LOG.atWarn()
            .setCause(e)
            .log("the next agent may need a manager to stop the tasks of this one");
      }
    }
  }

  private synchronized boolean takeChange() {
    boolean hasChanged = !isSaved;
    isSaved = true;
    return hasChanged;
  }

  private synchronized Optional<FenceNote> note() {
    long confirmed = fence.confirmedNanos().orElseGet(host::nanoTime);
    List<FenceNote.Entry> tasks =
        watched.values().stream()
            .map(each -> each.fenced(verdict(each.outline().arn()).isPresent()))
            .toList();

    return Optional.of(FenceNote.of(host, confirmed, tasks)).filter(_ -> !tasks.isEmpty());
  }
}
