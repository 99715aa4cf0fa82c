package dev.ordinal.blox.api;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.json.WireJson;
import dev.ordinal.manager.model.Realm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A request.
 *
 * @param path as received, without the query
 * @param parameters of the query, decoded
 */
public record Call(String method, String path, Map<String, List<String>> parameters, String body) {
  /** The form of Blox, with times as text. */
  static final WireJson JSON = new WireJson(Times.TEXT, why -> ApiException.invalid("%s", why));

  private static final Pattern CLUSTER = Pattern.compile("[a-zA-Z][a-zA-Z0-9_-]{0,254}");

  /** The value of a parameter; empty if it is missing. */
  Optional<String> parameter(String name) {
    return parameters.getOrDefault(name, List.of()).stream().findFirst();
  }

  /** Throws {@link ApiException} for unknown or repeated parameters. */
  void checkFilters(List<String> known) {
    parameters.forEach((name, values) -> {
      if (!known.contains(name)) {
        throw ApiException.invalid(
            "At least one of the filters provided is not supported: %s is none of %s", name, known);
      } else if (values.size() > 1) {
        throw ApiException.invalid(
            "At least one of the filters provided is specified multiple times: %s", name);
      }
    });
  }

  /** The cluster to filter by; empty: all clusters. */
  Optional<String> cluster() {
    return parameter("cluster").map(Call::clusterName);
  }

  /** Returns the name in {@code text}, which is an ARN or the name itself. */
  static String clusterName(String text) {
    String name = Realm.name(Realm.Kind.CLUSTER, text);
    if (!CLUSTER.matcher(name).matches()) {
      throw ApiException.invalid("Invalid cluster ARN or name: '%s'", text);
    }
    return name;
  }
}
