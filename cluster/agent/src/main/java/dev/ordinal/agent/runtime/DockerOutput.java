package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.ordinal.agent.output.ContainerLog;
import dev.ordinal.agent.output.OutputBatch;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.common.Backoff;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Copies Docker's log of a container to the agent's store until the container exits. It continues
 * after the last stored line, so it also fetches what was written while no agent ran.
 */
final class DockerOutput {
  /** The end of a flood is copied while the exit is reported. */
  private static final Duration END_PATIENCE = Duration.ofSeconds(5);

  private static final int ATTEMPTS_MAX = 3;
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(200), Duration.ofMillis(6_400));

  private final Engine engine;
  private final String id;
  private final Instant created;
  private final boolean hasTerminal;
  private final OutputBatch batch = new OutputBatch();
  private final Backlog backlog = new Backlog();
  private long lines;
  private boolean hasExited;

  /** The latest time that this copier has stored. The pieces of a long line share one. */
  private Instant newest = Instant.EPOCH;

  private int linesAtNewest;

  /**
   * @param described the engine's description of the container
   */
  DockerOutput(Engine engine, JsonNode described) {
    this.engine = engine;
    this.id = described.path("Id").asString();
    this.created = Instant.parse(described.path("Created").asString());
    this.hasExited = !described.at("/State/Running").asBoolean(true);
    this.hasTerminal = described.at("/Config/Tty").asBoolean(false);
  }

  /** Starts to copy. Call it once. */
  Thread start(OutputStore store, ContainerSettings settings) {
    return store.startCopier(
        ContainerSettings.id(settings.task().arn()),
        settings.container().name(),
        log -> log.alone(() -> copy(log)));
  }

  /** Waits until the output of an exited container is stored. */
  static void awaitEnd(Thread copier) throws InterruptedException {
    boolean _ = copier.join(END_PATIENCE);
  }

  private void copy(ContainerLog log) {
    try {
      // The stream also ends if the engine restarts, and Docker may end it before the last line of
      // an exiting container. So the last request must begin after the exit.
      int failures = 0;
      while (true) {
        long linesBefore = lines;
        Optional<String> failure = fetch(log);
        failures = failure.isEmpty() || lines > linesBefore ? 0 : failures + 1;
        if (failure.isPresent() && failures == ATTEMPTS_MAX) {
          notice(log, "Docker's log cannot be read beyond this point: " + failure.get());
        }
        if (hasExited && (failure.isEmpty() || failures >= ATTEMPTS_MAX)) {
          return;
        }
        hasExited = !isRunning();
        if (!hasExited) {
          Thread.sleep(BACKOFF.delay(Math.max(1, failures - ATTEMPTS_MAX + 1)));
        }
      }
    } catch (Engine.Refused forGood) {
      if (forGood.is(Engine.NOT_IMPLEMENTED)) {
        notice(log, "Docker gives no output: " + forGood.getMessage());
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Follows the log once, and returns why it broke off; empty: it has ended normally.
   *
   * @throws Engine.Refused if the container is removed, or its log driver cannot be read
   */
  private Optional<String> fetch(ContainerLog log) throws Engine.Refused, InterruptedException {
    Optional<Instant> last = log.lastTime();
    try {
      return engine.stream(request(last), answer -> read(answer.getBody(), last, log));
    } catch (Engine.Refused refused) {
      if (refused.is(Engine.NOT_FOUND)
          || refused.is(Engine.CONFLICT)
          || refused.is(Engine.NOT_IMPLEMENTED)) {
        throw refused;
      }
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  /** A later time than that of the last line would make the next request skip unread ones. */
  private void notice(ContainerLog log, String text) {
    log.append(batch.addNotice(log.lastTime().orElse(created), text));
  }

  private boolean isRunning() throws InterruptedException {
    return engine
        .inspectRunning("/containers/" + id + "/json")
        .map(found -> found.at("/State/Running").asBoolean(false))
        .orElse(false);
  }

  private Request request(Optional<Instant> last) {
    String since =
        last.map(time -> "&since=%d.%09d".formatted(time.getEpochSecond(), time.getNano()))
            .orElse("");
    return Request.builder()
        .method(Request.Method.GET)
        .path("/containers/" + id + "/logs?follow=1&stdout=1&stderr=1&timestamps=1" + since)
        .build();
  }

  /** Returns why the stream broke off; empty: it has ended normally. */
  private Optional<String> read(InputStream body, Optional<Instant> last, ContainerLog log) {
    DockerLogStream stream = new DockerLogStream(body, hasTerminal, () -> log.append(batch));
    try {
      Optional<DockerLogStream.Line> next = stream.next();
      if (last.filter(created::isBefore).isPresent()
          && next.filter(line -> line.time().isAfter(last.get())).isPresent()) {
        batch.addNotice(
            last.get(),
            "Output may be missing here: Docker has rotated its log before the agent read it.");
      }
      // How many lines an earlier agent has stored with the last time is unknown.
      int repeated = last.equals(Optional.of(newest)) ? linesAtNewest : Integer.MAX_VALUE;
      for (; last.isPresent() && next.isPresent(); next = stream.next()) {
        int order = next.get().time().compareTo(last.get());
        if (order > 0 || (order == 0 && repeated-- == 0)) {
          break;
        }
      }
      for (; next.isPresent(); next = stream.next()) {
        add(next.get(), log);
      }
      return Optional.empty();
    } catch (IOException | RuntimeException broken) {
      // The engine would repeat this request, with its outdated beginning.
      return Optional.of(String.valueOf(broken.getMessage()));
    } finally {
      log.append(batch);
    }
  }

  private void add(DockerLogStream.Line line, ContainerLog log) {
    lines++;
    if (line.time().isAfter(newest)) {
      newest = line.time();
      linesAtNewest = 1;
    } else if (line.time().equals(newest)) {
      linesAtNewest++;
    }
    if (backlog.hasGapBefore(line.time(), line.bytes().length, Instant.now())) {
      batch.addNotice(
          line.time(),
          "Output may be missing here: the container wrote faster than Docker's log was read.");
    }
    if (batch.add(line.source(), line.time(), line.bytes(), 0, line.bytes().length).isFull()) {
      log.append(batch);
    }
  }

  /**
   * Docker skips whole files for a reader that is far behind, and does not tell it. The sign is a
   * jump in time in the middle of a long backlog.
   */
  static final class Backlog {
    private static final Duration JUMP = Duration.ofMillis(100);
    private static final long BYTES_MIN = 4 << 20;

    private Instant written = Instant.EPOCH;
    private Instant read = Instant.EPOCH;
    private long bytesBehind;

    /** Takes the next line. */
    boolean hasGapBefore(Instant time, int bytes, Instant now) {
      boolean hasGap =
          bytesBehind >= BYTES_MIN && time.isBefore(read) && time.isAfter(written.plus(JUMP));
      // Docker stores some 30 bytes besides each line.
      bytesBehind = hasGap || now.isBefore(time.plus(JUMP)) ? 0 : bytesBehind + bytes + 30;
      written = time;
      read = now;
      return hasGap;
    }
  }
}
