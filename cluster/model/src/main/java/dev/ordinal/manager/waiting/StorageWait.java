package dev.ordinal.manager.waiting;

import dev.ordinal.common.Internal;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which a service waits for its storage. Each is stored as a {@link
 * WaitReason.Invalid}, which every release can read, and is told by its first words.
 */
@Internal
public enum StorageWait {
  /** An instance that has its data takes no tasks. */
  DATA("It waits for its data"),
  /** A task has lost a mount, and a new one would do no better. */
  MOUNT("It waits for a working mount");

  private final String opening;

  StorageWait(String opening) {
    this.opening = opening;
  }

  /** Returns the reason with these whole sentences. */
  public WaitReason because(String details) {
    return new WaitReason.Invalid(opening + ". " + details);
  }

  public static Optional<StorageWait> of(@Nullable WaitReason reason) {
    return reason instanceof WaitReason.Invalid(String problem)
        ? Stream.of(values()).filter(each -> problem.startsWith(each.opening)).findFirst()
        : Optional.empty();
  }
}
