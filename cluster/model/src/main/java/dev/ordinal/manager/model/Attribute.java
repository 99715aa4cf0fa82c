package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An attribute that a container instance has, or that a task requires.
 *
 * @param value may be null
 * @param targetType set only in requests and lists about several instances
 * @param targetId the ARN of its instance, likewise
 */
public record Attribute(
    String name, @Nullable String value, @Nullable String targetType, @Nullable String targetId) {
  /** The attribute with an instance's IP address. */
  @Internal public static final String ADDRESS = "ordinal.address";

  public Attribute {
    Objects.requireNonNull(name, "name");
  }

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9\\-_/\\\\.]{1,128}");
  private static final Pattern VALUE =
      Pattern.compile("[A-Za-z0-9\\-_.@/\\\\:]([A-Za-z0-9\\-_.@/\\\\: ]{0,126}[^ ])?");

  public static Attribute of(String name, @Nullable String value) {
    return new Attribute(name, value, null, null);
  }

  /** Whether users may set it. Other attributes come from agents and managers. */
  public boolean isCustom() {
    return !name.startsWith("ecs.") && !name.startsWith("com.amazonaws.");
  }

  /**
   * Returns the attribute without its target.
   *
   * @throws EcsException if name or value is too long or has invalid characters
   */
  public Attribute checked() {
    if (!NAME.matcher(name).matches()) {
      throw EcsException.invalid(
          "An attribute's name has 1 to 128 letters, digits, hyphens, underscores, slashes and"
              + " periods, this one is '%s'.",
          name);
    }
    if (value != null && !value.isEmpty() && !VALUE.matcher(value).matches()) {
      throw EcsException.invalid(
          "The value of attribute %s has letters that are not allowed, or more than 128: '%s'.",
          name, value);
    }
    return of(name, value);
  }
}
