package dev.ordinal.manager.network;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Tag;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The records of Cloud Map. They only give names to services of ECS. */
public final class CloudMap {
  private static final Pattern DNS_NAME =
      Pattern.compile("(?=.{1,127}$)\\w[\\w-]{0,62}(\\.\\w[\\w-]{0,62})*");

  private CloudMap() {}

  /**
   * A namespace, or a service in one.
   *
   * @param namespace the ID of a service's namespace; null: this is a namespace
   * @param dnsName its whole name in lower case; null: it has no DNS records
   * @param fields all that the API returns about it
   */
  public record Item(
      String id,
      String name,
      @Nullable String namespace,
      @Nullable String dnsName,
      Kept fields,
      List<Tag> tags) {
    public Item {
      tags = List.copyOf(tags);
    }

    public Item with(Kept otherFields, List<Tag> otherTags) {
      return new Item(id, name, namespace, dnsName, otherFields, otherTags);
    }
  }

  /** Returns the name in lower case, or throws {@link EcsException} if DNS cannot have it. */
  public static String dnsName(String field, String name) {
    if (!DNS_NAME.matcher(name).matches()) {
      throw EcsException.invalid(
          "%s is a DNS name of up to 127 letters, digits and _.-, not '%s'.", field, name);
    }
    return name.toLowerCase(Locale.ROOT);
  }
}
