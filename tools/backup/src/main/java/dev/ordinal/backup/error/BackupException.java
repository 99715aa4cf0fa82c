package dev.ordinal.backup.error;

import dev.ordinal.terminal.ExpectedFailure;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An expected failure. Its message names what failed, and says what to do. */
public final class BackupException extends RuntimeException implements ExpectedFailure {
  /** What went wrong. The exit codes are those of all verbs. */
  public enum Kind {
    /** The destination belongs to another store or process. Only this ends a follower. */
    CONFLICT(1),
    /** Access is denied. */
    REFUSED(1),
    /** An argument is wrong, such as the key or the destination. */
    INVALID(2),
    /** The destination cannot be read or written now. A retry may succeed. */
    UNAVAILABLE(3),
    /** A piece is damaged or missing. */
    DAMAGED(6),
    /** The backup does not contain the moment. */
    OUT_OF_RANGE(7);

    private final int exitCode;

    Kind(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }

    /** A failure of this kind, with a message as for {@link String#format}. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    public BackupException of(String format, @Nullable Object... arguments) {
      return new BackupException(this, format.formatted(arguments), null);
    }
  }

  private final Kind kind;

  public BackupException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** The result of {@code reading}; empty if it meets a damaged or missing piece. */
  public static <T> Optional<T> unlessDamaged(Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (BackupException e) {
      e.throwUnlessDamage();
      return Optional.empty();
    }
  }

  public void throwUnlessDamage() {
    if (kind != Kind.DAMAGED) {
      throw this;
    }
  }

  public Kind kind() {
    return kind;
  }

  @Override
  public int exitCode() {
    return kind.exitCode();
  }
}
