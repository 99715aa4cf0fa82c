package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.undo.SparedRows;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal delete}: keys in one transaction, or everything under a prefix. */
@Command(name = "delete", description = "Deletes keys in one transaction: all of them or none.")
public final class DeleteVerb extends StoreVerb {
  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description = {
        "Delete every key with this prefix: in one transaction if it fits, else in batches."
      })
  private @Nullable String prefix;

  @Option(
      names = "--all",
      description =
          "Delete every key, as with --prefix. Access rules and the rows of machines stay.")
  private boolean all;

  @Option(
      names = "--if-exists",
      description = "Refuse if one of the keys does not exist, or no key has the prefix.")
  private boolean ifExists;

  @Parameters(paramLabel = "KEY", arity = "0..*", description = "The keys to delete.")
  private List<String> keys = List.of();

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    if (Stream.of(!keys.isEmpty(), prefix != null, all).filter(given -> given).count() != 1) {
      throw usage("give KEYs, --prefix or --all, one of them");
    }
    if (prefix != null && prefix.isEmpty()) {
      throw usage("every key starts with an empty prefix; --all deletes them all");
    }
    return keys.isEmpty() ? deleteRange(client, out) : Committing.print(deleteKeys(client), out);
  }

  private ExitCode deleteRange(OrdinalClient client, Printer out) {
    KeyRange range = prefix == null ? KeyRange.all() : KeyRange.prefix(prefix);
    PrefixDeletion deletion =
        new PrefixDeletion(client, new SparedRows(prefix == null ? "" : prefix), store::say);
    if (ifExists && !deletion.hasKeys(range)) {
      store.say(all ? "there is no key" : "no key starts with '%s'".formatted(prefix));
      return ExitCode.REFUSED;
    }
    return Committing.print(deletion.delete(range), out);
  }

  private Outcome deleteKeys(OrdinalClient client) {
    Transaction.Builder transaction = Transaction.blind();
    for (String key : keys) {
      if (ifExists) {
        transaction.require(Guard.exists(Key.of(key)));
      }
      transaction.delete(Key.of(key));
    }
    return client.commit(transaction.build());
  }
}
