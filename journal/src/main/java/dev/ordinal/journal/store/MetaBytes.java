package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.LastBackup;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.WallTimes;
import dev.ordinal.journal.validation.Horizon;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The format of the metadata rows: format version, owner and head. */
final class MetaBytes {
  static final byte[] OWNER_ROW = "owner".getBytes(StandardCharsets.US_ASCII);
  static final byte[] GENERATIONS_ROW = "generations".getBytes(StandardCharsets.US_ASCII);
  static final byte[] LAYOUT_ROW = "layout".getBytes(StandardCharsets.US_ASCII);

  /** Since format 11. This empty row says that the {@link HolderIndex} is complete. */
  static final byte[] HOLDERS_ROW = "holders".getBytes(StandardCharsets.US_ASCII);

  /** Format 4 and older only: the last garbage collected order ID. */
  static final byte[] COLLECTED_ROW = "collected".getBytes(StandardCharsets.US_ASCII);

  static final byte[] HEAD_ROW = "head".getBytes(StandardCharsets.US_ASCII);

  /** The newest format that this program reads. */
  static final int FORMAT = 13;

  /** The oldest format that it writes. The head has no settings but the level. */
  static final int FORMAT_OLDEST = 6;

  /** Since format 13, the highest bit of the clock's mark is {@link Clock#hasNewDeadline}. */
  private static final long NEW_DEADLINE = Long.MIN_VALUE;

  private static final int OWNER_BYTES = Integer.BYTES + 2 * Long.BYTES;
  private static final int HEAD_BYTES_MIN = 17 * Long.BYTES + 3 * Digest.BYTES + Integer.BYTES;

  private MetaBytes() {}

  static byte[] encode(StateOwner owner, FeatureLevel level) {
    return ByteBuffer.allocate(OWNER_BYTES)
        .putInt(formatAt(level))
        .putLong(owner.cluster())
        .putLong(owner.history())
        .array();
  }

  /** The format of a state at {@code level}. Every version that supports the level reads it. */
  static int formatAt(FeatureLevel level) {
    return switch (level) {
      case V0_1, V0_2 -> FORMAT_OLDEST;
      case V0_3 -> 8;
      case V0_4 -> 9;
      case V0_7 -> 10;
      case V0_8 -> 11;
      case V0_9 -> 12;
      case V0_10 -> FORMAT;
    };
  }

  /** Reads the format version from an owner row, even from one of a newer format. */
  static int format(byte[] row) {
    if (row.length < Integer.BYTES) {
      throw StorageFailure.unreadable("the format of the state", row.length + " bytes long");
    }
    return ByteBuffer.wrap(row).getInt();
  }

  /** Decodes an owner row of any known format. */
  static StateOwner owner(byte[] row) {
    if (row.length != OWNER_BYTES) {
      throw StorageFailure.unreadable("the owner of the state", row.length + " bytes long");
    }
    ByteBuffer buffer = ByteBuffer.wrap(row, Integer.BYTES, OWNER_BYTES - Integer.BYTES);
    return new StateOwner(buffer.getLong(), buffer.getLong());
  }

  static long collected(byte[] row) {
    if (row.length != Long.BYTES) {
      throw StorageFailure.unreadable("the garbage collection cursor", row.length + " bytes long");
    }
    return ByteBuffer.wrap(row).getLong();
  }

  static byte[] encode(Head head) {
    Horizon horizon = head.horizon();
    byte[] holds = encode(head.retention().holds());
    byte[] settings = encode(head.settings(), head.times());
    return ByteBuffer.allocate(HEAD_BYTES_MIN + holds.length + settings.length)
        .putLong(head.history())
        .putLong(head.slot().slot())
        .put(head.slot().entryHash().bytes())
        .put(head.slot().digest().bytes())
        .putLong(head.order().order())
        .putLong(head.order().session())
        .put(head.order().digest().bytes())
        .putLong(head.order().bytes())
        .putLong(horizon.order())
        .putLong(horizon.limits().ordersMax())
        .putLong(horizon.limits().bytesMax())
        .putLong(head.clock().millis())
        .putLong(head.clock().mark() | (head.clock().hasNewDeadline() ? NEW_DEADLINE : 0))
        .putLong(head.clock().graceUntil())
        .putLong(head.leasesMade())
        .putLong(head.sessionsOpened())
        .putLong(head.retention().floor())
        .putLong(head.retention().policy().ordersMax())
        .putLong(head.retention().policy().bytesMax())
        .putLong(head.retention().policy().ageMillisMax())
        .putInt(head.retention().holds().size())
        .put(holds)
        .put(settings)
        .array();
  }

