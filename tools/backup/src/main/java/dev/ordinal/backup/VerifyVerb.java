package dev.ordinal.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.destination.LocalPaths;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.restore.Verifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal backup verify}. */
@Command(
    name = "verify",
    description = "Restores a backup in a scratch folder, and compares digests with the store's.")
final class VerifyVerb extends BackupVerb {
  private static final int DIGITS_SHOWN = 16;

  @Option(names = "--latest", description = "Verify only the newest base and the journal after it.")
  private boolean latest;

  @Option(
      names = "--scratch",
      paramLabel = "DIR",
      description =
          "A folder with space for one replica. Default: the system's folder for temporary files.")
  private @Nullable Path scratch;

  private record Verdict(boolean verified, List<String> problems) {}

  @Override
  int run(Output output) throws InterruptedException {
    LocalPaths.require("--scratch", scratch);
    Path parent =
        Objects.requireNonNullElse(scratch, Path.of(System.getProperty("java.io.tmpdir")));
    try (Archive archive = open()) {
      Verifier verifier =
          new Verifier(
              archive, parent, output::progress, one -> output.result(one, () -> text(one)));
      List<String> problems = latest ? verifier.verifyLatest() : verifier.verifyAll();
      Verdict verdict = new Verdict(problems.isEmpty(), problems);
      output.result(
          verdict,
          () ->
              verdict.verified()
                  ? "verified " + archive
                  : "not verified: " + String.join("\nnot verified: ", problems));
      return verdict.verified() ? 0 : BackupException.Kind.DAMAGED.exitCode();
    }
  }

  private static String text(Verifier.Verified one) {
    return "%s: %s, digest %s, %s"
        .formatted(
            one.base() == one.order()
                ? "base %,d".formatted(one.base())
                : "base %,d and journal to %,d".formatted(one.base(), one.order()),
            Output.count(one.rows(), "row"),
            one.digest().substring(0, DIGITS_SHOWN),
            one.compared() ? "as in the store" : "the chain of transactions is intact");
  }
}
