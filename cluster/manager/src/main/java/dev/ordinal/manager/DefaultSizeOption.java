package dev.ordinal.manager;

import dev.ordinal.common.Amount;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.share.Resources;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The option {@code --default-size} of a share: a picocli mixin. */
final class DefaultSizeOption {
  @Option(
      names = "--default-size",
      paramLabel = "RESOURCE=N",
      split = ",",
      description =
          "The size of a team's task that names none, such as cpu=1core,memory=2g."
              + " A new share has cpu=256,memory=512.")
  private Map<String, String> given = new TreeMap<>();

  boolean isGiven() {
    return !given.isEmpty();
  }

  Optional<String> warning() {
    return Optional.ofNullable(given.get("cpu"))
        .flatMap(text -> Amount.CPU_UNITS.warning("--default-size cpu", text));
  }

  /** Returns the size with the given amounts, or throws {@link IllegalArgumentException}. */
  DefaultSize changed(DefaultSize before) {
    if (!Set.of("cpu", "memory").containsAll(given.keySet())) {
      throw new IllegalArgumentException(
          "--default-size takes cpu and memory, not " + given.keySet());
    }
    return new DefaultSize(
        amount(Resources.Kind.CPU, before.cpu(), DefaultSize.LEAST.cpu()),
        amount(Resources.Kind.MEMORY, before.memory(), DefaultSize.LEAST.memory()));
  }

  private int amount(Resources.Kind kind, int before, int least) {
    String text = given.get(kind.word());
    long amount = text == null ? before : kind.parse(text);
    if (amount < least || amount > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "a default size is from %d to %s, not %s"
              .formatted(least, kind.withUnit(Integer.MAX_VALUE), text));
    }
    return (int) amount;
  }
}
