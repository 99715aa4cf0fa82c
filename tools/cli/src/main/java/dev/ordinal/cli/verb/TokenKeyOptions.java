package dev.ordinal.cli.verb;

import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code ordinal access key}, as rules to add and to remove. */
final class TokenKeyOptions extends Store {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "The key's ID: the 'kid' of its tokens.")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The public key as a JWK (RSA, EC or Ed25519), or a JWKS that holds it.")
  private @Nullable Path file;

  @Option(
      names = "--jwks",
      paramLabel = "FILE",
      description = "Add all signing keys of this key set, each under its own 'kid'.")
  private @Nullable Path set;

  @Option(
      names = "--issuer",
      paramLabel = "ISSUER",
      description = "Accept only tokens with this 'iss'. Their identity is ISSUER#SUB.")
  private @Nullable String issuer;

  @Option(
      names = "--audience",
      paramLabel = "AUDIENCE",
      description = "The 'aud' of the issuer's tokens, if it is not 'ordinal'.")
  private @Nullable String audience;

  @Option(names = "--replace", description = "Also remove all other keys of the issuer.")
  private boolean replace;

  @Option(
      names = "--remove",
      description = "Remove the key NAME, or without NAME all keys of the issuer.")
  private boolean remove;

  /** Throws an error of usage unless the arguments fit together. */
  void check() {
    if (issuer == null && (audience != null || replace)) {
      throw usage("--audience and --replace need --issuer");
    }
    if (audience != null && audience.isEmpty()) {
      throw usage("--audience must not be empty");
    }
    if (remove) {
      checkRemoval();
    } else if (set != null && !name.isEmpty()) {
      throw usage("give NAME and FILE, or --jwks FILE, not both");
    } else if (set == null && (file == null || name.isEmpty())) {
      throw usage("name the key and the FILE with its public part, or say --jwks FILE or --remove");
    }
  }

  private void checkRemoval() {
    if (set != null || audience != null || replace) {
      throw usage("--remove does not go with --jwks, --audience or --replace");
    }
    if (name.isEmpty() && issuer == null) {
      throw usage("name the key to remove, or the --issuer whose keys to remove");
    }
  }

  boolean isRemoval() {
    return remove;
  }

  List<AccessRule> toAdd() throws IOException {
    Path source = set == null ? file : set;
    return remove || source == null ? List.of() : List.of(rule(name, TextFile.read(source)));
  }

  List<AccessRule> toRemove() {
    if (replace) {
      return List.of(rule("", ""));
    }
    return remove ? List.of(rule(name, "")) : List.of();
  }

  private AccessRule rule(String key, String jwk) {
    return issuer == null
        ? new AccessRule.TokenKey(key, jwk)
        : new AccessRule.IssuerKey(issuer, key, jwk, Objects.requireNonNullElse(audience, ""));
  }
}
