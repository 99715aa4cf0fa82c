package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An agent's finding that a container has ended through no fault of its task. It is stored as the
 * end of the container's reason, which every release keeps.
 */
@Internal
public sealed interface MachineFault {
  /** The instance has interrupted the container, or cannot start any. */
  MachineFault INSTANCE = new Instance();

  /** The registry of the image did not answer this instance. */
  MachineFault REGISTRY = new Registry();

  /** See {@link #INSTANCE}. */
  record Instance() implements MachineFault {}

  /** See {@link #REGISTRY}. */
  record Registry() implements MachineFault {}

  /** The instance starts containers, but none with one of these GPUs. */
  record Gpus(List<String> ids) implements MachineFault {
    private static final Pattern MARK = Pattern.compile(" \\[fault of GPU ([^\\[\\]]+)]$");

    public Gpus {
      ids = List.copyOf(ids);
    }
  }

  /** Returns the reason of a container that has ended by this fault. */
  default String mark(String reason) {
    return reason
        + switch (this) {
          case Instance() -> " [fault of the instance]";
          case Registry() -> " [no answer from the registry]";
          case Gpus(List<String> ids) -> " [fault of GPU " + String.join(",", ids) + "]";
        };
  }

  /** Returns a reason that names no fault, although it may quote a user's text. */
  static String unmarked(String reason) {
    return in(reason).isPresent() ? reason + "." : reason;
  }

  /** Returns the faults that the containers of a task have ended by. */
  static List<MachineFault> of(Task task) {
    return task.progress().containers().stream()
        .flatMap(each -> in(each.reason()).stream())
        .toList();
  }

  /** Returns the fault that the reason of a container names. */
  static Optional<MachineFault> in(@Nullable String reason) {
    if (reason == null || !reason.endsWith("]")) {
      return Optional.empty();
    } else if (reason.endsWith(INSTANCE.mark(""))) {
      return Optional.of(INSTANCE);
    } else if (reason.endsWith(REGISTRY.mark(""))) {
      return Optional.of(REGISTRY);
    }
    Matcher gpus = Gpus.MARK.matcher(reason);
    return gpus.find()
        ? Optional.of(new Gpus(List.of(gpus.group(1).split(","))))
        : Optional.empty();
  }
}
