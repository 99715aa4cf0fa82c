package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.backup.StateHasher;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.record.SideEffects.Former;
import dev.ordinal.journal.record.SideEffects.Terms;
import dev.ordinal.journal.record.SideEffects.Tie;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.backup.v1.Change;
import dev.ordinal.proto.backup.v1.ChangeList;
import dev.ordinal.proto.backup.v1.FormerTie;
import dev.ordinal.proto.backup.v1.LeaseTerms;
import dev.ordinal.proto.backup.v1.LeaseTie;
import dev.ordinal.proto.backup.v1.ReplicatedSettings;
import dev.ordinal.proto.backup.v1.RowList;
import dev.ordinal.proto.backup.v1.StateDigest;
import java.io.IOException;
import java.util.List;

/**
 * Converts between the journal's values and the messages of backup.proto. Decoding throws {@link
 * IllegalArgumentException} for invalid input.
 */
public final class BackupCodec {
  private BackupCodec() {}

  /** Returns an encoded {@code RowList}. */
  public static ByteString encodeRows(List<Row> rows) {
    RowList.Builder list = RowList.newBuilder();
    rows.forEach(row -> list.addRows(RowCodec.toMessage(row)));
    return list.build().toByteString();
  }

  public static List<Row> decodeRows(ByteString encoded) {
    return parse(RowList.parser(), encoded).getRowsList().stream()
        .map(RowCodec::fromMessage)
        .toList();
  }

  public static List<Change> decodeChanges(ByteString encoded) {
    return parse(ChangeList.parser(), encoded).getChangesList();
  }

  /** The result shares the bytes of {@code encoded}, which saves a copy of every value. */
  static <M> M parse(Parser<M> parser, ByteString encoded) {
    CodedInputStream input = encoded.newCodedInput();
    input.enableAliasing(true);
    try {
      return parser.parseFrom(input);
    } catch (IOException e) {
      throw new IllegalArgumentException("a message is malformed: " + e.getMessage(), e);
    }
  }

  /** The stored form: a {@code ChangeList} of the interlude and the record's own side effects. */
  static ByteString encodeStored(SideEffects side) {
    if (side.equals(SideEffects.NONE)) {
      return ByteString.EMPTY;
    }
    return ChangeList.newBuilder()
        .addChanges(toMessage(side.before()))
        .addChanges(toMessage(side.leases(), side.ties()))
        .build()
        .toByteString();
  }

  static SideEffects decodeStored(ByteString encoded) {
    if (encoded.isEmpty()) {
      return SideEffects.NONE;
    }
    List<Change> both = decodeChanges(encoded);
    if (both.size() != 2) {
      throw new IllegalArgumentException("side effects in %d parts".formatted(both.size()));
    }
    Change own = both.getLast();
    return new SideEffects(
        interlude(both.getFirst()), terms(own.getLeasesList()), ties(own.getTiesList()));
  }

  public static Change.Builder toMessage(Interlude interlude) {
    Change.Builder change = toMessage(interlude.leases(), List.of());
    if (interlude.listsAllLeases()) {
      change.setListsAllLeases(true);
    }
    Interlude.Settings settings = interlude.settings();
    return settings == null ? change : change.setSettings(toMessage(settings));
  }

  public static Interlude interlude(Change change) {
    return new Interlude(
        terms(change.getLeasesList()),
        change.getListsAllLeases(),
        change.hasSettings() ? settings(change.getSettings()) : null);
  }

  public static Change.Builder toMessage(List<Terms> leases, List<Tie> ties) {
    Change.Builder change = Change.newBuilder();
    leases.forEach(terms -> change.addLeases(toMessage(terms)));
    ties.forEach(tie -> change.addTies(toMessage(tie)));
    return change;
  }

  public static LeaseTerms toMessage(Terms terms) {
    LeaseTerms.Builder message =
        LeaseTerms.newBuilder().setId(terms.id()).setTtlMillis(terms.ttlMillis());
    if (terms.deadlineMillis() != 0) {
      message.setDeadlineMillis(terms.deadlineMillis());
    }
    return (terms.owner() == 0 ? message : message.setOwner(terms.owner())).build();
  }

  public static List<Terms> terms(List<LeaseTerms> messages) {
    return messages.stream()
        .map(it -> new Terms(it.getId(), it.getTtlMillis(), it.getDeadlineMillis(), it.getOwner()))
        .toList();
  }

  public static LeaseTie toMessage(Tie tie) {
    LeaseTie.Builder message =
        LeaseTie.newBuilder().setLease(tie.lease()).setKey(wrap(tie.key().bytes()));
    if (tie.claim() != 0) {
      message.setClaim(tie.claim());
    }
    if (tie.former() instanceof Former(long claim, long ttl, long deadline)) {
      message.getFormerBuilder().setClaim(claim).setTtlMillis(ttl).setDeadlineMillis(deadline);
    }
    return (tie.removed() ? message.setRemoved(true) : message).build();
  }

  public static List<Tie> ties(List<LeaseTie> messages) {
    return messages.stream().map(BackupCodec::tie).toList();
  }

  private static Tie tie(LeaseTie message) {
    Key key = Key.wrap(message.getKey().toByteArray());
    FormerTie sent = message.getFormer();
    Former former =
        message.hasFormer()
            ? new Former(sent.getClaim(), sent.getTtlMillis(), sent.getDeadlineMillis())
            : null;
    return new Tie(message.getLease(), key, message.getClaim(), message.getRemoved(), former);
  }

  public static ReplicatedSettings toMessage(Interlude.Settings settings) {
    return ReplicatedSettings.newBuilder()
        .setFeatureLevel(settings.level().number())
        .setQuotaBytes(settings.quotaBytes())
        .setRetention(RetentionCodec.toMessage(settings.retention()))
        .build();
  }

  public static Interlude.Settings settings(ReplicatedSettings message) {
    var policy = message.getRetention();
    return new Interlude.Settings(
        FeatureLevel.of(message.getFeatureLevel()),
        message.getQuotaBytes(),
        new RetentionPolicy(policy.getOrdersMax(), policy.getBytesMax(), policy.getAgeMillisMax()));
  }

  public static StateDigest toMessage(StateHasher.Sum sum) {
    return StateDigest.newBuilder()
        .setRows(sum.rows())
        .setLeases(sum.leases())
        .setContent(wrap(sum.content().bytes()))
        .setTerms(wrap(sum.terms().bytes()))
        .build();
  }

  private static ByteString wrap(byte[] bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes);
  }
}
