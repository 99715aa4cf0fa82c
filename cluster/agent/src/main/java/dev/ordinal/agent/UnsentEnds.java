package dev.ordinal.agent;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.TaskReport;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Hands the next agent the ends that no manager has acknowledged. After a reboot, the runtime can
 * no longer tell that a program had ended by itself. Thread-safe.
 */
final class UnsentEnds {
  private static final Logger LOG = LoggerFactory.getLogger(UnsentEnds.class);
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private final Identity identity;
  private final Map<String, TaskRun> tasks;

  /** Those of earlier agents, by ARN. */
  private final Map<String, TaskReport> inherited = new TreeMap<>();

  /** The ARNs of the inherited ends that are being sent. */
  private final Set<String> claimed = new HashSet<>();

  private boolean hasShared;

  /** Writes have their own lock, so that a hanging disk delays no task. */
  private final Object saving = new Object();

  private volatile boolean isSaving;
  private volatile Map<String, TaskReport> saved;

  private record Saved(Map<String, TaskReport> ends) {}

  UnsentEnds(Identity identity, Map<String, TaskRun> tasks) {
    this.identity = identity;
    this.tasks = tasks;
    try {
      identity
          .readEnds()
          .ifPresent(text -> inherited.putAll(MAPPER.readValue(text, Saved.class).ends()));
    } catch (JacksonException damaged) {
      LOG.atWarn().setCause(damaged).log("the ends that the last agent has saved cannot be read");
    }
    this.saved = new TreeMap<>(inherited);
  }

  synchronized boolean has(String task) {
    return inherited.containsKey(task);
  }

  /** Passes the inherited ends on, at the first call. They stay saved. */
  synchronized void shareWith(BiConsumer<String, TaskReport> receiver) {
    if (!hasShared) {
      hasShared = true;
      inherited.forEach(receiver);
    }
  }

  /** Returns the inherited end of a task, and keeps it until {@link #acknowledge}. */
  synchronized Optional<TaskReport> claim(String task) {
    if (has(task)) {
      claimed.add(task);
    }
    return Optional.ofNullable(inherited.get(task));
  }

  /** Forgets an end that no manager has asked for, because a later task may get the same ARN. */
  synchronized void expire(String task) {
    if (!claimed.contains(task)) {
      inherited.remove(task);
    }
  }

  /** Deletes an end that a manager has answered. */
  void acknowledge(String task) {
    synchronized (this) {
      claimed.remove(task);
      inherited.remove(task);
    }
    if (saved.containsKey(task)) {
      save();
    }
  }

  /** Deletes the inherited ends, because the instance is no longer this agent's. */
  void disown() {
    synchronized (this) {
      inherited.clear();
    }
    save();
  }

  /** Saves on one of these threads, if the ends have changed and no write is under way. */
  void saveOn(Consumer<Workers.Job> threads) {
    if (!isSaving && !current().equals(saved)) {
      threads.accept(this::save);
    }
  }

  /** Saves the inherited ends, and those of this agent's tasks. */
  void save() {
    synchronized (saving) {
      Map<String, TaskReport> all = current();
      if (all.equals(saved)) {
        return;
      }
      isSaving = true;
      try {
        identity.writeEnds(
            all.isEmpty()
                ? Optional.empty()
                : Optional.of(MAPPER.writeValueAsString(new Saved(all))));
        saved = all;
      } catch (IOException e) {
        LOG.atWarn()
            .setCause(e)
            .log("the ends of tasks cannot be saved, so their work may run again");
      } finally {
        isSaving = false;
      }
    }
  }

  private synchronized Map<String, TaskReport> current() {
    Map<String, TaskReport> all = new TreeMap<>(inherited);
    tasks.forEach((arn, task) -> task.unsentEnd().ifPresent(end -> all.put(arn, end)));
    return all;
  }
}
