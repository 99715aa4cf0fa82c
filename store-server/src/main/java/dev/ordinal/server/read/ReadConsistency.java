package dev.ordinal.server.read;

/** Which state a read must see. Every read sees one MVCC snapshot, named by an order ID. */
public sealed interface ReadConsistency {
  ReadConsistency LATEST = new Latest();
  ReadConsistency LINEARIZABLE = new Linearizable();

  /** Whatever this replica has applied, which may be stale. etcd calls this serializable. */
  record Latest() implements ReadConsistency {}

  /** Every commit that was acknowledged before the read began. */
  record Linearizable() implements ReadConsistency {}

  /** The state as of exactly {@code order}. */
  record At(long order) implements ReadConsistency {}

  /**
   * Bounded staleness: every commit that was acknowledged {@code ageMillisMax} before the read
   * began, except for the last {@code missingMax} order IDs. Both numbers are unsigned.
   */
  record Bounded(long ageMillisMax, long missingMax) implements ReadConsistency {}
}
