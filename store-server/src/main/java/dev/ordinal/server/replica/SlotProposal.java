package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.StampCodec;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Stamp;
import java.util.ArrayList;
import java.util.List;

/** Commands that must enter the log together, in one slot. */
public final class SlotProposal {
  /** The limit for several commands. A larger command gets a proposal of its own. */
  private static final Quota ROOM = Settings.DEFAULT.batch();

  private final List<Payload> encoded = new ArrayList<>();
  private final List<Command> commands = new ArrayList<>();
  private long bytes;

  /** A proposal of one command. */
  public static SlotProposal of(Payload command, Command decoded) {
    SlotProposal proposal = new SlotProposal();
    proposal.add(command, decoded);
    return proposal;
  }

  /** Whether {@code next} fits in as well. */
  public boolean hasRoom(Payload next) {
    return encoded.isEmpty() || ROOM.admit(encoded.size() + 1, bytes + next.length());
  }

  /** Adds {@code command}, and its decoded form. */
  public void add(Payload command, Command decoded) {
    encoded.add(command);
    commands.add(decoded);
    bytes += command.length();
  }

  /** Gives all commands the time and the caller of their records. Call it last, and once. */
  public void stamp(Stamp stamp) {
    int following = commands.size() - 1;
    Payload first = encoded.getFirst();
    Payload stamped = Payload.wrap(StampCodec.prepend(stamp, following, first.bytes()));
    encoded.set(0, stamped);
    commands.set(0, new Command.Stamped(commands.getFirst(), stamp, following));
    bytes += stamped.length() - first.length();
  }

  List<Payload> encoded() {
    return encoded;
  }

  List<Command> commands() {
    return commands;
  }

  /** The encoded size of the commands. */
  public long bytes() {
    return bytes;
  }
}
