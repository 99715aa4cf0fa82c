package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.network.CloudMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the namespaces and services of Cloud Map, which all clusters share. */
@Internal
public final class CloudMapRows {
  /** By ID. */
  public static final Shelf<CloudMap.Item> SHELF = new Shelf<>("cloud-map", CloudMap.Item.class);

  private static final Pattern ID = Pattern.compile("(?:arn:[^/]*/)?((?:ns|srv)-[0-9a-f]{16})");

  private CloudMapRows() {}

  /** Finds a namespace or a service by its ID or ARN, which can be any text. */
  public static Optional<CloudMap.Item> find(Catalog seen, @Nullable String text) {
    Matcher id = ID.matcher(String.valueOf(text));
    return id.matches() ? seen.on(SHELF, id.group(1)) : Optional.empty();
  }

  public static Stream<CloudMap.Item> namespaces(Catalog seen) {
    return seen.all(SHELF).stream().filter(each -> each.namespace() == null);
  }

  public static Stream<CloudMap.Item> services(Catalog seen) {
    return seen.all(SHELF).stream().filter(each -> each.namespace() != null);
  }

  /** Returns the services of Cloud Map that a revision names as its registries. */
  public static Stream<CloudMap.Item> registries(Catalog seen, ServiceRevision revision) {
    return revision.template().serviceRegistries().stream()
        .flatMap(registry -> find(seen, registry.registryArn()).stream())
        .filter(each -> each.namespace() != null);
  }

  /** Returns their names in DNS. */
  public static List<String> dnsNames(Stream<CloudMap.Item> registries) {
    return registries.flatMap(each -> Stream.ofNullable(each.dnsName())).toList();
  }

  public static Optional<CloudMap.Item> namespace(Catalog seen, String name) {
    return namespaces(seen).filter(each -> each.name().equalsIgnoreCase(name)).findAny();
  }

  /** Returns the namespace of a service, or the namespace itself. */
  public static CloudMap.Item namespaceOf(Catalog seen, CloudMap.Item item) {
    return find(seen, item.namespace()).orElse(item);
  }
}
