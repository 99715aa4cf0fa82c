package dev.ordinal.server;

import dev.ordinal.server.wiring.ServerExit;
import dev.ordinal.terminal.Failures;
import java.util.OptionalInt;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Maps failures to {@link ServerExit} codes. Unexpected ones are logged with a stack trace. */
final class ServerFailures implements Failures {
  @Override
  public OptionalInt exitCode(Exception failure) {
    ServerExit exit = ServerExit.of(failure);
    return exit.isExplained() ? OptionalInt.of(exit.code()) : OptionalInt.empty();
  }

  @Override
  public int fault(Throwable fault, CommandLine line) {
    LoggerFactory.getLogger(ServerMain.class).error("fatal error", fault);
    return ServerExit.of(fault).code();
  }
}
