package dev.ordinal.manager.aws;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.network.CloudMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** The two kinds of things in Cloud Map. */
enum CloudMapKind {
  NAMESPACE("Namespace", "ns-"),
  SERVICE("Service", "srv-");

  private final String word;
  private final String prefix;

  CloudMapKind(String word, String prefix) {
    this.word = word;
    this.prefix = prefix;
  }

  /** Its name in fields and errors. */
  String word() {
    return word;
  }

  /** How its IDs begin. */
  String prefix() {
    return prefix;
  }

  String id(UUID random) {
    return prefix + HexFormat.of().toHexDigits(random.getLeastSignificantBits());
  }

  String arn(Realm realm, String id) {
    return "arn:aws:servicediscovery:%s:%s:%s/%s"
        .formatted(realm.region(), realm.account(), word.toLowerCase(Locale.ROOT), id);
  }

  Stream<CloudMap.Item> all(Catalog seen) {
    return this == NAMESPACE ? CloudMapRows.namespaces(seen) : CloudMapRows.services(seen);
  }

  /** Returns the one with this ID or ARN. */
  CloudMap.Item require(Catalog seen, String text) {
    return CloudMapRows.find(seen, text)
        .filter(item -> item.id().startsWith(prefix))
        .orElseThrow(
            () -> new AwsException(word + "NotFound", "%s '%s' does not exist.", word, text));
  }
}
