package dev.ordinal.architecture.planted;

import java.util.List;
import java.util.Optional;

/** Calls {@code parallelStream} on a subtype of the interface that declares it. */
public final class SearchesInParallel {
  public Optional<String> any(List<String> names) {
    return names.parallelStream().findAny();
  }
}