  private static byte[] encode(StoreSettings settings, WallTimes times) {
    byte level = (byte) settings.level().number();
    if (formatAt(settings.level()) == FORMAT_OLDEST) {
      return new byte[] {level};
    }
    ByteBuffer bytes = ByteBuffer.allocate(2 + (6 + times.setbacks().size()) * Long.BYTES);
    bytes.put(level).putLong(settings.quotaBytes());
    bytes.putLong(settings.lastBackup().order()).putLong(settings.lastBackup().completeAtMillis());
    bytes.putLong(times.lastMillis()).putLong(times.floorMillis());
    bytes.put((byte) times.setbacks().size());
    times.setbacks().forEach(bytes::putLong);
    return bytes.putLong(settings.compactionMark()).array();
  }

  private static byte[] encode(List<Hold> holds) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Hold hold : holds) {
      byte[] name = hold.name().getBytes(StandardCharsets.UTF_8);
      bytes.writeBytes(
          ByteBuffer.allocate(Integer.BYTES + name.length + 2 * Long.BYTES)
              .putInt(name.length)
              .put(name)
              .putLong(hold.order())
              .putLong(hold.untilMillis())
              .array());
    }
    return bytes.toByteArray();
  }

  static Head head(byte[] row) {
    ByteBuffer buffer = ByteBuffer.wrap(row);
    try {
      Head head = head(buffer);
      if (!buffer.hasRemaining()) {
        return head;
      }
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      // reported below, like a row that is too long
    }
    throw StorageFailure.unreadable("the head of the state", row.length + " bytes long");
  }

  private static Head head(ByteBuffer buffer) {
    return new Head(
        buffer.getLong(),
        new Head.SlotTip(buffer.getLong(), digest(buffer), digest(buffer)),
        new Head.OrderTip(buffer.getLong(), buffer.getLong(), digest(buffer), buffer.getLong()),
        new Horizon(buffer.getLong(), new Horizon.Limits(buffer.getLong(), buffer.getLong())),
        clock(buffer),
        buffer.getLong(),
        buffer.getLong(),
        new Retention(
            buffer.getLong(),
            new RetentionPolicy(buffer.getLong(), buffer.getLong(), buffer.getLong()),
            holds(buffer)),
        settings(buffer),
        times(buffer));
  }

  private static Clock clock(ByteBuffer buffer) {
    long millis = buffer.getLong();
    long mark = buffer.getLong();
    return new Clock(millis, mark & ~NEW_DEADLINE, buffer.getLong(), (mark & NEW_DEADLINE) != 0);
  }

  /** Formats before 7 have no times. */
  private static WallTimes times(ByteBuffer buffer) {
    if (!buffer.hasRemaining()) {
      return WallTimes.NONE;
    }
    long lastMillis = buffer.getLong();
    long floorMillis = buffer.getLong();
    List<Long> setbacks = new ArrayList<>();
    for (int left = Byte.toUnsignedInt(buffer.get()); left > 0; left--) {
      setbacks.add(buffer.getLong());
    }
    return new WallTimes(lastMillis, floorMillis, setbacks);
  }

  /** Format 4 has no settings. Formats 5 and 6 have only the level. */
  private static StoreSettings settings(ByteBuffer buffer) {
    if (!buffer.hasRemaining()) {
      return StoreSettings.INITIAL;
    }
    FeatureLevel level = FeatureLevel.of(buffer.get());
    return formatAt(level) == FORMAT_OLDEST
        ? new StoreSettings(level, StoreSettings.AUTOMATIC_QUOTA)
        : new StoreSettings(
            level,
            buffer.getLong(),
            new LastBackup(buffer.getLong(), buffer.getLong()),
            compactionMark(buffer));
  }

  /** Takes the mark off the end of the row, behind the times. Formats before 8 have none. */
  private static long compactionMark(ByteBuffer buffer) {
    ByteBuffer rest = buffer.duplicate();
    WallTimes _ = times(rest);
    if (!rest.hasRemaining()) {
      return 0;
    }
    long mark = rest.getLong();
    buffer.limit(buffer.limit() - Long.BYTES);
    return mark;
  }

  private static List<Hold> holds(ByteBuffer buffer) {
    int count = buffer.getInt();
    List<Hold> holds = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] name = new byte[Math.clamp(buffer.getInt(), 0, buffer.remaining())];
      buffer.get(name);
      holds.add(
          new Hold(new String(name, StandardCharsets.UTF_8), buffer.getLong(), buffer.getLong()));
    }
    return holds;
  }

  private static Digest digest(ByteBuffer buffer) {
    byte[] bytes = new byte[Digest.BYTES];
    buffer.get(bytes);
    return Digest.wrap(bytes);
  }
}
