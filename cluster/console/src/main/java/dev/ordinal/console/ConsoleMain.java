package dev.ordinal.console;

import dev.ordinal.console.page.ExtraPages;
import dev.ordinal.console.server.ConsoleVerb;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.FromFile;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The verb {@code console} with the pages of clusters, and the options that they need. */
@Command(
    name = "ordinal console",
    description =
        "Serves the web console of a store and its clusters. 'ordinal up' and 'ordinal cloud up'"
            + " serve one by themselves.")
public final class ConsoleMain extends ConsoleVerb {
  @Option(
      names = "--manager",
      split = ",",
      paramLabel = "URL",
      description = "Cluster managers, through which the console reads the output of tasks.")
  private List<URI> managers = List.of();

  @Option(
      names = "--access-key",
      preprocessor = FromFile.class,
      paramLabel = "ID=SECRET",
      description = "Signs requests to managers, if they need that. @FILE reads it from a file.")
  private Map<String, String> accessKey = Map.of();

  private ConsoleMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(line().execute(arguments));
  }

  public static CommandLine line() {
    return CommandLines.of(new ConsoleMain(), new PlainErrors());
  }

  @Override
  protected ExtraPages extraPages() {
    return Console.pages(managers(), true, Optional.empty());
  }

  private Optional<Console.Managers> managers() {
    if (managers.isEmpty() && !accessKey.isEmpty()) {
      throw new IllegalArgumentException("--access-key needs --manager");
    }

    return managers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Console.Managers(
                managers, AwsEnvironment.ofProcess().signer(accessKey, AwsEnvironment.ANY_REGION)));
  }
}
