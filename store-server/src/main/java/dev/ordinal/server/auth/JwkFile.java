package dev.ordinal.server.auth;

import com.nimbusds.jose.util.JSONObjectUtils;
import dev.ordinal.server.access.Names;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The signing keys that an administrator adds from one JWK or from a set of them (JWKS).
 *
 * @param keys by key ID, the JSON of each
 * @param skipped a sentence for each other key of the set
 */
public record JwkFile(Map<String, String> keys, List<String> skipped) {
  /** The most keys that an error or a reply names. */
  private static final int NAMED_MAX = 8;

  /**
   * Throws the error for the caller if {@code json} has no such key.
   *
   * @param name the key ID to take; empty: all signing keys, each under its own {@code kid}
   */
  public static JwkFile read(String name, String json) {
    try {
      Map<String, Object> file = JSONObjectUtils.parse(json);
      if (file == null) {
        throw notJson();
      }
      boolean isSet = file.containsKey("keys");
      if (!isSet && !name.isEmpty()) {
        return one(name, json);
      }
      List<Map<String, Object>> members = isSet ? members(file) : List.of(file);
      return name.isEmpty() ? all(members) : one(name, text(choose(name, members)));
    } catch (ParseException e) {
      throw notJson();
    }
  }

  private static RequestFailure notJson() {
    return Errors.malformed("a token key must be a JWK or a JWKS: a JSON object as in RFC 7517");
  }

  private static List<Map<String, Object>> members(Map<String, Object> set) throws ParseException {
    Map<String, Object>[] keys = JSONObjectUtils.getJSONObjectArray(set, "keys");
    List<Map<String, Object>> members = new ArrayList<>();
    for (int i = 0; keys != null && i < keys.length; i++) {
      if (keys[i] != null) {
        members.add(keys[i]);
      }
    }
    if (members.stream().anyMatch(key -> key.containsKey("d") || key.containsKey("k"))) {
      throw Errors.malformed("the key set holds a private or secret key: give public keys only");
    }
    return members;
  }

  private static JwkFile one(String name, String jwk) {
    try {
      var _ = SigningKey.parse(jwk);
    } catch (SigningKey.Unusable e) {
      throw Errors.malformed(
          "the key %s cannot be used: %s".formatted(Names.quoted(name), e.getMessage()));
    }
    return new JwkFile(Map.of(name, jwk), List.of());
  }

  /** The key with this ID, or the only key if that has no ID. */
  private static Map<String, Object> choose(String name, List<Map<String, Object>> members) {
    if (members.size() == 1 && id(members.getFirst()).isEmpty()) {
      return members.getFirst();
    }
    List<Map<String, Object>> named = members.stream().filter(key -> id(key).equals(name)).toList();
    if (named.isEmpty()) {
      String ids =
          members.stream()
              .limit(NAMED_MAX)
              .map(key -> Names.quoted(id(key)))
              .collect(Collectors.joining(", "));
      throw Errors.malformed(
          "the key set has no key with the 'kid' %s; it has [%s]"
              .formatted(Names.quoted(name), ids));
    }
    List<Map<String, Object>> usable = named.stream().filter(key -> flaw(key).isEmpty()).toList();
    if (usable.size() > 1) {
      throw ambiguous(name);
    }
    return usable.isEmpty() ? named.getFirst() : usable.getFirst();
  }

  private static JwkFile all(List<Map<String, Object>> members) {
    Map<String, String> keys = new LinkedHashMap<>();
    List<String> skipped = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      Map<String, Object> key = members.get(i);
      String id = id(key);
      String flaw = flaw(key);
      if (!flaw.isEmpty() || id.isEmpty()) {
        String which = id.isEmpty() ? "number " + (i + 1) : Names.quoted(id);
        skipped.add("key %s: %s".formatted(which, flaw.isEmpty() ? "it has no 'kid'" : flaw));
      } else if (keys.put(id, text(key)) != null) {
        throw ambiguous(id);
      }
    }
    if (keys.isEmpty()) {
      throw Errors.malformed(
          "the key set has no key that verifies tokens"
              + skipped.stream()
                  .limit(NAMED_MAX)
                  .map(why -> "; " + why)
                  .collect(Collectors.joining()));
    }
    return new JwkFile(keys, skipped);
  }

  private static RequestFailure ambiguous(String id) {
    return Errors.malformed(
        "the key set has several signing keys with the 'kid' %s; remove all but one"
            .formatted(Names.quoted(id)));
  }

  /** Why {@code key} cannot verify tokens; empty: it can. */
  private static String flaw(Map<String, Object> key) {
    try {
      var _ = SigningKey.parse(text(key));
      return "";
    } catch (SigningKey.Unusable e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static String id(Map<String, Object> key) {
    return key.get("kid") instanceof String id ? id : "";
  }

  /** Sorted, so that a key which an issuer publishes again is recognised as unchanged. */
  private static String text(Map<String, Object> key) {
    return JSONObjectUtils.toJSONString(new TreeMap<>(key));
  }
}
