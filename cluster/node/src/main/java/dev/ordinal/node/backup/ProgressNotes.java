package dev.ordinal.node.backup;

import com.google.common.base.Stopwatch;
import java.time.Duration;
import java.util.function.Consumer;

/** Passes on the progress of long work every few seconds. Short work shows nothing. */
final class ProgressNotes implements Consumer<String> {
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final Consumer<String> notes;
  private final Stopwatch quiet = Stopwatch.createStarted();

  ProgressNotes(Consumer<String> notes) {
    this.notes = notes;
  }

  @Override
  public synchronized void accept(String progress) {
    if (quiet.elapsed().compareTo(PAUSE) >= 0) {
      quiet.reset().start();
      notes.accept(progress);
    }
  }
}
