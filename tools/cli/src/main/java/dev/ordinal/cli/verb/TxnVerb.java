package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.txn.DimensionCase;
import dev.ordinal.cli.txn.TransactionFile;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.TextFile;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal txn}: any transaction, from a JSON file. */
@Command(
    name = "txn",
    description = "Commits the transaction in a JSON file.",
    footerHeading = "%nExample:%n",
    footer = {
      "  {\"groups\": [{\"operations\": [",
      "     {\"key\": \"node/n1\", \"createPool\": {\"cpu\": 8000}}]}]}",
      "",
      "That creates a pool, and this places a task on it:",
      "  {\"groups\": [{",
      "     \"guards\": [{\"key\": \"task/t1\", \"exists\": false}],",
      "     \"operations\": [{\"key\": \"task/t1\", \"put\": \"web\", \"allocate\": [",
      "       {\"amounts\": {\"cpu\": 4000}, \"pools\": [\"node/n1\", \"node/n2\"]}]}]}]}",
      "",
      "The manual's page docs/reference/cli.md has every field."
    })
public final class TxnVerb extends StoreVerb {
  /** What the largest transaction can need, with every byte of it written as {@code \\u001b}. */
  private static final int FILE_BYTES_MAX = 8 * Transaction.BYTES_MAX;

  @Parameters(paramLabel = "FILE", description = "The file; - is standard input.")
  private String file = "";

  @Override
  ExitCode run(OrdinalClient client, Printer out) throws IOException {
    TransactionFile parsed =
        TransactionFile.parse(
            TextFile.decode(file, Input.read(file, FILE_BYTES_MAX, "a transaction")));
    Snapshot now = client.snapshot();
    Transaction transaction = parsed.transaction(now.history());
    DimensionCase.warnings(parsed, now).forEach(store::say);
    return Committing.print(client.commit(transaction), out);
  }
}
