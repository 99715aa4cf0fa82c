package dev.ordinal.cli.verb;

import dev.ordinal.cli.print.Shown;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.GrantPrefix;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Access rules for display.
 *
 * @param identity the caller, or the identity that was asked about
 * @param enforced whether access control is on
 * @param tokenKeys the names of the token keys without an issuer
 */
record AccessView(
    String identity,
    boolean enforced,
    List<Grant> grants,
    List<Member> members,
    List<String> tokenKeys,
    List<IssuerKey> issuerKeys) {

  /**
   * A grant.
   *
   * @param keys what it covers, for people
   */
  record Grant(String role, String right, Shown.Bytes prefix, String keys) {
    static Grant of(AccessRule.Grant grant) {
      Key prefix = grant.prefix();
      byte[] written = prefix == null ? new byte[0] : prefix.toBytes();
      String text = text(written);
      return new Grant(
          grant.role(),
          grant.right().name().toLowerCase(Locale.ROOT),
          Shown.Bytes.of(written),
          GrantPrefix.parse(written).endsWithIdentity() ? text + ", " + text + "/*" : text + "*");
    }

    /** With the name of {@code who} filled in; empty if it gives that caller nothing. */
    private Optional<Grant> givenTo(String who) {
      String text = prefix.text();
      GrantPrefix pattern =
          GrantPrefix.parse(
              text == null
                  ? Base64.getDecoder().decode(Objects.requireNonNull(prefix.base64()))
                  : text.getBytes(StandardCharsets.UTF_8));
      if (!pattern.hasIdentity()) {
        return Optional.of(this);
      }
      String key = pattern.keyFor(who).map(own -> text(own) + ", ").orElse("");
      return pattern
          .prefixFor(who)
          .map(own -> new Grant(role, right, prefix, key + text(own) + "*"));
    }

    private static String text(byte[] key) {
      Shown.Bytes shown = Shown.Bytes.of(key);
      return Objects.requireNonNullElse(shown.text(), "base64 " + shown.base64());
    }
  }

  record Member(String role, String identity) {}

  record IssuerKey(String issuer, String name, String audience) {}

  static AccessView of(String identity, List<AccessRule> rules) {
    List<Grant> grants = new ArrayList<>();
    List<Member> members = new ArrayList<>();
    List<String> tokenKeys = new ArrayList<>();
    List<IssuerKey> issuerKeys = new ArrayList<>();
    for (AccessRule rule : rules) {
      switch (rule) {
        case AccessRule.Enforced() -> {}
        case AccessRule.Grant grant -> grants.add(Grant.of(grant));
        case AccessRule.Member(String role, String member) -> members.add(new Member(role, member));
        case AccessRule.TokenKey(String name, _) -> tokenKeys.add(name);
        case AccessRule.IssuerKey(String issuer, String name, _, String audience) ->
            issuerKeys.add(new IssuerKey(issuer, name, audience));
      }
    }
    boolean enforced = rules.contains(new AccessRule.Enforced());
    return new AccessView(identity, enforced, grants, members, tokenKeys, issuerKeys);
  }

  /** The rules that give rights to {@code who}. */
  AccessView about(String who) {
    List<Member> own =
        members.stream()
            .filter(member -> member.identity().equals(who) || member.identity().equals("*"))
            .toList();
    List<String> roles = own.stream().map(Member::role).toList();
    List<Grant> rights =
        grants.stream()
            .filter(grant -> roles.contains(grant.role()))
            .flatMap(grant -> grant.givenTo(who).stream())
            .toList();
    return new AccessView(who, enforced, rights, own, List.of(), List.of());
  }

  String text() {
    Table rights = new Table("ROLE", "MAY", "ON KEYS");
    grants.forEach(grant -> rights.row(grant.role(), grant.right(), grant.keys()));
    Table roles = new Table("IDENTITY", "ROLE");
    members.forEach(member -> roles.row(member.identity(), member.role()));
    return "%s%n%s%n%s%s"
        .formatted(
            enforced
                ? "access control is on"
                : "access control is OFF: everybody may do everything, until 'ordinal access on'",
            rights.text(),
            roles.text(),
            keysText());
  }

  private String keysText() {
    Table keys = new Table("TOKEN KEY", "ISSUER", "AUDIENCE");
    issuerKeys.forEach(key -> keys.row(key.name(), key.issuer(), key.audience()));
    String names = Printable.line(String.join(", ", tokenKeys));
    return (issuerKeys.isEmpty() ? "" : "%n%s".formatted(keys.text()))
        + (tokenKeys.isEmpty() ? "" : "%ntoken keys: %s".formatted(names));
  }
}
