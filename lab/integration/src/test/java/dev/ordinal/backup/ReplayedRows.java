package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.codec.RowCodec;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.RecordChain;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.server.backup.BackupSink;
import java.util.HashMap;
import java.util.Map;

/** Replays rows in memory. A real restore is too slow for every moment after every step. */
final class ReplayedRows implements BackupSink {
  private final long wanted;
  private final Map<String, String> rows = new HashMap<>();
  private RecordChain chain = new RecordChain(0, Digest.START);

  ReplayedRows(long wanted) {
    this.wanted = wanted;
  }

  @Override
  public void add(BasePart part) {
    if (part.hasHeader()) {
      BaseHeader header = part.getHeader();
      chain =
          new RecordChain(header.getOrder(), Digest.wrap(header.getJournalDigest().toByteArray()));
    }
    BackupCodec.decodeRows(part.getRows()).stream()
        .map(RowCodec::toMessage)
        .forEach(row -> rows.put(row.getKey().toStringUtf8(), row.getValue().toStringUtf8()));
  }

  @Override
  public boolean add(ChangeBatch batch) {
    for (var change : BackupCodec.decodeChanges(batch.getChanges())) {
      if (change.hasRecord() && change.getOrder() > chain.order() && chain.order() < wanted) {
        chain.add(RecordCodec.fromMessage(change.getRecord()));
        for (var effect : change.getRecord().getEffectsList()) {
          rows.compute(
              effect.getKey().toStringUtf8(),
              (_, _) -> effect.hasDeleted() ? null : effect.getValue().toStringUtf8());
        }
      }
    }
    return true;
  }

  Map<String, String> rows() {
    assertThat(chain.order()).isEqualTo(wanted);
    return rows;
  }

  @Override
  public void close() {}
}
