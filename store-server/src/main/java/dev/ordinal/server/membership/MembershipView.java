package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of the cluster, as input for a membership change.
 *
 * @param now the current configuration
 * @param decided the last decided slot
 * @param standings the replication progress of the members
 * @param guests the connected non-members, by node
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
   * The replication progress of a node.
   *
   * @param matched the last slot known to match the leader's log (Raft: match index); -1 if unknown
   */
  public record Standing(long matched, long applied, long silentMillis, Health health) {
    static final Standing UNKNOWN = new Standing(-1, 0, 0, Health.UNHEARD);
  }

  /** Whether a node could vote now. */
  public enum Health {
    /** It responds, and lags by at most one replication window. */
    READY,
    /** It is silent, or further behind. */
    NOT_READY,
    /** It has not reported to this new leader yet. */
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

  /** The replication progress of {@code member}. */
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
