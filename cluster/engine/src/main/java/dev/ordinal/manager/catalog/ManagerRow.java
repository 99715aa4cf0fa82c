package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a {@link ManagerAddress}, with the fields that its released record lacks.
 * Older programs read the flags, so they are still written.
 *
 * @param knowsPlans whether it leaves jobs to their custom schedulers, and confines teams; 0.5.0
 *     does not
 * @param sharesUse whether it tells other managers what the tasks of its agents use
 * @param release null up to 0.6.0, where the flags tell it
 */
@Internal
public record ManagerRow(
    String id,
    String url,
    String publicKey,
    boolean knowsSharing,
    boolean knowsWaiting,
    boolean knowsPlans,
    boolean sharesUse,
    @Nullable String release) {
  public ManagerRow {
    Objects.requireNonNull(url, "url");
  }

  static ManagerRow of(ManagerAddress own) {
    return new ManagerRow(
        own.id(),
        own.url(),
        own.publicKey(),
        own.knowsSharing(),
        own.knowsWaiting(),
        true,
        true,
        ClusterLevel.OWN_RELEASE);
  }

  ManagerAddress address() {
    return new ManagerAddress(id, url, publicKey, knowsSharing, knowsWaiting);
  }

  public ManagerVersion version() {
    return ManagerVersion.at(url, Objects.requireNonNullElseGet(release, this::releaseByFlags));
  }

  private String releaseByFlags() {
    if (knowsPlans) {
      return "0.6.0";
    } else if (knowsWaiting) {
      return "0.5.0";
    }
    return knowsSharing ? "0.4.0" : "0.3.0";
  }

  public static Stream<ManagerRow> all(Catalog seen) {
    return seen.view()
        .scan(Keys.MANAGERS.under())
        .flatMap(row -> seen.documents().tryRead(row, ManagerRow.class).stream());
  }

  /** Returns where the running managers listen. */
  public static List<URI> urls(Catalog seen) {
    return all(seen).map(each -> URI.create(each.url)).toList();
  }
}
