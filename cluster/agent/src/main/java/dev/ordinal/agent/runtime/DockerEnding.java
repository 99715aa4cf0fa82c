package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.ordinal.agent.life.ExitFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Learns from the engine's events whether one run of a container has ended by itself. Its
 * description does not tell, as a program may answer a signal with the exit code 0.
 */
final class DockerEnding {
  /** The engine keeps this many events, and only until it stops. */
  private static final int EVENTS_KEPT = 256;

  /** What the engine says of a container that it has lost. */
  private static final int LOST = 255;

  /** SIGINT, SIGQUIT, SIGKILL and SIGTERM. */
  private static final Set<String> ENDING_SIGNALS = Set.of("2", "3", "9", "15");

  /** Another signal may only ask for a reload. It counts if the end follows so soon. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

  private final DockerRuntime runtime;
  private final String id;
  private final Instant started;

  /** The ID of the boot in which it was created; empty for a container of 0.6.0 or older. */
  private final String boot;

  private Instant signaled = Instant.EPOCH;
  private boolean wasToldToEnd;
  private boolean hasDied;

  /** Whether the events reach back to its start, so that they lack no signal. */
  private boolean hasStartEvent;

  DockerEnding(DockerRuntime runtime, String id, Instant started, String boot) {
    this.boot = boot;
    this.runtime = runtime;
    this.id = id;
    this.started = started;
  }

  /** Takes a line of the engine's events. Those of other containers and runs change nothing. */
  void read(String line) {
    JsonNode event = JsonMapper.shared().readTree(line);
    Instant time = Instant.EPOCH.plusNanos(event.path("timeNano").asLong(0));
    if (!event.at("/Actor/ID").asString("").equals(id) || time.isBefore(started)) {
      return;
    }
    String action = event.path("Action").asString("");
    if (action.equals("kill")) {
      signaled = time;
      wasToldToEnd |= ENDING_SIGNALS.contains(event.at("/Actor/Attributes/signal").asString(""));
    }
    hasDied |= action.equals("die");
    hasStartEvent |= action.equals("start");
  }

  /**
   * Returns the facts about an exit that this agent has not caused.
   *
   * @param maySignal whether a signal may have come from an earlier agent
   */
  ExitFacts facts(int code, Instant finished, boolean maySignal) throws InterruptedException {
    if (maySignal || (!hasDied && !wasToldToEnd)) {
      int _ = readPast(Map.of("container", List.of(id), "event", List.of("start", "kill", "die")));
    }
    boolean hasAllEvents = hasDied || wasToldToEnd || readPast(Map.of()) < EVENTS_KEPT;
    return new ExitFacts(signal(finished, maySignal), machine(code, hasAllEvents));
  }

  private ExitFacts.Signal signal(Instant finished, boolean maySignal) {
    if (wasToldToEnd || signaled.plus(ANSWER_MAX).isAfter(finished)) {
      return maySignal ? ExitFacts.Signal.AGENT : ExitFacts.Signal.OUTSIDER;
    }
    // An image may have a stop signal of its own.
    return maySignal && (!hasStartEvent || signaled.isAfter(Instant.EPOCH))
        ? ExitFacts.Signal.UNKNOWN
        : ExitFacts.Signal.NOBODY;
  }

  private ExitFacts.Machine machine(int code, boolean hasAllEvents) throws InterruptedException {
    if (hasBootedSince() || (!hasDied && hasEndedWithEngine(code, hasAllEvents))) {
      return ExitFacts.Machine.RESTARTED;
    }
    return runtime.isShuttingDown() ? ExitFacts.Machine.SHUTTING_DOWN : ExitFacts.Machine.UP;
  }

  /** A restarted container keeps its label, but the engine has then seen it end. */
  private boolean hasBootedSince() throws InterruptedException {
    if (!runtime.isHere() || boot.equals(Boot.ID)) {
      return false;
    }
    return (!hasDied && !boot.isEmpty()) || Boot.isAfter(started);
  }

  /** Judges an end of which the engine has no event. */
  private boolean hasEndedWithEngine(int code, boolean hasAllEvents) throws InterruptedException {
    if (code == LOST || runtime.info().path("LiveRestoreEnabled").asBoolean(false)) {
      return code == LOST;
    }
    // The engine makes its default network anew at each start.
    return hasAllEvents
        || runtime
            .engine()
            .inspect("/networks/bridge")
            .filter(network -> Instant.parse(network.path("Created").asString()).isAfter(started))
            .isPresent();
  }

  /** Reads the kept events that pass these filters, and returns their number. */
  private int readPast(Map<String, List<String>> filters) throws InterruptedException {
    Engine engine = runtime.engine();
    List<String> events =
        engine.insist(() ->
            engine.sendOnce(untilNow(filters), response -> Engine.lines(response).readAllLines()));
    events.forEach(this::read);
    return events.size();
  }

  private Request untilNow(Map<String, List<String>> filters) throws InterruptedException {
    Instant now = runtime.now();
    String path =
        String.format(
            Locale.ROOT,
            "/events?since=1&until=%d.%09d&%s",
            now.getEpochSecond(),
            now.getNano(),
            Engine.filters(filters));
    return Request.builder().method(Request.Method.GET).path(path).build();
  }
}
