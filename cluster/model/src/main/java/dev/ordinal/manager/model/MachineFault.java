package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's finding that a container has ended through no fault of its task. It is stored as the
 * end of the container's reason.
 *
 * @param gpus the IDs of the broken GPUs; empty for the other kinds
 */
@Internal
public record MachineFault(Kind kind, List<String> gpus) {
  public static final MachineFault INSTANCE = new MachineFault(Kind.INSTANCE, List.of());
  public static final MachineFault MISMATCH = new MachineFault(Kind.MISMATCH, List.of());
  public static final MachineFault REGISTRY = new MachineFault(Kind.REGISTRY, List.of());

  private static final Pattern GPU_MARK = Pattern.compile(" \\[fault of GPU ([^\\[\\]]+)]$");

  public MachineFault {
    gpus = List.copyOf(gpus);
  }

  /** What is at fault. */
  public enum Kind {
    /** The instance has interrupted the container, or cannot start any. */
    INSTANCE,
    /** The instance cannot start this container, as with a port in use. It may start others. */
    MISMATCH,
    /** The registry of the image did not answer this instance. */
    REGISTRY,
    /** The instance works, but these GPUs do not. */
    GPUS
  }

  public static MachineFault ofGpus(List<String> ids) {
    return new MachineFault(Kind.GPUS, ids);
  }

  /** Returns the reason of a container that has ended by this fault. */
  public String mark(String reason) {
    return reason
        + switch (kind) {
          case INSTANCE -> " [fault of the instance]";
          case MISMATCH -> " [not possible on this instance]";
          case REGISTRY -> " [no answer from the registry]";
          case GPUS -> " [fault of GPU " + String.join(",", gpus) + "]";
        };
  }

  /** Returns a reason that names no fault, although it may quote a user's text. */
  public static String unmarked(String reason) {
    return in(reason).isPresent() ? reason + "." : reason;
  }

  /** Returns the faults that the containers of a task have ended by. */
  public static List<MachineFault> of(Task task) {
    return task.progress().containers().stream()
        .flatMap(each -> in(each.reason()).stream())
        .toList();
  }

  /** Returns the fault that the reason of a container names. */
  public static Optional<MachineFault> in(@Nullable String reason) {
    if (reason == null || !reason.endsWith("]")) {
      return Optional.empty();
    }
    Matcher gpus = GPU_MARK.matcher(reason);
    return gpus.find()
        ? Optional.of(ofGpus(List.of(gpus.group(1).split(","))))
        : Stream.of(INSTANCE, MISMATCH, REGISTRY)
            .filter(each -> reason.endsWith(each.mark("")))
            .findFirst();
  }
}
