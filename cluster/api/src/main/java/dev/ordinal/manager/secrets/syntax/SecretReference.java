package dev.ordinal.manager.secrets.syntax;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a task definition names in {@code valueFrom}, {@code credentialsParameter} or the {@code
 * value} of an environment file: a plain name, or an ARN of Parameter Store, Secrets Manager or S3.
 *
 * @param names the names that the secret may be stored under, the most specific first
 * @param jsonKey the member to take from a secret that is a JSON object; null: the whole secret
 */
public record SecretReference(List<String> names, @Nullable String jsonKey) {
  /** The longest name or ARN, in UTF-8. */
  public static final int NAME_BYTES_MAX = 2_048;

  private static final Pattern ARN =
      Pattern.compile("(arn:[^:]*:([^:]*):[^:]*:[^:]*:)(.*)", Pattern.DOTALL);

  /**
   * Secrets Manager ends an ARN with a hyphen and six random characters. An upper-case letter after
   * the first tells them from a word: {@code db-reader} must not get the value of {@code db}.
   */
  private static final Pattern RANDOM_SUFFIX =
      Pattern.compile("(.+)-(?=.{1,5}[A-Z])[A-Za-z0-9]{6}");

  private static final String CURRENT_STAGE = "AWSCURRENT";

  public SecretReference {
    names = List.copyOf(names);
  }

  /**
   * Parses a reference.
   *
   * @throws IllegalArgumentException if no stored secret can match it
   */
  public static SecretReference parse(String text) {
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > NAME_BYTES_MAX) {
      throw new IllegalArgumentException(
          "the name of a secret has at most %d bytes, this one %d"
              .formatted(NAME_BYTES_MAX, bytes));
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("the name of a secret has no control characters");
    }
    if (!text.startsWith("arn:")) {
      return new SecretReference(List.of(plain(text)), null);
    }
    Matcher arn = ARN.matcher(text);
    String service = arn.matches() ? arn.group(2) : "";
    if (service.equals("s3")) {
      return new SecretReference(List.of(text, plain(arn.group(3))), null);
    }
    if (service.equals("ssm") && arn.group(3).startsWith("parameter/")) {
      String name = arn.group(3).substring("parameter".length());
      return new SecretReference(List.of(text, plain(name)), null);
    }
    if (service.equals("secretsmanager") && arn.group(3).startsWith("secret:")) {
      return ofSecretsManager(arn.group(1) + "secret:", text);
    }
    throw new IllegalArgumentException(
        "'%s' is not the ARN of a parameter, a secret or an S3 object; correct it, or use a name"
            .formatted(text));
  }

  /** After {@code start} follow {@code NAME[:JSON_KEY[:VERSION_STAGE[:VERSION_ID]]]}. */
  private static SecretReference ofSecretsManager(String start, String text) {
    List<String> parts = List.of(text.substring(start.length()).split(":", -1));
    if (parts.stream().skip(2).anyMatch(part -> !part.isEmpty() && !part.equals(CURRENT_STAGE))) {
      throw new IllegalArgumentException(
          "'%s' names a version, but only the current one is stored; remove the version"
              .formatted(text));
    }
    String name = parts.getFirst();
    List<String> names = new ArrayList<>(List.of(start + name, plain(name)));
    Matcher suffixed = RANDOM_SUFFIX.matcher(name);
    if (suffixed.matches()) {
      names.add(plain(suffixed.group(1)));
    }
    boolean hasKey = parts.size() > 1 && !parts.get(1).isEmpty();
    return new SecretReference(names, hasKey ? parts.get(1) : null);
  }

  /** The ARN of a parameter does not tell {@code /db} from {@code db}, so they are one name. */
  private static String plain(String name) {
    String plain = name.replaceFirst("^/+", "");
    if (plain.startsWith("arn:")) {
      throw new IllegalArgumentException("the name of a secret must not contain a second ARN");
    }
    if (plain.isBlank()) {
      throw new IllegalArgumentException("the name of a secret must not be empty");
    }
    return plain;
  }

  /** The name under which a secret is stored for exactly this reference. */
  public String name() {
    return names.getFirst();
  }
}
