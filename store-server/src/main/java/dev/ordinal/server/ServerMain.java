package dev.ordinal.server;

import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.process.NameCache;
import dev.ordinal.server.process.StandardError;
import dev.ordinal.server.wiring.ServerExit;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.FatalErrors;
import java.util.Objects;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The commands for operators: {@code ordinal server}, {@code format} and others. */
@Command(
    name = "ordinal",
    description =
        "Replicas of the store: format their directories, make their certificates, run them.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "server | ready | format | cert | administrator | unsafe-recover")
public final class ServerMain {
  private ServerMain() {}

  public static void main(String[] arguments) {
    main(Stores.DIRECT, arguments);
  }

  /** The same, with a replica that reaches its log and its state through {@code stores}. */
  public static void main(Stores stores, String[] arguments) {
    StandardError.neverBlock();
    NameCache.shorten();
    logInOnePlace();
    FatalErrors.endTheProcess(error -> afterLastLine(ServerExit.of(error).code()));
    System.exit(afterLastLine(run(stores, arguments)));
  }

  /** Returns {@code exitCode} when standard error has been written, or has had its chance. */
  static int afterLastLine(int exitCode) {
    StandardError.drain();
    return exitCode;
  }

  /** Runs a verb to its end and returns its exit code. */
  static int run(String... arguments) {
    return run(Stores.DIRECT, arguments);
  }

  private static int run(Stores stores, String... arguments) {
    logInOnePlace();
    Failures failures = new ServerFailures();
    CommandLine line =
        CommandLines.of(
            new ServerMain(),
            failures,
            new ServerCommand(stores),
            new ReadyCommand(),
            new FormatCommand(),
            new CertCommand(),
            new AdministratorCommand(),
            new UnsafeRecoverCommand());
    CommandLine server = Objects.requireNonNull(line.getSubcommands().get(ServerCommand.NAME));
    try {
      server.setDefaultValueProvider(FileDefaults.of(arguments, server.getCommandSpec()));
    } catch (ConfigRefused e) {
      return failures.explain(e, server);
    }
    return line.execute(arguments);
  }

  /**
   * Routes java.util.logging, which gRPC uses, to SLF4J. It does so only once, so that handlers
   * added later, such as that of {@link FatalErrors}, stay installed.
   */
  private static void logInOnePlace() {
    if (!SLF4JBridgeHandler.isInstalled()) {
      SLF4JBridgeHandler.removeHandlersForRootLogger();
      SLF4JBridgeHandler.install();
    }
  }
}
