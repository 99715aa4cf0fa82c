package dev.ordinal.manager.network;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The records of Cloud Map. They only give names to services of ECS. */
public final class CloudMap {
  private static final Pattern DNS_NAME =
      Pattern.compile("(?=.{1,127}$)\\w[\\w-]{0,62}(\\.\\w[\\w-]{0,62})*");

  /** No request can set or remove this tag. */
  private static final String CREATOR_TAG = "aws:ordinal:owner";

  private CloudMap() {}

  /**
   * A namespace, or a service in one.
   *
   * @param namespace the ID of a service's namespace; null: this is a namespace
   * @param dnsName its whole name in lower case; null: it has no DNS records
   * @param fields all that the API returns about it
   * @param deregistered the IDs of the tasks that its name no longer leads to
   */
  public record Item(
      String id,
      String name,
      @Nullable String namespace,
      @Nullable String dnsName,
      Kept fields,
      List<Tag> tags,
      List<String> deregistered) {
    public Item {
      tags = List.copyOf(tags);
      deregistered = deregistered == null ? List.of() : List.copyOf(deregistered);
    }

    /** Returns the team that has created it, if one has. */
    public Optional<String> creator() {
      return tags.stream().filter(tag -> tag.key().equals(CREATOR_TAG)).map(Tag::value).findAny();
    }

    public Item createdBy(String team) {
      return with(fields, Tags.merged(tags, List.of(new Tag(CREATOR_TAG, team))));
    }

    public Item withDeregistered(List<String> tasks) {
      return new Item(id, name, namespace, dnsName, fields, tags, tasks);
    }

    public Item with(Kept otherFields, List<Tag> otherTags) {
      return new Item(id, name, namespace, dnsName, otherFields, otherTags, deregistered);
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
