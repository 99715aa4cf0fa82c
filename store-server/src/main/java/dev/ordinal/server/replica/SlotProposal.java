package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.codec.StampCodec;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.backlog.Work;
import java.util.ArrayList;
import java.util.List;

/** Commands that must enter the log together, in one slot. */
public final class SlotProposal {
  /** The limit for several commands. A larger command gets a proposal of its own. */
  private static final Quota ROOM = Settings.DEFAULT.batch();

  /** The heap of one part of a decoded transaction, beside its keys and values. */
  private static final long PART_BYTES = 96;

  /** The same for a demand with its amounts. */
  private static final long DEMAND_BYTES = 256;

  /** Another command can grow by this many times its size. */
  private static final long GROWTH = 9;

  /** A proposal is the unit of fairness, so it takes no further command at this nominal cost. */
  private static final long NANOS_MAX = 1_000_000;

  private final List<Payload> encoded = new ArrayList<>();
  private final List<Command> commands = new ArrayList<>();
  private Work work = Work.NONE;
  private long bytes;
  private long decodedBytes;

  /** A proposal of one command. */
  public static SlotProposal of(Payload command, Command decoded) {
    SlotProposal proposal = new SlotProposal();
    proposal.add(command, decoded);
    return proposal;
  }

  /** Whether {@code next} fits in as well. Nothing follows an open-ended command. */
  public boolean hasRoom(Payload next) {
    return encoded.isEmpty()
        || (ROOM.admit(encoded.size() + 1, bytes + next.length())
            && work.nanos() < NANOS_MAX
            && !work.isOpenEnded());
  }

  /** Adds {@code command}, and its decoded form. */
  public void add(Payload command, Command decoded) {
    encoded.add(command);
    commands.add(decoded);
    int length = command.length();
    Transaction transaction =
        decoded instanceof Command.Submit submit ? submit.transaction() : null;
    int parts = transaction == null ? 0 : transaction.parts();
    int pools = transaction == null ? 0 : transaction.namedPools();
    work = work.and(NominalCost.of(decoded, length, parts, pools));
    bytes += length;
    decodedBytes += length;
    decodedBytes +=
        transaction != null && !transaction.isConditional()
            ? objectBytes(parts, pools, length)
            : GROWTH * length;
  }

  /** Candidates stay in the bytes that the client sent, and so keep all of them alive. */
  private static long objectBytes(int parts, int pools, int encodedBytes) {
    long demandBytes = pools == 0 ? 0 : DEMAND_BYTES * pools + encodedBytes;
    return PART_BYTES * (2 + parts) + demandBytes;
  }

  /** Gives the commands so far the time and the caller of their records. Call it once. */
  public void stamp(Stamp stamp) {
    int following = commands.size() - 1;
    Payload first = encoded.getFirst();
    Payload stamped = Payload.wrap(StampCodec.prepend(stamp, following, first.bytes()));
    encoded.set(0, stamped);
    commands.set(0, new Command.Stamped(commands.getFirst(), stamp, following));
    bytes += stamped.length() - first.length();
  }

  /** Puts {@code command} before all others. */
  public void prepend(Command command) {
    add(Payload.wrap(CommandEncoder.encode(command)), command);
    encoded.addFirst(encoded.removeLast());
    commands.addFirst(commands.removeLast());
  }

  List<Payload> encoded() {
    return encoded;
  }

  Work work() {
    return work;
  }

  List<Command> commands() {
    return commands;
  }

  /** The estimated heap of the decoded commands. */
  long decodedBytes() {
    return decodedBytes;
  }

  /** The encoded size of the commands. */
  public long bytes() {
    return bytes;
  }
}
