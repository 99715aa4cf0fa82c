package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine.Mixin;

/** A verb that needs a running store. */
abstract class StoreVerb extends Verb {
  @Mixin final Store store = new Store();

  abstract ExitCode run(OrdinalClient client, Printer out) throws Exception;

  @Override
  public final Integer call() throws Exception {
    return store.run(this::run);
  }
}
