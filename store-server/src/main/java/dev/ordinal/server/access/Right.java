package dev.ordinal.server.access;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a role may do with the keys under a prefix. */
public enum Right {
  READ,
  /** Includes {@link #ALLOCATE}, and {@link #READ} because its outcome reveals the old value. */
  WRITE,
  /** Receive every change. */
  SUBSCRIBE,
  /** All rights, and granting them to others. */
  ADMIN,
  /**
   * Allocate from pools within their capacity. Includes {@link #READ}: a refusal reveals the use.
   */
  ALLOCATE;

  public boolean includes(Right other) {
    return switch (this) {
      case READ, SUBSCRIBE -> other == this;
      case ALLOCATE -> other == this || other == READ;
      case WRITE -> other == this || ALLOCATE.includes(other);
      case ADMIN -> true;
    };
  }

  /** The name in rules and messages, such as {@code read}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** In a sentence: {@code it may not subscribe to}. */
  String verb() {
    return switch (this) {
      case READ -> "read";
      case WRITE -> "write";
      case SUBSCRIBE -> "subscribe to";
      case ALLOCATE -> "allocate from";
      case ADMIN -> "administer";
    };
  }

  /** Null: there is no such right. */
  static @Nullable Right of(String word) {
    return Stream.of(values()).filter(right -> right.word().equals(word)).findAny().orElse(null);
  }
}
