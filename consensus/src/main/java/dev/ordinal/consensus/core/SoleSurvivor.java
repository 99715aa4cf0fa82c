package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.ArrayList;
import java.util.List;

/**
 * Disaster recovery after the permanent loss of a quorum, like etcd's {@code --force-new-cluster}.
 * It marks everything that one disk has accepted as decided, and makes that disk the only voter.
 *
 * <p>This is unsafe. Entries that only other members had are lost. If one of them still runs, there
 * are two histories, and the caller must keep the replicas of the two from ever connecting.
 */
public final class SoleSurvivor {
  private SoleSurvivor() {}

  /**
   * The changes to write to the log of {@code node}, as one group.
   *
   * @param disk the ID of its disk, which need not be a voter's
   * @throws IllegalArgumentException if the disk knows no configuration
   */
  public static List<LogChange> changes(RecoveredState recovered, int node, Incarnation disk) {
    Configuration last = recovered.range().configuration();
    if (last.number() == 0) {
      throw new IllegalArgumentException(
          "this disk has not received any data from its cluster yet");
    }
    List<LogChange> changes = new ArrayList<>();
    EntryHash hash = recovered.decidedHash();
    long slot = recovered.decided();
    for (LoggedEntry accepted : recovered.tail()) {
      if (accepted.entry().kind() == Entry.Kind.STOP_SIGN) {
        changes.add(new LogChange.TruncateFrom(accepted.slot()));
        break;
      }
      slot = accepted.slot();
      hash = accepted.hash();
    }
    Configuration alone = alone(last, node, disk);
    Payload payload = Payload.wrap(ConfigurationCodec.encode(alone));
    LoggedEntry stopSign = LoggedEntry.after(hash, slot + 1, Entry.stopSign(payload));
    ConfigurationRange next = new ConfigurationRange(stopSign.slot(), alone);
    changes.add(new LogChange.Append(stopSign));
    changes.add(new LogChange.SetBallots(next.firstBallot(), next.firstBallot()));
    changes.add(new LogChange.SetRange(next));
    changes.add(new LogChange.SetDecided(stopSign.slot()));
    return changes;
  }

  private static Configuration alone(Configuration last, int node, Incarnation disk) {
    Configuration.Member known = last.member(node);
    String address = known == null ? "" : known.address();
    return Configuration.ofMajorities(
        last.number() + 1,
        node,
        List.of(new Configuration.Member(node, Configuration.Role.VOTER, 0, disk, address)));
  }
}
