package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * The stored form of a {@link ManagerAddress}, with the fields that its released record lacks.
 *
 * @param knowsPlans whether it leaves jobs to their custom schedulers, and confines teams; 0.5.0
 *     does not
 * @param sharesUse whether it tells other managers what the tasks of its agents use
 */
@Internal
public record ManagerRow(
    String id,
    String url,
    String publicKey,
    boolean knowsSharing,
    boolean knowsWaiting,
    boolean knowsPlans,
    boolean sharesUse) {
  static ManagerRow of(ManagerAddress own) {
    return new ManagerRow(
        own.id(), own.url(), own.publicKey(), own.knowsSharing(), own.knowsWaiting(), true, true);
  }

  public static boolean allKnowPlans(Catalog seen) {
    return all(seen).allMatch(ManagerRow::knowsPlans);
  }

  public static Stream<ManagerRow> all(Catalog seen) {
    return seen.view()
        .scan(Keys.MANAGERS.under())
        .flatMap(row -> seen.documents().tryReadPart(row, ManagerRow.class).stream());
  }

  /** Returns where the running managers listen. */
  public static List<URI> urls(Catalog seen) {
    return seen.documents()
        .readable(seen.view().scan(Keys.MANAGERS.under()), ManagerAddress.class)
        .map(each -> URI.create(each.value().url()))
        .toList();
  }
}
