package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.ordinal.agent.output.ContainerLog;
import dev.ordinal.agent.output.OutputBatch;
import dev.ordinal.agent.output.OutputStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * Copies Docker's log of a container to the agent's store until the container exits. It continues
 * after the last stored line, so it also fetches what was written while no agent ran.
 */
final class DockerOutput {
  /** The end of a flood is copied while the exit is reported. */
  private static final Duration END_PATIENCE = Duration.ofSeconds(5);

  private static final int ATTEMPTS_MAX = 3;
  private static final long PAUSE_MILLIS = 200;

  private final Engine engine;
  private final String id;
  private final boolean hasTerminal;
  private final OutputBatch batch = new OutputBatch();
  private final Backlog backlog = new Backlog();

  /**
   * @param described the engine's description of the container
   */
  DockerOutput(Engine engine, JsonNode described) {
    this.engine = engine;
    this.id = described.path("Id").asString();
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
      for (int breaks = 0; breaks < ATTEMPTS_MAX; ) {
        boolean hasExited = !isRunning();
        Optional<Instant> last = log.lastTime();
        boolean isWhole = engine.send(request(last), answer -> read(answer.getBody(), last, log));
        if (hasExited) {
          breaks = isWhole ? ATTEMPTS_MAX : breaks + 1;
        } else if (isRunning()) {
          TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
      }
    } catch (Engine.Refused refused) {
      if (!refused.is(Engine.NOT_FOUND) && !refused.is(Engine.CONFLICT)) {
        log.append(
            batch.addNotice(Instant.now(), "Docker gives no output: " + refused.getMessage()));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isRunning() throws InterruptedException {
    return engine
        .inspect("/containers/" + id + "/json")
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

  /** Returns false if the stream broke off. */
  private boolean read(InputStream body, Optional<Instant> last, ContainerLog log) {
    DockerLogStream lines = new DockerLogStream(body, hasTerminal, () -> log.append(batch));
    try {
      Optional<DockerLogStream.Line> next = lines.next();
      if (last.isPresent() && next.filter(line -> line.time().isAfter(last.get())).isPresent()) {
        batch.addNotice(
            last.get(),
            "Output may be missing here: Docker has rotated its log before the agent read it.");
      }
      while (last.isPresent()
          && next.filter(line -> !line.time().isAfter(last.get())).isPresent()) {
        next = lines.next();
      }
      for (; next.isPresent(); next = lines.next()) {
        add(next.get(), log);
      }
      return true;
    } catch (IOException | RuntimeException broken) {
      return false; // The engine would repeat this request, with its outdated beginning.
    } finally {
      log.append(batch);
    }
  }

  private void add(DockerLogStream.Line line, ContainerLog log) {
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
