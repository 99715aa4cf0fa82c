package dev.ordinal.client.admin;

import dev.ordinal.client.Key;
import org.jspecify.annotations.Nullable;

/** One rule of role-based access control. */
public sealed interface AccessRule {
  /** Turns access control on. Without this rule, everybody may do everything. */
  record Enforced() implements AccessRule {}

  /**
   * Grants {@code role} the {@code right} on every key that begins with {@code prefix}.
   *
   * <p>A part between slashes can be {@code {identity}}, which stands for the caller's name, with
   * {@code %2F} for a slash and {@code %25} for a percent sign. At the end, as in {@code
   * node/{identity}}, it covers that key and its folder, but no longer name. Double the opening
   * brace to mean the text itself.
   *
   * @param prefix null: on all keys
   */
  record Grant(String role, Right right, @Nullable Key prefix) implements AccessRule {}

  /**
   * Assigns {@code role} to {@code identity}.
   *
   * @param identity of a certificate or a token, or {@code *} for everybody
   */
  record Member(String role, String identity) implements AccessRule {}

  /**
   * Accepts tokens that are signed with this key, name it as their {@code kid} and have the
   * audience {@code ordinal}. Their identity is their {@code sub}, whatever their issuer.
   *
   * @param name empty, when adding: all signing keys of {@code jwk}, each under its own {@code kid}
   * @param jwk the public key, or a set with it, as JSON (RFC 7517); not needed to remove it
   */
  record TokenKey(String name, String jwk) implements AccessRule {}

  /**
   * Accepts tokens that are signed with this key, name it as their {@code kid} and have this {@code
   * iss}. Their identity is {@code ISSUER#SUB}. It replaces a {@link TokenKey} with the same name
   * and the same key.
   *
   * @param name empty: all signing keys of {@code jwk} when adding, all keys of the issuer when
   *     removing
   * @param jwk as in {@link TokenKey}
   * @param audience the {@code aud} of its tokens, or their {@code client_id} if they have none;
   *     empty: {@code ordinal}
   */
  record IssuerKey(String issuer, String name, String jwk, String audience) implements AccessRule {}

  /** A permission on keys. */
  enum Right {
    /** Reads the keys. */
    READ,
    /**
     * Includes {@link #READ}, and allocates from pools. It cannot change a pool, or force an
     * allocation.
     */
    ALLOCATE,
    /** Includes {@link #ALLOCATE}, and writes the keys. */
    WRITE,
    /** Follows the changes of the keys. */
    SUBSCRIBE,
    /** Includes all other rights, and granting them to roles. */
    ADMIN;

    /** Whether a grant of this right also gives {@code other}. */
    public boolean includes(Right other) {
      return switch (this) {
        case READ, SUBSCRIBE -> other == this;
        case ALLOCATE -> other == ALLOCATE || other == READ;
        case WRITE -> other == WRITE || ALLOCATE.includes(other);
        case ADMIN -> true;
      };
    }
  }
}
