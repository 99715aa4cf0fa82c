package dev.ordinal.consensus.driver;

import java.util.function.Consumer;

/** Runs steps on a dedicated thread, which parks between them. */
final class StepThread implements StepRunner {
  private final Step step;
  private final Wakeup wakeup = new Wakeup();
  private final Thread thread;

  StepThread(Step step, Consumer<Throwable> failed) {
    this.step = step;
    this.thread =
        Thread.ofPlatform()
            .name("consensus")
            .uncaughtExceptionHandler((_, failure) -> failed.accept(failure))
            .unstarted(this::loop);
  }

  @Override
  public void start() {
    thread.start();
  }

  @Override
  public void wake() {
    wakeup.signal();
  }

  private void loop() {
    while (!step.isOver()) {
      if (!step.take()) {
        wakeup.await(() -> step.isIdle() && !step.isOver(), step.nanosUntilDue());
      }
    }
  }

  @Override
  public void close() throws InterruptedException {
    wakeup.signal();
    thread.join();
  }
}
