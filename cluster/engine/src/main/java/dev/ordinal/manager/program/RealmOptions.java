package dev.ordinal.manager.program;

import dev.ordinal.manager.model.Realm;
import picocli.CommandLine.Option;

/** The region and account in all ARNs: a picocli mixin. */
public final class RealmOptions {
  @Option(
      names = "--region",
      paramLabel = "NAME",
      description =
          "The region in all ARNs; the same for all programs (default: ${DEFAULT-VALUE}).")
  private String region = "us-east-1";

  @Option(
      names = "--account",
      paramLabel = "NUMBER",
      description = "The account in all ARNs, likewise (default: ${DEFAULT-VALUE}).")
  private String account = "000000000000";

  public Realm realm() {
    return new Realm(region, account);
  }
}
