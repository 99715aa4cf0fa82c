package dev.ordinal.bench.system;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the callers of one load share. The first of them opens it, and the last one closes it. */
public final class Shared<T> {
  private final Consumer<T> close;
  private @Nullable T open;
  private int users;

  public Shared(Consumer<T> close) {
    this.close = close;
  }

  /** Each call needs one {@link #release}. */
  public synchronized T acquire(Supplier<T> opening) {
    if (open == null) {
      open = opening.get();
    }
    users++;
    return open;
  }

  public synchronized void release() {
    T last = open;
    if (--users == 0 && last != null) {
      open = null;
      close.accept(last);
    }
  }
}
