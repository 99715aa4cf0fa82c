package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The store that a verb talks to, and how its result is printed: a picocli mixin. */
class Store extends StoreOptions {
  /** 366 days, the longest timeout of the client. */
  private static final int TIMEOUT_SECONDS_MAX = 366 * 24 * 60 * 60;

  @SuppressWarnings("NullAway.Init") // picocli sets it before the verb runs
  @Spec(Spec.Target.MIXEE)
  private CommandSpec verb;

  @Within(min = 1, max = TIMEOUT_SECONDS_MAX)
  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "How long to wait for an answer (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 10;

  @Option(names = "--json", description = "Print JSON, one object a line.")
  private boolean json;

  /** The work of a verb on a store. */
  interface Work<X extends Exception> {
    ExitCode with(OrdinalClient client, Printer out) throws X;
  }

  /** Connects, does the work, disconnects. Returns the exit code. */
  <X extends Exception> int run(Work<X> work) throws X {
    try (OrdinalClient client =
        OrdinalClient.builder(addresses())
            .name("ordinal " + verb.name())
            .commitTimeout(timeout())
            .readTimeout(timeout())
            .build()) {
      ExitCode code = work.with(client, new Printer(verb.commandLine().getOut(), json));
      if (code == ExitCode.UNAVAILABLE) {
        say(advice());
      }
      return code.code();
    } catch (Printer.Unread _) {
      return ExitCode.OK.code();
    } catch (OrdinalException failure) {
      if (failure.kind() == OrdinalException.Kind.UNAVAILABLE
          || failure.kind() == OrdinalException.Kind.TIMED_OUT) {
        say(advice());
      }
      throw failure;
    }
  }

  /** What to do when no replica could serve. */
  private String advice() {
    String text =
        TlsSettings.ofProcess().isPresent()
            ? "asked %s with TLS; --addresses or %s names other replicas"
            : "asked %s; './ordinal up' starts a store, --addresses or %s names another";
    return text.formatted(String.join(", ", addresses()), VARIABLE);
  }

  /** How long an answer may take. */
  Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }

  /** A usage error, which is printed with a pointer to the verb's help. */
  ParameterException usage(String message) {
    return new ParameterException(verb.commandLine(), message);
  }

  /** Prints a note on standard error. */
  void say(String line) {
    verb.commandLine().getErr().println(Printable.line(line));
    verb.commandLine().getErr().flush();
  }
}
