package dev.ordinal.agent.output;

import java.util.Optional;
import java.util.Set;

/** The output that an agent keeps. Tasks are named by their IDs. */
public interface TaskOutput {
  /** Empty: the container has not run here, or its output was deleted. */
  Optional<ReadableLog> find(String task, String container);

  Set<String> tasks();

  void delete(String task);
}
