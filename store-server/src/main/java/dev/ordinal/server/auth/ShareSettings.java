package dev.ordinal.server.auth;

import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.server.auth.IdentityQuotas.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The shares that differ from the defaults of their {@link Kind}. */
public final class ShareSettings {
  private static final String EACH = "";
  private static final Pattern SETTING = Pattern.compile("(?:(.+):)?([^:=]+)=\\s*([0-9]{1,15})");

  public static final ShareSettings NONE = new ShareSettings(Map.of());

  /**
   * For a replica with 2 GiB or more. An API server of Kubernetes has a connection and a watch
   * stream for each kind, and several servers share one identity.
   */
  public static final ShareSettings LARGE = parse(List.of("connections=4096", "calls=16384"));

  private final Map<Target, Long> amounts;

  private record Target(String identity, Kind kind) {}

  private ShareSettings(Map<Target, Long> amounts) {
    this.amounts = Map.copyOf(amounts);
  }

  /**
   * Reads settings of the form {@code [IDENTITY:]KIND=N}, or throws {@link
   * IllegalArgumentException}.
   */
  public static ShareSettings parse(List<String> settings) {
    Map<Target, Long> amounts = new HashMap<>();
    for (String setting : settings) {
      Matcher parts = SETTING.matcher(setting.strip());
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "share '%s' must be KIND=N or IDENTITY:KIND=N, with N in digits only"
                .formatted(setting));
      }
      String identity = Objects.requireNonNullElse(parts.group(1), EACH);
      Target target = new Target(identity, kind(parts.group(2).strip()));
      if (amounts.put(target, Long.valueOf(parts.group(3))) != null) {
        throw new IllegalArgumentException("share '%s' is set twice: keep one".formatted(setting));
      }
    }
    return new ShareSettings(amounts);
  }

  private static Kind kind(String label) {
    for (Kind kind : Kind.values()) {
      if (kind.label().equals(label)) {
        return kind;
      }
    }
    throw new IllegalArgumentException(
        "share '%s' is unknown; known are %s"
            .formatted(label, Stream.of(Kind.values()).map(Kind::label).toList()));
  }

  /** These settings, and {@code defaults} where these are silent. */
  public ShareSettings over(ShareSettings defaults) {
    Map<Target, Long> both = new HashMap<>(defaults.amounts);
    both.putAll(amounts);
    return new ShareSettings(both);
  }

  /** By owner ID, the identities that have a share of their own. */
  Map<Long, String> identities() {
    return amounts.keySet().stream()
        .map(Target::identity)
        .filter(identity -> !identity.equals(EACH))
        .distinct()
        .collect(Collectors.toMap(Ownership::idOf, identity -> identity));
  }

  /** How much of {@code kind} the identity may hold in a store with these bounds. */
  long most(String identity, Kind kind, LeaseBounds store) {
    Long own = amounts.get(new Target(identity, kind));
    return own != null ? own : amounts.getOrDefault(new Target(EACH, kind), kind.most(store));
  }
}
