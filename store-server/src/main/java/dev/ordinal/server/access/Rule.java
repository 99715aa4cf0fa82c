package dev.ordinal.server.access;

import dev.ordinal.common.GrantPrefix;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Reserved;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One access rule. Each is stored as a row whose key encodes the whole rule, so changes to
 * different rules never conflict. A role name has no slash.
 */
public sealed interface Rule {
  /** Turns access control on. Without this rule, everybody may do everything. */
  record Enforced() implements Rule {}

  /**
   * Whoever has {@code role} has {@code right} on the keys that begin with {@code prefix}.
   *
   * @param prefix written as {@link GrantPrefix} reads it
   */
  record Grant(String role, Right right, Key prefix) implements Rule {
    public GrantPrefix pattern() {
      return GrantPrefix.parse(prefix.bytes());
    }

    /** The keys that it can cover for some caller. Whoever grants it must administer them. */
    public KeyRange scope() {
      return KeyRange.under(Key.wrap(pattern().beginning()));
    }

    /**
     * Whether this grant allows {@code identity} everything that {@code other} does.
     *
     * @param identity {@link IdentityRights#EVERYBODY} asks whether that holds for every caller
     */
    boolean covers(Grant other, String identity) {
      if (!right.includes(other.right)) {
        return false;
      } else if (identity.equals(IdentityRights.EVERYBODY)) {
        return pattern().covers(other.pattern());
      }
      Rights given = new Rights(List.of(this)).of(identity);
      return Rights.covered(other.pattern(), identity).stream()
          .allMatch(range -> given.cover(new RequiredRight(other.right, range)));
    }

    /** A name has its own kind of row, so that no row of a plain grant is ever read as one. */
    private String row() {
      GrantPrefix pattern = pattern();
      return pattern.hasIdentity()
          ? String.join("/", "identity-grant", text(role), right.word(), text(prefix))
          : String.join("/", "grant", text(role), right.word(), text(scope().start()));
    }
  }

  /** {@code identity} has {@code role}. */
  record Member(String role, String identity) implements Rule {}

  /**
   * Tokens signed with the key of this name are accepted. The row holds the public key.
   *
   * @param issuer the {@code iss} that its tokens must have; empty: any
   */
  record Signer(String name, String issuer) implements Rule {
    /** Ends the issuer in an identity and in a row's name. No issuer contains it. */
    public static final String ISSUER_END = "#";

    /** A key for any issuer. */
    public Signer(String name) {
      this(name, "");
    }

    public boolean hasIssuer() {
      return !issuer.isEmpty();
    }

    /** The right to see, add and remove this key. */
    public RequiredRight requiredRight() {
      return issuer.equals(TaskIdentity.ISSUER)
          ? new RequiredRight(Right.ADMIN, KeyRange.under(Key.of(TaskIdentity.PUBLISHERS_PREFIX)))
          : RequiredRight.ADMINISTRATOR;
    }

    /** The identity of a token that this key signed for {@code subject}. */
    public String identityOf(String subject) {
      return hasIssuer() ? issuer + ISSUER_END + subject : subject;
    }
  }

  private static String text(String utf8) {
    return new String(utf8.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  private static String text(Key key) {
    return new String(key.bytes(), StandardCharsets.ISO_8859_1);
  }

  private static String utf8(String text) {
    return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  private static Key bytes(String text) {
    return Key.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The rule as a message names it. */
  default String words() {
    return switch (this) {
      case Enforced() -> "access control is on";
      case Grant(String role, Right right, Key prefix) ->
          "role %s has %s on '%s'".formatted(role, right.word(), prefix);
      case Member(String role, String identity) -> identity + " has role " + role;
      case Signer(String name, String issuer) ->
          (name.isEmpty() ? "a token key" : "token key " + name)
              + (issuer.isEmpty() ? "" : " of " + issuer);
    };
  }

  /** Whether one wrong name could turn {@code other} into this rule. */
  default boolean resembles(Rule other) {
    return switch (this) {
      case Enforced() -> false;
      case Grant(String role, _, Key prefix) ->
          other instanceof Grant grant
              && (grant.role().equals(role) || grant.prefix().equals(prefix));
      case Member(String role, String identity) ->
          other instanceof Member member
              && (member.role().equals(role) || member.identity().equals(identity));
      case Signer _ -> other instanceof Signer;
    };
  }

  /** The key of this rule's row. */
  default Key key() {
    return bytes(
        Reserved.RULE_PREFIX
            + switch (this) {
              case Enforced() -> "enforced";
              case Signer(String name, String issuer) ->
                  issuer.isEmpty()
                      ? "signer/" + text(name)
                      : "issuer/" + text(issuer) + Signer.ISSUER_END + text(name);
              case Member(String role, String identity) ->
                  "member/" + text(role) + "/" + text(identity);
              case Grant grant -> grant.row();
            });
  }

  /** The rule that {@code key} encodes; null if it encodes none. */
  static @Nullable Rule of(Key key) {
    String text = text(key);
    if (!text.startsWith(Reserved.RULE_PREFIX)) {
      return null;
    }
    String[] words = text.substring(Reserved.RULE_PREFIX.length()).split("/", 2);
    return switch (words[0]) {
      case "enforced" -> words.length == 1 ? new Enforced() : null;
      case "signer" -> words.length == 2 ? new Signer(utf8(words[1])) : null;
      case "issuer" -> words.length == 2 ? signer(words[1].split(Signer.ISSUER_END, 2)) : null;
      case "member" -> words.length == 2 ? member(words[1].split("/", 2)) : null;
      case "grant" -> words.length == 2 ? grant(words[1], GrantPrefix::quoted) : null;
      case "identity-grant" -> words.length == 2 ? identityGrant(words[1]) : null;
      default -> null;
    };
  }

  private static @Nullable Rule signer(String[] words) {
    return words.length == 2 && !words[0].isEmpty()
        ? new Signer(utf8(words[1]), utf8(words[0]))
        : null;
  }

  private static @Nullable Rule member(String[] words) {
    return words.length == 2 ? new Member(utf8(words[0]), utf8(words[1])) : null;
  }

  private static @Nullable Rule identityGrant(String row) {
    Grant grant = grant(row, UnaryOperator.identity());
    return grant != null && grant.pattern().hasIdentity() ? grant : null;
  }

  private static @Nullable Grant grant(String row, UnaryOperator<byte[]> written) {
    String[] words = row.split("/", 3);
    Right right = words.length == 3 ? Right.of(words[1]) : null;
    return right == null
        ? null
        : new Grant(utf8(words[0]), right, Key.wrap(written.apply(bytes(words[2]).bytes())));
  }
}
