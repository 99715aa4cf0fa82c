package dev.ordinal.manager.directory;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says that a task cannot be sent to its agent. */
public final class Withheld extends Exception {
  private static final long serialVersionUID = 1L;

  private Withheld(@Nullable String failure) {
    super(failure, null, false, false);
  }

  /** The task waits for something that comes by itself. */
  static Withheld forNow() {
    return new Withheld(null);
  }

  /** The task cannot start on its instance. */
  static Withheld because(String failure) {
    return new Withheld(failure);
  }

  /** Why the task must fail; empty: it waits. */
  public Optional<String> failure() {
    return Optional.ofNullable(getMessage());
  }
}
