package dev.ordinal.kubernetes;

import dev.ordinal.kubernetes.plan.Ledger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Whether a copy can decide correctly. Each check returns its problem, if it has one. */
record Readiness(List<Supplier<Optional<String>>> checks) {
  private static final String NOT_READY = "Ordinal's webhook is not ready: ";

  Optional<String> problem() {
    return checks.stream().flatMap(each -> each.get().stream()).findFirst().map(NOT_READY::concat);
  }

  /** Throws {@link IllegalStateException} unless the copy is ready. */
  void require() {
    problem()
        .ifPresent(why -> {
          throw new IllegalStateException(why);
        });
  }

  /** The same, and returns {@code ledger} if the copy may decide on it. */
  Ledger require(Ledger ledger) {
    require();
    if (!ledger.isReady()) {
      throw new IllegalStateException(NOT_READY + "the store has lost data");
    }
    return ledger;
  }
}
