package dev.ordinal.manager.program;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.terminal.Failures;
import java.io.IOException;
import java.util.OptionalInt;
import picocli.CommandLine;

/**
 * The exit codes of the programs around a cluster manager: 2 for wrong arguments, 3 if the store
 * does not answer, 5 if a failed command may have taken effect, 1 for any other error.
 */
public final class PlainErrors implements Failures {
  private static final int REFUSED = 1;
  private static final int WRONG_ARGUMENTS = 2;
  private static final int NO_STORE = 3;
  private static final int UNKNOWN_EFFECT = 5;

  @Override
  public OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case UnknownEffectException _ -> OptionalInt.of(UNKNOWN_EFFECT);
      case IllegalArgumentException _ -> OptionalInt.of(WRONG_ARGUMENTS);
      case OrdinalException _ -> OptionalInt.of(NO_STORE);
      case EcsException refusal -> OptionalInt.of(refusal.isOfTheService() ? NO_STORE : REFUSED);
      case IOException _, ListenFailure _ -> OptionalInt.of(REFUSED);
      default -> OptionalInt.empty();
    };
  }

  @Override
  public int fault(Throwable fault, CommandLine line) {
    int code = Failures.super.fault(fault, line);
    return fault instanceof OutOfMemoryError ? code : REFUSED;
  }
}
