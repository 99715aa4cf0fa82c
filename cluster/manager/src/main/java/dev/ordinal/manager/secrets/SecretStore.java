package dev.ordinal.manager.secrets;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Attribution;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes, lists and deletes the encrypted secrets of a store. */
public record SecretStore(OrdinalClient client) {
  /** The largest secret or environment file, in UTF-8. Secrets Manager has the same limit. */
  public static final int VALUE_BYTES_MAX = 64 * 1_024;

  /** Outside {@code ecs/}, so that rights to clusters and mirrors of them do not include it. */
  private static final String PREFIX = "ecs-secrets/";

  private static final KeyRange ALL = KeyRange.prefix(PREFIX);

  /**
   * What can be known of a secret without its key.
   *
   * @param keyId of the key that encrypted it; empty if the row is no ciphertext
   */
  public record Stored(String name, Optional<String> keyId, OrderId modifiedAt) {}

  static Key key(String name) {
    return Key.of(PREFIX + name);
  }

  static byte[] ciphertext(Row row) {
    return row.content() instanceof Value value ? value.toBytes() : new byte[0];
  }

  /**
   * Stores {@code value}, in place of an earlier one. Running tasks keep the value that they have.
   *
   * @throws UnusableSecretException if the value cannot be a variable, or the store's secrets use
   *     another key; managers would then lack the key of this one
   */
  public OrderId put(String name, String value, Keyring keys) throws UnusableSecretException {
    int bytes = value.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > VALUE_BYTES_MAX) {
      throw new UnusableSecretException(
          "a secret has at most %d bytes, this one %d", VALUE_BYTES_MAX, bytes);
    }
    if (value.indexOf(0) >= 0) {
      throw new UnusableSecretException(
          "a variable cannot hold a zero byte; encode the secret, for example in Base64");
    }
    Optional<String> used = list().flatMap(each -> each.keyId().stream()).findFirst();
    if (used.isPresent() && !keys.has(used.get())) {
      throw new UnusableSecretException(
          "the store's secrets use key %s, which is not in this key file; use the managers' file."
              + " If that key is lost, delete its secrets first",
          used.get());
    }
    Value encrypted = Value.of(keys.encrypt(name, value));
    return Attribution.commit(client, Transaction.blind().put(key(name), encrypted))
        .orThrow()
        .order();
  }

  /** All secrets, ascending by name. */
  public Stream<Stored> list() {
    return client.snapshot().scan(ALL).map(SecretStore::stored);
  }

  /** The names of the secrets that do not use the primary key. */
  public List<String> outdated(Keyring keys) {
    return list()
        .filter(each -> !each.keyId().equals(Optional.of(keys.primaryId())))
        .map(Stored::name)
        .toList();
  }

  private static Stored stored(Row row) {
    return new Stored(
        row.key().text().substring(PREFIX.length()),
        Keyring.idOf(ciphertext(row)),
        row.modifiedAt());
  }

  /** Returns whether the secret existed. */
  public boolean delete(String name) {
    return Attribution.transact(
            client,
            view -> {
              boolean exists = view.get(key(name)).isPresent();
              if (exists) {
                view.delete(key(name));
              }
              return exists;
            })
        .orThrow();
  }

  /** Encrypts a secret anew with the primary key. A concurrent put or deletion wins. */
  public void rekey(String name, Keyring keys) throws UnusableSecretException {
    Snapshot snapshot = client.snapshot();
    Optional<Row> row = snapshot.get(key(name));
    if (row.isPresent()) {
      Value anew = Value.of(keys.encrypt(name, keys.decrypt(name, ciphertext(row.get()))));
      Outcome outcome =
          Attribution.commit(client, Transaction.reading(snapshot).put(key(name), anew));
      if (!(outcome instanceof Outcome.Refused)) {
        var _ = outcome.orThrow();
      }
    }
  }
}
