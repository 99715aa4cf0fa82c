package dev.ordinal.manager.api;

import com.google.common.hash.Hashing;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.json.WireJson;
import dev.ordinal.manager.model.ClientToken;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request without its body.
 *
 * @param token identifies the request; a retry has the same one
 * @param manager how the client reached this manager, as {@code http://host:port}
 * @param atLeast the answer must include everything up to this order ID, and the store is not asked
 *     for newer changes; 0: it must include everything acknowledged before the request
 * @param rights of the caller
 */
public record ApiRequest(String token, String manager, long atLeast, Rights rights) {
  /** The form of the AWS protocol 1.1. */
  static final WireJson JSON =
      new WireJson(
          Times.SECONDS, why -> new EcsException(EcsException.Kind.SERIALIZATION, "%s", why));

  private static final int TOKEN_LENGTH_MAX = 256;

  /** A request of a program that uses the store itself, so that the store checks its rights. */
  public ApiRequest(String token, String manager, long atLeast) {
    this(token, manager, atLeast, Rights.ALL);
  }

  /** The ID of the {@code index}th thing that the request creates; a retry gets the same one. */
  public String newId(int index) {
    return TaskTemplate.id(token, index);
  }

  /**
   * Returns {@code value}, the field {@code name} of a body; {@link EcsException} if it is missing.
   */
  public static <T> T given(@Nullable T value, String name) {
    if (value == null || (value instanceof String text && text.isBlank())) {
      throw EcsException.invalid("%s should not be null or empty.", name);
    }
    return value;
  }

  /** The same for a list of at most {@code most} entries. */
  public static <T extends Collection<?>> T given(@Nullable T values, String name, int most) {
    if (values == null || values.isEmpty()) {
      throw EcsException.invalid("%s should not be null or empty.", name);
    } else if (values.size() > most) {
      throw EcsException.invalid(
          "%s has at most %d entries, these are %d.", name, most, values.size());
    }
    return values;
  }

  /** Returns {@code name} if a new {@code thing} may have it. */
  public static String name(String thing, String name) {
    if (!name.matches("[A-Za-z0-9_-]{1,255}")) {
      throw EcsException.invalid(
          "A %s's name has 1 to 255 letters, digits, hyphens and underscores, not '%s'.",
          thing, name);
    }
    return name;
  }

  /**
   * The token of a request; null if it has none.
   *
   * @param request the whole request, as it was parsed
   */
  static @Nullable ClientToken clientToken(@Nullable String token, Object request) {
    if (token == null || token.isEmpty()) {
      return null;
    } else if (token.length() > TOKEN_LENGTH_MAX) {
      throw EcsException.invalid("clientToken has at most %d characters.", TOKEN_LENGTH_MAX);
    }
    return new ClientToken(
        token, Hashing.sha256().hashString(JSON.write(request), StandardCharsets.UTF_8).toString());
  }

  /**
   * The tags for a description.
   *
   * @param include the field of the request
   * @return null unless it asks for them
   */
  static @Nullable List<Tag> includedTags(
      @Nullable List<String> include, Catalog catalog, ResourceName resource) {
    return orEmpty(include).contains("TAGS") ? catalog.tags(resource) : null;
  }

  /** Returns the field {@code include} of a request, if it has only {@code known} values. */
  static List<String> include(@Nullable List<String> asked, String... known) {
    for (String each : orEmpty(asked)) {
      if (!List.of(known).contains(each)) {
        throw EcsException.invalid("include takes %s, not %s.", List.of(known), each);
      }
    }
    return orEmpty(asked);
  }

  /** An optional list; empty if it is missing. */
  public static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  /**
   * The constant named {@code text}, or {@code usual} if there is no text.
   *
   * @throws EcsException if there is no such constant
   */
  public static <E extends Enum<E>> E constant(Class<E> type, @Nullable String text, E usual) {
    if (text == null || text.isEmpty()) {
      return usual;
    }
    return Arrays.stream(type.getEnumConstants())
        .filter(each -> each.name().equals(text))
        .findFirst()
        .orElseThrow(() ->
            EcsException.invalid(
                "%s is not one of %s.", text, Arrays.toString(type.getEnumConstants())));
  }
}
