package dev.ordinal.server.rpc.auth;

import com.google.protobuf.ByteString;
import dev.ordinal.common.GrantPrefix;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.Enforced;
import dev.ordinal.proto.admin.v1.Grant;
import dev.ordinal.proto.admin.v1.IssuerKey;
import dev.ordinal.proto.admin.v1.Membership;
import dev.ordinal.proto.admin.v1.TokenKey;
import dev.ordinal.server.access.Names;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.auth.TrustedKey;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.read.ReadQuery;

/** Converts access rules to protobuf and back. */
final class AccessCodec {
  private AccessCodec() {}

  static AccessRule toMessage(Rule rule, String value) {
    AccessRule.Builder message = AccessRule.newBuilder();
    switch (rule) {
      case Rule.Enforced() -> message.setEnforced(Enforced.getDefaultInstance());
      case Rule.Grant(String role, Right right, Key prefix) ->
          message.setGrant(
              Grant.newBuilder()
                  .setRole(role)
                  .setRight(dev.ordinal.proto.admin.v1.Right.valueOf(right.name()))
                  .setPrefix(ByteString.copyFrom(prefix.bytes())));
      case Rule.Member(String role, String identity) ->
          message.setMembership(Membership.newBuilder().setRole(role).setIdentity(identity));
      case Rule.Signer signer when signer.hasIssuer() -> {
        TrustedKey key = TrustedKey.ofRow(signer, value);
        message.setIssuerKey(
            IssuerKey.newBuilder()
                .setIssuer(signer.issuer())
                .setName(signer.name())
                .setJwk(key.jwk())
                .setAudience(key.audience()));
      }
      case Rule.Signer(String name, _) ->
          message.setTokenKey(TokenKey.newBuilder().setName(name).setJwk(value));
    }
    return message.build();
  }

  /** Throws {@link RequestFailure} if the rule is invalid. A key's name may be empty. */
  static Rule fromMessage(AccessRule message) {
    return switch (message.getKindCase()) {
      case ENFORCED -> new Rule.Enforced();
      case GRANT ->
          new Rule.Grant(
              role(message.getGrant().getRole()),
              right(message.getGrant().getRight()),
              prefix(message.getGrant().getPrefix()));
      case MEMBERSHIP ->
          new Rule.Member(
              role(message.getMembership().getRole()),
              name("an identity", message.getMembership().getIdentity()));
      case TOKEN_KEY -> new Rule.Signer(keyName(message.getTokenKey().getName()));
      case ISSUER_KEY ->
          new Rule.Signer(
              keyName(message.getIssuerKey().getName()),
              issuer(message.getIssuerKey().getIssuer()));
      case KIND_NOT_SET ->
          throw Errors.malformed("the rule has no kind, or one that this version does not know");
    };
  }

  /** Throws the error for the caller unless {@code text} is valid. */
  static String name(String what, String text) {
    if (!Names.isValid(text)) {
      throw Errors.malformed("%s is %s, was %s".formatted(what, Names.FORM, Names.quoted(text)));
    }
    return text;
  }

  private static Key prefix(ByteString written) {
    Key prefix = ReadQuery.key(written);
    int allowed = Limits.STANDARD.keyBytesMax();
    if (prefix.length() > allowed) {
      throw Errors.limit("key bytes", prefix.length(), allowed);
    } else if (!GrantPrefix.parse(prefix.bytes()).isValid()) {
      throw Errors.malformed(
          "a prefix can have {identity} once, after a '/' and before a '/' or the end, as in"
              + " 'run/{identity}/', was '%s'; write {{identity} for the text itself"
                  .formatted(prefix));
    }
    return prefix;
  }

  private static String keyName(String name) {
    return name.isEmpty() ? name : name("a key ID", name);
  }

  private static String issuer(String issuer) {
    if (issuer.contains(Rule.Signer.ISSUER_END)) {
      throw Errors.malformed(
          "an issuer has no '#', which separates it from the subject in an identity, was "
              + Names.quoted(issuer));
    }
    return name("an issuer", issuer);
  }

  private static Right right(dev.ordinal.proto.admin.v1.Right right) {
    return switch (right) {
      case READ, WRITE, SUBSCRIBE, ADMIN, ALLOCATE -> Right.valueOf(right.name());
      case RIGHT_UNSPECIFIED, UNRECOGNIZED ->
          throw Errors.malformed(
              "a grant needs a right: read, allocate, write, subscribe or admin");
    };
  }

  private static String role(String name) {
    if (!Names.isRole(name)) {
      throw Errors.malformed(
          "a role has 1 to 64 letters, digits, '-', '_' or '.', was '%s'".formatted(Key.of(name)));
    }
    return name;
  }
}
