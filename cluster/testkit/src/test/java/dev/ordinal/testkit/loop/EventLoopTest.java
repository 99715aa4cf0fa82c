package dev.ordinal.testkit.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.common.Mutex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EventLoopTest {

  @AutoClose private final EventLoop loop = new EventLoop(1);
  private final SimulatedProcess process = loop.process("program");
  private final List<String> log = new ArrayList<>();

  private void sleep(long seconds) {
    try {
      process.sleep(Duration.ofSeconds(seconds));
    } catch (InterruptedException e) {
      note("interrupted");
    }
  }

  private void note(String what) {
    log.add(what + "@" + EventLoop.START.until(loop.now()).toSeconds());
  }

  private Runnable noteAfter(long seconds, String what) {
    return () -> {
      sleep(seconds);
      note(what);
    };
  }

  private void run(Duration time) {
    loop.runUntil(loop.now().plus(time), IdleSkipping.IN_STEPS);
  }

  @Test
  void waitsEndInTheOrderOfTheirTimes() {
    process.execute(noteAfter(2, "a"));
    process.execute(noteAfter(3, "b"));
    process.execute(noteAfter(1, "c"));
    sleep(5);
    assertThat(log).containsExactly("c@1", "a@2", "b@3");
  }

  @Test
  void aFrozenProcessGoesOnWhereItWas() {
    process.execute(noteAfter(2, "woke"));
    sleep(1);
    process.freeze();
    sleep(9);
    process.thaw();
    sleep(1);
    assertThat(log).containsExactly("woke@10");
  }

  @Test
  void aKilledProcessDoesNothingMore() {
    Host.Worker worker = process.start("worker", Thread::new, noteAfter(2, "woke"));
    process.schedule(Duration.ofSeconds(3), () -> note("timer"));
    sleep(1);
    process.freeze();
    process.kill();
    sleep(5);
    assertThat(log).isEmpty();
    assertThat(worker.ended()).isDone();
  }

  @Test
  void anInterruptEndsOneWait() {
    Host.Worker worker =
        process.start(
            "worker",
            Thread::new,
            () -> {
              sleep(5);
              noteAfter(10, "woke").run();
            });
    sleep(1);
    worker.interrupt();
    process.join(worker.ended());
    assertThat(log).containsExactly("interrupted@1", "woke@11");
  }

  @Test
  void theHolderOfAMutexMayWaitAndEnterAgain() {
    Mutex mutex = new Mutex(process);
    process.execute(() ->
        mutex.run(() -> {
          mutex.run(noteAfter(2, "inner"));
          noteAfter(2, "outer").run();
        }));
    process.execute(() -> mutex.run(() -> note("next")));
    sleep(5);
    assertThat(log).containsExactly("inner@2", "outer@4", "next@4");
  }

  @Test
  void aMailboxWakesItsReaderAndIsBounded() throws InterruptedException {
    Mailbox<String> box = new Mailbox<>(process, 2);
    process.schedule(Duration.ofSeconds(2), () -> List.of("a", "b", "c").forEach(box::offer));
    assertThat(box.poll(Duration.ofSeconds(1))).isNull();
    assertThat(box.take()).isEqualTo("a");
    assertThat(box.drain()).containsExactly("b");
  }

  @Test
  void anIdleYearTakesFewPollsAndMissesNoEvent() {
    AtomicInteger polls = new AtomicInteger();
    process.execute(() -> {
      while (polls.incrementAndGet() < 10_000) {
        sleep(1);
      }
    });
    process.at(loop.now().plusSeconds(10_000_000), () -> note("event"));
    run(Duration.ofDays(365));
    note("end");
    assertThat(log).containsExactly("event@10000000", "end@31536000");
    assertThat(polls).hasValueBetween(240, 1000);
  }

  @Test
  void aJumpWaitsForShortPausesButNotForPolls() {
    Duration pause = Duration.ofMillis(200);
    process.schedule(pause, () -> process.schedule(pause, () -> note("work")));
    process.schedule(Duration.ofSeconds(1), () -> note("poll"));
    loop.runUntil(loop.now().plusSeconds(1000), IdleSkipping.AT_ONCE);
    note("end");
    assertThat(log).containsExactly("work@0", "end@1000");
  }

  @Test
  void anExceptionOfAnEventFailsTheTestWithTheSeed() {
    process.execute(() -> {
      throw new IllegalStateException("broken");
    });
    assertThatThrownBy(() -> sleep(1)).hasMessageContainingAll("seed 1", "program", "broken");
  }

  @Test
  void aWaitThatCannotEndFailsTheTest() {
    assertThatThrownBy(() -> process.join(new CompletableFuture<String>()))
        .hasMessageContaining("does not happen");
  }

  @Test
  void anInterruptOfTheTestEndsAStuckSimulation() {
    Thread test = Thread.currentThread();
    CompletableFuture<String> outside = new CompletableFuture<>();
    process.execute(() -> {
      test.interrupt();
      outside.join();
    });
    assertThatThrownBy(() -> sleep(1)).hasMessageContaining("interrupted while");
    assertThat(Thread.interrupted()).isTrue();
    assertThat(loop.hasFailed()).isTrue();
    outside.complete("");
  }

  @Test
  void closingEndsAllThreads() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int seconds : List.of(1, 100, 100)) {
      process.execute(() -> {
        threads.add(Thread.currentThread());
        sleep(seconds);
      });
    }
    sleep(2);
    loop.close();
    for (Thread thread : threads) {
      assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
    }
  }
}
