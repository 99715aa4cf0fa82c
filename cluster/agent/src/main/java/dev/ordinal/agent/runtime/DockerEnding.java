package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Learns from the engine's events whether one run of a container has ended by itself. Its
 * description does not tell, as a program may answer a signal with the exit code 0.
 */
final class DockerEnding {
  /** The engine keeps so many events, and only until it stops. */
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
  private Instant signaled = Instant.EPOCH;
  private boolean wasToldToEnd;
  private boolean hasDied;

  DockerEnding(DockerRuntime runtime, String id, Instant started) {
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
  }

  /**
   * How the machine has ended the container; empty: it has not.
   *
   * @param maySignal whether a signal may have come from an earlier agent
   */
  Optional<String> interruption(int code, Instant finished, boolean maySignal)
      throws InterruptedException {
    if (!hasDied && !wasToldToEnd) {
      int _ = readPast(Map.of("container", List.of(id), "event", List.of("kill", "die")));
    }
    boolean hasAllEvents = hasDied || wasToldToEnd || readPast(Map.of()) < EVENTS_KEPT;
    if (wasToldToEnd || signaled.plus(ANSWER_MAX).isAfter(finished)) {
      return Optional.of("it was stopped through Docker, and not by its agent")
          .filter(_ -> !maySignal);
    }
    return hasDied || !hasEndedWithEngine(code, hasAllEvents)
        ? Optional.empty()
        : Optional.of("Docker or the machine has restarted");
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
    while (true) {
      Instant now = runtime.now();
      String path =
          String.format(
              Locale.ROOT,
              "/events?since=1&until=%d.%09d&%s",
              now.getEpochSecond(),
              now.getNano(),
              Engine.filters(filters));
      try {
        List<String> events =
            runtime
                .engine()
                .sendOnce(
                    Request.builder().method(Request.Method.GET).path(path).build(),
                    response -> Engine.lines(response).readAllLines());
        events.forEach(this::read);
        return events.size();
      } catch (IOException | Engine.Refused | RuntimeException unanswered) {
        Engine.pause(unanswered);
      }
    }
  }
}
