package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.server.backup.BackupRefused;
import dev.ordinal.server.backup.BackupSink;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** An order ID, and the base and the segments that restore it. */
public record RestorePoint(Chain chain, long order) {
  /** Gives the base and the changes to {@code sink}, and returns what {@code end} makes of them. */
  public <T> T load(ChainReader reader, BackupSink sink, Supplier<T> end)
      throws InterruptedException {
    try {
      reader.readBase(chain.base(), (BasePart part) -> sink.add(part));
      reader.readChanges(
          segments(), batch -> batch.getLastOrder() < chain.base().order() || sink.add(batch));
      return end.get();
    } catch (BackupException e) {
      throw e.kind() == Kind.DAMAGED && reader.isPruned(chain.base())
          ? Kind.OUT_OF_RANGE.of(
              "%s was pruned while it was read; see 'ordinal backup list'", chain.base())
          : e;
    } catch (BackupRefused e) {
      throw Kind.DAMAGED.of(
          "cannot restore order ID %,d from %s: %s", order, chain.base(), e.getMessage());
    }
  }

  /** The piece that may have had leases and settings of this order ID, and is lost. */
  public Optional<String> loss() {
    return chain.gap().filter(_ -> order == chain.lastOrder());
  }

  List<SegmentName> segments() {
    return chain.segmentsFor(order);
  }
}
