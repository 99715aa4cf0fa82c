package dev.ordinal.server.peer;

import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import dev.ordinal.server.membership.Claim;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A removed member stays connected briefly, to learn of its removal. Otherwise it would keep
 * sending clients to the old members. It gets no entry after the stop-sign, the entry that changes
 * the configuration.
 *
 * @param successor the number of the first configuration without it
 */
record RemovalGrace(Claim member, long successor) {
  static final Duration DURATION = Duration.ofSeconds(3);

  /** The part of {@code message} that the member may get; null if there is none. */
  @Nullable Message allowed(Message message) {
    if (message instanceof Message.CatchUp(List<LoggedEntry> entries, long _)) {
      return throughStopSign(entries);
    }
    boolean isEarlier =
        !(message instanceof Message.Learning) && message.configuration() < successor;
    return isEarlier || message instanceof Message.Closed ? message : null;
  }

  private @Nullable Message throughStopSign(List<LoggedEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i).entry();
      if (entry.kind() == Entry.Kind.STOP_SIGN
          && ConfigurationCodec.decode(entry.payload().bytes()).number() == successor) {
        return new Message.CatchUp(entries.subList(0, i + 1), entries.get(i).slot());
      }
    }
    return null;
  }
}
