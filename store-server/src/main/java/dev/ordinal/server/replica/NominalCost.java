package dev.ordinal.server.replica;

import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.backlog.Work;

/**
 * Weighs a command before it is applied. Only the proportions of the weights matter much, because
 * the backlog measures their scale.
 */
final class NominalCost {
  private static final long COMMAND_NANOS = 2_000;
  private static final long PART_NANOS = 1_000;
  private static final long POOL_NANOS = 5_000;
  private static final long RENEWAL_NANOS = 500;
  private static final long BYTE_NANOS = 4;

  private NominalCost() {}

  /** {@code parts} and {@code pools} are those of {@link Transaction}, or 0. */
  static Work of(Command command, int bytes, int parts, int pools) {
    long renewals = command instanceof Command.KeepAlive renewal ? renewal.leases().size() : 0;
    long nanos =
        COMMAND_NANOS
            + PART_NANOS * parts
            + POOL_NANOS * pools
            + RENEWAL_NANOS * renewals
            + BYTE_NANOS * bytes;
    return new Work(1, bytes, nanos, command.isOpenEnded());
  }
}
