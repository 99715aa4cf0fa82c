package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows when it is asked for a change.
 *
 * @param leader the node that leads
 * @param now the configuration in force
 * @param decided everything through this slot is
 * @param standings how far the members are, with the disks that the configuration names
 * @param guests who waits, by node
 */
public record MembershipView(
    int leader,
    Configuration now,
    long decided,
    Map<Integer, Standing> standings,
    Map<Integer, Waiting> guests) {
  public MembershipView {
    standings = new TreeMap<>(standings);
    guests = new TreeMap<>(guests);
  }

  /**
   * How far a disk is.
   *
   * @param matched its log equals the leader's through here; -1 if unknown
   */
  public record Standing(long matched, long applied, long silentMillis, Health health) {
    static final Standing UNKNOWN = new Standing(-1, 0, 0, Health.UNHEARD);
  }

  /** What can be expected of a disk. */
  public enum Health {
    /** It lives and is within a window of what is decided. */
    READY,
    /** It is silent, or further behind. */
    NOT_READY,
    /** This leader is new to it, and will soon know. */
    UNHEARD
  }

  /** A connected node that the configuration does not name. */
  public record Waiting(Incarnation incarnation, String address, @Nullable Standing standing) {}

  /** The same with {@code applicant} among the guests. It has got nothing so far. */
  public MembershipView with(Claim applicant, String address) {
    Map<Integer, Waiting> more = new TreeMap<>(guests);
    Standing behind = new Standing(0, 0, 0, Health.NOT_READY);
    more.put(applicant.node(), new Waiting(applicant.disk(), address, behind));
    return new MembershipView(leader, now, decided, standings, more);
  }

  /** How far {@code member} is with its disk. */
  Standing standing(Configuration.Member member) {
    Waiting waiting = guests.get(member.node());
    Standing standing =
        waiting != null && waiting.incarnation().equals(member.incarnation())
            ? waiting.standing()
            : standings.get(member.node());
    return standing == null ? Standing.UNKNOWN : standing;
  }

  /** Whether {@code member} could vote at once. */
  public boolean isReady(Configuration.Member member) {
    return health(member) == Health.READY;
  }

  Health health(Configuration.Member member) {
    boolean isLeader = member.node() == leader && now.names(leader, member.incarnation());
    return isLeader ? Health.READY : standing(member).health();
  }

  /** Whether it is too early to say that {@code nodes}, voters of {@code next}, are not ready. */
  public boolean isEarly(Configuration next, List<Integer> nodes) {
    return next.members().stream()
        .anyMatch(member -> nodes.contains(member.node()) && health(member) == Health.UNHEARD);
  }
}
