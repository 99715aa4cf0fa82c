package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.txn.TransactionFile;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.terminal.TextFile;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal txn}: any transaction, from a JSON file. */
@Command(
    name = "txn",
    description = "Commits the transaction in a JSON file.",
    footerHeading = "%nExample:%n",
    footer = {
      "  {\"readOrder\": 17, \"groups\": [{",
      "     \"read\": [\"node/n1\"],",
      "     \"guards\": [{\"key\": \"task/t1\", \"exists\": false}],",
      "     \"alternatives\": [",
      "       {\"operations\": [{\"key\": \"node/n1/cpu\", \"add\": -4000},",
      "                       {\"key\": \"task/t1\", \"put\": \"n1\"}]},",
      "       {\"operations\": [{\"key\": \"node/n2/cpu\", \"add\": -4000},",
      "                       {\"key\": \"task/t1\", \"put\": \"n2\"}]}]}]}",
      "",
      "docs/reference/cli.md has every field."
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
    return Committing.print(client.commit(parsed.transaction(client.snapshot().history())), out);
  }
}
