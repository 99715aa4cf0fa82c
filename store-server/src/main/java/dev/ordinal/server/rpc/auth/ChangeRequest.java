package dev.ordinal.server.rpc.auth;

import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.access.RuleChange;
import dev.ordinal.server.auth.AccessPolicy;
import dev.ordinal.server.auth.JwkFile;
import dev.ordinal.server.auth.SigningKey;
import dev.ordinal.server.auth.TrustedKey;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A request to change the rules, resolved into single rules: a key set becomes its keys. */
final class ChangeRequest {
  private final AccessPolicy policy;
  private final Map<Rule, String> add = new LinkedHashMap<>();
  private final Set<Rule> remove = new LinkedHashSet<>();
  private final List<String> skippedKeys = new ArrayList<>();

  /** Throws {@link RequestFailure} if {@code request} is invalid. */
  ChangeRequest(ChangeAccessRequest request, AccessPolicy policy) {
    if (request.getAddCount() + request.getRemoveCount() == 0) {
      throw Errors.malformed("the request names no rule to add or to remove");
    }
    this.policy = policy;
    request.getAddList().forEach(this::add);
    request.getRemoveList().forEach(message -> remove(AccessCodec.fromMessage(message)));
  }

  RuleChange change() {
    return new RuleChange(policy.rows(), add, remove);
  }

  /** A sentence for each key of a set that does not verify tokens. */
  List<String> skippedKeys() {
    return skippedKeys;
  }

  private void add(AccessRule message) {
    Rule rule = AccessCodec.fromMessage(message);
    if (!(rule instanceof Rule.Signer named)) {
      add.put(rule, "");
      return;
    }
    String json =
        named.hasIssuer() ? message.getIssuerKey().getJwk() : message.getTokenKey().getJwk();
    String given = message.getIssuerKey().getAudience();
    String audience =
        given.isEmpty() ? TrustedKey.DEFAULT_AUDIENCE : AccessCodec.name("an audience", given);
    JwkFile file = JwkFile.read(named.name(), json);
    skippedKeys.addAll(file.skipped());
    file.keys()
        .forEach((id, jwk) -> {
          Rule.Signer signer = new Rule.Signer(AccessCodec.name("a key ID", id), named.issuer());
          add(new TrustedKey(signer, jwk, audience));
        });
  }

  /** A key that gets an issuer must stop accepting the tokens of other issuers. */
  private void add(TrustedKey key) {
    add.put(key.rule(), key.row());
    TrustedKey forAnyIssuer = policy.keys().get(new Rule.Signer(key.rule().name()));
    if (key.rule().hasIssuer() && forAnyIssuer != null && areSame(key, forAnyIssuer)) {
      remove.add(forAnyIssuer.rule());
    }
  }

  private static boolean areSame(TrustedKey one, TrustedKey other) {
    try {
      return SigningKey.parse(one.jwk()).isSameAs(SigningKey.parse(other.jwk()));
    } catch (SigningKey.Unusable acceptsNothing) {
      return false;
    }
  }

  private void remove(Rule rule) {
    if (!(rule instanceof Rule.Signer(String name, String issuer)) || !name.isEmpty()) {
      remove.add(rule);
      return;
    }
    if (issuer.isEmpty()) {
      throw Errors.malformed("name the key to remove, or the issuer whose keys to remove");
    }
    List<Rule> present = keysOf(issuer, policy.rows().keySet());
    remove.addAll(present);
    if (present.isEmpty() && keysOf(issuer, add.keySet()).isEmpty()) {
      remove.add(rule); // to be reported as not found
    }
  }

  private static List<Rule> keysOf(String issuer, Set<Rule> rules) {
    return rules.stream()
        .filter(rule -> rule instanceof Rule.Signer signer && signer.issuer().equals(issuer))
        .toList();
  }
}
