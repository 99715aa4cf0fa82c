package dev.ordinal.manager.catalog;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How other managers reach a running manager, and recognize its requests.
 *
 * @param publicKey Ed25519, as X.509 in Base64; the private key never leaves the process
 * @param release null if the manager is too old to say
 */
@Internal
public record ManagerRow(String id, String url, String publicKey, @Nullable String release) {
  public ManagerRow {
    Objects.requireNonNull(url, "url");
  }

  /** A manager of {@link ClusterLevel#V0_9} asks only those with this flag what their tasks use. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public boolean sharesUse() {
    return true;
  }

  public ManagerVersion version() {
    return ManagerVersion.at(url, Objects.requireNonNullElse(release, ManagerVersion.UNKNOWN));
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
