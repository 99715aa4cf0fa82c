package dev.ordinal.agent;

import dev.ordinal.agent.runtime.Boot;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.protocol.PayloadMessage.OfContainer;
import dev.ordinal.manager.protocol.PayloadMessage.OfTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the next agent needs to stop the tasks of this one without a manager.
 *
 * @param boot names the start of the machine, with which its monotonic clock begins anew
 * @param confirmedNanos the last confirmation by that clock. The supervisor of a node reads it too
 * @param confirmedMillis the same by the wall clock, for an agent after another start
 */
record FenceNote(String boot, long confirmedNanos, long confirmedMillis, List<Entry> tasks) {
  /** Returns the note of an agent, or throws {@link JacksonException} if it is damaged. */
  static Optional<FenceNote> read(Identity identity) {
    return identity.readNote().map(text -> JsonMapper.shared().readValue(text, FenceNote.class));
  }

  static FenceNote of(Host host, long confirmedNanos, List<Entry> tasks) {
    long ageMillis = Duration.ofNanos(host.nanoTime() - confirmedNanos).toMillis();
    return new FenceNote(Boot.ID, confirmedNanos, host.clock().millis() - ageMillis, tasks);
  }

  /**
   * One task.
   *
   * @param outline see {@link #outline}
   * @param isFenced whether the agent has decided to stop it
   */
  record Entry(OfTask outline, long lostAfterSeconds, boolean isFenced) {
    Entry fenced(boolean is) {
      return new Entry(outline, lostAfterSeconds, is);
    }
  }

  /** The time since the last confirmation. */
  Duration age(Host host) {
    Duration monotonic = Duration.ofNanos(host.nanoTime() - confirmedNanos);
    return boot.equals(Boot.ID) && !monotonic.isNegative()
        ? monotonic
        : Duration.ofMillis(Math.max(0, host.clock().millis() - confirmedMillis));
  }

  /** Leaves what finds, stops and releases the containers of a task, and nothing secret. */
  static OfTask outline(OfTask task) {
    return new OfTask(
        task.arn(),
        task.family(),
        task.version(),
        TaskStatus.STOPPED,
        "{}",
        task.volumes().stream().filter(each -> each.efsVolumeConfiguration() != null).toList(),
        task.containers().stream().map(FenceNote::outline).toList(),
        task.cpu(),
        task.memory(),
        task.networkMode(),
        task.pidMode(),
        task.ipcMode(),
        List.of(),
        null,
        task.ordinalLaunch());
  }

  private static OfContainer outline(OfContainer container) {
    return new OfContainer(
        container.name(),
        container.image(),
        container.cpu(),
        container.memory(),
        container.essential(),
        null,
        null,
        new TreeMap<>(),
        List.of(),
        container.portMappings(),
        List.of(),
        List.of(),
        "{}",
        new PayloadMessage.DockerConfig(container.dockerConfig().version(), "{}", "{}"),
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
