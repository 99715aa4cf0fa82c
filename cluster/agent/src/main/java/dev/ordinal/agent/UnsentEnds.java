package dev.ordinal.agent;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.TaskReport;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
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

  /** Those of earlier agents, by ARN, until a manager is reached. */
  private final Map<String, TaskReport> inherited = new TreeMap<>();

  private record Saved(Map<String, TaskReport> ends) {}

  UnsentEnds(Identity identity) {
    this.identity = identity;
    try {
      identity
          .readEnds()
          .ifPresent(text -> inherited.putAll(MAPPER.readValue(text, Saved.class).ends()));
    } catch (JacksonException damaged) {
      LOG.atWarn().setCause(damaged).log("the ends that the last agent has saved cannot be read");
    }
  }

  synchronized boolean has(String task) {
    return inherited.containsKey(task);
  }

  /** Passes the inherited ends on and forgets them, because a later task may get the same ARN. */
  synchronized void drainTo(BiConsumer<String, TaskReport> receiver) {
    if (!inherited.isEmpty()) {
      inherited.forEach(receiver);
      inherited.clear();
      save(Map.of());
    }
  }

  /** Saves the inherited ends, and those among these tasks. */
  synchronized void save(Map<String, TaskRun> tasks) {
    Map<String, TaskReport> all = new TreeMap<>(inherited);
    tasks.forEach((arn, task) -> task.unsentEnd().ifPresent(end -> all.put(arn, end)));
    try {
      identity.writeEnds(
          all.isEmpty()
              ? Optional.empty()
              : Optional.of(MAPPER.writeValueAsString(new Saved(all))));
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("the ends of tasks cannot be saved, so their work may run again");
    }
  }
}
