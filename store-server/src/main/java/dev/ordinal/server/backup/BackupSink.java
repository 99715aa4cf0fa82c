package dev.ordinal.server.backup;

import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;

/**
 * Takes a base and the changes after it, and builds the state at one order ID. For one thread.
 * Methods throw {@link BackupRefused} if the input is incomplete or does not fit together.
 */
public interface BackupSink extends AutoCloseable {
  /** Adds the next part of the base. */
  void add(BasePart part);

  /**
   * Adds the next batch. Changes that the state has already are skipped.
   *
   * @return false once a change beyond the wanted order ID has come. Until then, even a batch after
   *     the last wanted record may hold changes of leases and settings that belong to it
   */
  boolean add(ChangeBatch batch);

  @Override
  void close();
}
