package dev.ordinal.agent;

import dev.ordinal.agent.life.ServerAnswer;
import dev.ordinal.agent.life.ServerAnswer.Plain;
import dev.ordinal.agent.life.ServerQuestion;
import dev.ordinal.agent.life.ServerTally;
import dev.ordinal.agent.life.ServerVerdict;
import dev.ordinal.agent.runtime.ServerProbe;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Repeats one check from outside. A check is one connection on a virtual thread, and involves
 * neither a process nor the engine. Only a changed verdict wakes the task.
 */
record ServerWatch(Host host, ServerProbe probe, ServerTally tally, Duration timeout) {
  private static final ThreadFactory VIRTUAL = Thread.ofVirtual().factory();

  /** The timeout passes in such steps. */
  private static final Duration STEP = Duration.ofSeconds(1);

  /** After a step that took this long, the agent or its whole machine has stalled. */
  private static final long LATE_NANOS = STEP.toNanos() * 3 / 2;

  /** Even on a machine that always stalls, a check ends after so many times its steps. */
  private static final int STRETCH_MAX = 4;

  /**
   * Returns soon after {@code exited} completes.
   *
   * @param startMillis when the container started, since 1970
   */
  void run(long startMillis, CompletableFuture<?> exited, Consumer<ServerVerdict> changes)
      throws InterruptedException {
    while (!exited.isDone()) {
      long begunNanos = host.nanoTime();
      long ranMillis = host.clock().millis() - startMillis;
      ServerVerdict before = tally.verdict();
      tally.count(ask(tally.question()), ranMillis);
      if (!tally.verdict().equals(before)) {
        changes.accept(tally.verdict());
      }
      long dueNanos = due(begunNanos, Duration.ofMillis(tally.pauseMillis(ranMillis)));
      Duration pause = Duration.ofNanos(dueNanos - host.nanoTime());
      if (pause.isPositive()) {
        boolean _ = host.await(exited, pause);
      }
    }
  }

  /** All checks of one second run together, as waking up costs more than a check. */
  private static long due(long begunNanos, Duration pause) {
    long exact = begunNanos + pause.toNanos();
    long step = STEP.toNanos();
    return pause.compareTo(STEP) < 0 ? exact : Math.floorDiv(exact + step / 2, step) * step;
  }

  private ServerAnswer ask(ServerQuestion question) throws InterruptedException {
    AtomicBoolean isAccepted = new AtomicBoolean();
    CompletableFuture<ServerAnswer> answer = new CompletableFuture<>();
    Consumer<ServerAnswer> answers =
        each -> {
          if (each == Plain.ACCEPTED && question.kind() != ServerQuestion.Kind.CONNECT) {
            isAccepted.set(true);
          } else {
            answer.complete(each);
          }
        };
    AtomicBoolean hasBegun = new AtomicBoolean();
    Host.Worker asking =
        host.start(
            "health-check",
            VIRTUAL,
            () -> {
              try {
                hasBegun.set(true);
                probe.ask(question, answers);
              } catch (InterruptedException over) {
                Thread.currentThread().interrupt();
              }
            });
    try {
      await(answer);
      Plain sofar = isAccepted.get() ? Plain.ACCEPTED : Plain.UNREACHABLE;
      return answer.getNow(hasBegun.get() ? sofar : Plain.NOT_ASKED);
    } finally {
      if (!answer.isDone()) {
        asking.interrupt();
      }
    }
  }

  /** Time in which the agent has stalled does not count against the server. */
  private void await(CompletableFuture<?> answer) throws InterruptedException {
    long steps = timeout.dividedBy(STEP);
    long punctual = 0;
    for (long all = 0; punctual < steps && all < steps * STRETCH_MAX; all++) {
      long begunNanos = host.nanoTime();
      if (host.await(answer, STEP)) {
        return;
      }
      punctual += host.nanoTime() - begunNanos < LATE_NANOS ? 1 : 0;
    }
  }
}
