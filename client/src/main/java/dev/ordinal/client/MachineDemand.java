package dev.ordinal.client;

import java.util.List;

/**
 * A demand that depends on the chosen machine, such as that for GPUs or a port. Its candidates are
 * {@linkplain PlacementRequest templates}.
 *
 * <pre>{@code
 * MachineDemand twoGpus =
 *     MachineDemand.devices("gpu/{name}/", Amounts.of("shares", 1000)).distinct(2);
 * MachineDemand port = MachineDemand.names("port/{name}/8080", "port/{name}/8081");
 * }</pre>
 *
 * @param templates the candidates, in order of preference
 * @param amounts what each chosen pool must give
 * @param count how many different candidates it takes
 * @param isExclusive whether the candidates are {@linkplain Demand#exclusive(List) names}
 */
public record MachineDemand(
    List<String> templates, Amounts amounts, int count, boolean isExclusive) {
  /** Throws {@link IllegalArgumentException} if no machine could meet the demand. */
  public MachineDemand {
    templates = List.copyOf(templates);
    if (templates.isEmpty() || templates.contains("")) {
      throw new IllegalArgumentException(
          "a demand on the machine needs templates such as port/{name}/80, but has " + templates);
    }
    int countMax =
        isExclusive ? Math.min(templates.size(), Demand.PER_ROW_MAX) : Demand.PER_ROW_MAX;
    if (count < 1 || count > countMax) {
      throw new IllegalArgumentException(
          "the count for %s must be from 1 to %d, but was %d"
              .formatted(templates, countMax, count));
    }
    if (isExclusive && !amounts.equals(Amounts.NONE)) {
      throw new IllegalArgumentException(
          "the names %s have no capacity, so leave out '%s'".formatted(templates, amounts));
    }
  }

  /**
   * Asks for {@code amounts} from a device of the machine. A template that ends with {@code /}
   * stands for all pools under that prefix, and any other for one pool.
   */
  public static MachineDemand devices(String template, Amounts amounts) {
    return new MachineDemand(List.of(template), amounts, 1, false);
  }

  /** Asks for the first of these names that no row holds. */
  public static MachineDemand names(String... templates) {
    return new MachineDemand(List.of(templates), Amounts.NONE, 1, true);
  }

  /** A copy that takes {@code count} different devices or names. */
  public MachineDemand distinct(int count) {
    return new MachineDemand(templates, amounts, count, isExclusive);
  }
}
