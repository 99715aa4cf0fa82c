package dev.ordinal.agent.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Repeats the questions to an engine that cannot be given up, and knows which are overdue. */
final class Insistence {
  /** Holds for no question. */
  static final Excuse NONE = () -> false;

  private final Duration callMax;

  /** The failure of each question that has been open for too long, by a key of its own. */
  private final Map<Object, Engine.Refused> overdue = new ConcurrentHashMap<>();

  /** Says whether the engine works, so that only the subject of an overdue question is stuck. */
  interface Excuse {
    boolean holds() throws InterruptedException;
  }

  Insistence(Duration callMax) {
    this.callMax = callMax;
  }

  /** Asks until it has the answer. After the time of two calls, it is overdue unless excused. */
  <T> T ask(Engine.Question<T> question, Excuse excuse) throws InterruptedException {
    Object key = new Object();
    long dueNanos = System.nanoTime() + 2 * callMax.toNanos();
    try {
      while (true) {
        try {
          return question.ask();
        } catch (Engine.Refused refused) {
          boolean isDue = System.nanoTime() - dueNanos >= 0;
          if (isDue && excuse.holds()) {
            overdue.remove(key);
            Thread.sleep(callMax);
          } else if (isDue) {
            overdue.putIfAbsent(key, refused);
          }
          Engine.pause(refused);
        }
      }
    } finally {
      overdue.remove(key);
    }
  }

  Stream<Engine.Refused> overdue() {
    return overdue.values().stream();
  }
}
