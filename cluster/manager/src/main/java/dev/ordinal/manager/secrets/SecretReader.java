package dev.ordinal.manager.secrets;

import com.google.common.base.Suppliers;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.manager.secrets.syntax.EnvironmentFile;
import dev.ordinal.manager.secrets.syntax.SecretReference;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Decrypts secrets for the tasks of one payload. It reads the store and the key file at its first
 * use, so a task gets every secret that was put before it started, and a new key needs no restart.
 * One thread uses it.
 */
public final class SecretReader {
  private final Supplier<Snapshot> snapshot;
  private final Optional<Path> keyFile;
  private final Map<List<String>, String> values = new HashMap<>();
  private @Nullable Keyring keys;

  /**
   * Creates a reader. Its methods throw {@link OrdinalException} if the store does not answer.
   *
   * @param keyFile empty: the manager has none
   */
  public SecretReader(OrdinalClient client, Optional<Path> keyFile) {
    this.snapshot = Suppliers.memoize(client::snapshot);
    this.keyFile = keyFile;
  }

  /** The secret that {@code reference} names, or the member of it that the reference selects. */
  public String value(String reference) throws UnusableSecretException {
    SecretReference parsed;
    try {
      parsed = SecretReference.parse(reference);
    } catch (IllegalArgumentException malformed) {
      throw new UnusableSecretException("%s", malformed.getMessage());
    }
    String value = values.get(parsed.names());
    if (value == null) {
      value = read(parsed.names());
      values.put(parsed.names(), value);
    }
    return parsed.jsonKey() == null ? value : member(parsed.name(), value, parsed.jsonKey());
  }

  /** The member {@code key} of a secret that is a JSON object. */
  public String member(String reference, String key) throws UnusableSecretException {
    return member(reference, value(reference), key);
  }

  private static String member(String name, String json, String key)
      throws UnusableSecretException {
    JsonNode member;
    try {
      member = JsonMapper.shared().readTree(json).get(key);
    } catch (JacksonException _) {
      // The parser's message would quote the secret.
      throw new UnusableSecretException("secret '%s' is not JSON, so it has no '%s'", name, key);
    }
    if (member == null || member.isNull()) {
      throw new UnusableSecretException("secret '%s' has no JSON key '%s'", name, key);
    }
    return member.isString() ? member.asString() : member.toString();
  }

  /** The variables of the environment file that {@code reference} names. */
  public SortedMap<String, String> variables(String reference) throws UnusableSecretException {
    try {
      return EnvironmentFile.parse(value(reference));
    } catch (IllegalArgumentException malformed) {
      throw new UnusableSecretException(
          "environment file '%s': %s", reference, malformed.getMessage());
    }
  }

  private String read(List<String> names) throws UnusableSecretException {
    Map<Key, Row> rows = rows(names);
    for (String name : names) {
      Row row = rows.get(SecretStore.key(name));
      if (row != null) {
        return keys(name).decrypt(name, SecretStore.ciphertext(row));
      }
    }
    String others = String.join("' and '", names.subList(1, names.size()));
    throw new UnusableSecretException(
        "secret '%s' is missing%s; store it with 'ordinal cluster secret put %s'",
        names.getFirst(), others.isEmpty() ? "" : ", also under '" + others + "'", toPut(names));
  }

  /** The name to suggest: the one in the ARN, or a placeholder if a shell would interpret it. */
  private static String toPut(List<String> names) {
    String name = names.get(names.size() > 1 ? 1 : 0);
    return name.matches("\\w[\\w/.+=@-]*") ? name : "NAME";
  }

  private Map<Key, Row> rows(List<String> names) throws UnusableSecretException {
    try {
      return snapshot.get().getAll(names.stream().map(SecretStore::key).toList());
    } catch (OrdinalException failure) {
      if (failure.kind() != OrdinalException.Kind.REFUSED) {
        throw failure;
      }
      throw new UnusableSecretException(
          "the manager may not read secret '%s': %s", names.getFirst(), failure.getMessage());
    }
  }

  private Keyring keys(String name) throws UnusableSecretException {
    if (keys == null) {
      if (keyFile.isEmpty()) {
        throw new UnusableSecretException(
            "the manager has no key for secret '%s'; start it with --secret-key", name);
      }
      try {
        keys = Keyring.read(keyFile.get());
      } catch (IOException failure) {
        throw new UnusableSecretException(
            "the manager cannot read the key for secret '%s': %s", name, Complaint.words(failure));
      }
    }
    return keys;
  }
}
