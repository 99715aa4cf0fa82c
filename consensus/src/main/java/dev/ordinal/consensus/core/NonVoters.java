package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of its non-voting followers: learners and guests. A guest is a node that the
 * configuration does not list, or lists with another disk.
 *
 * <p>Non-voters pull decided entries by long polling: a request for undecided slots is answered
 * once they are decided. So each has at most one page in flight, and its own disk sets the pace.
 */
final class NonVoters {
  private static final long NOTHING = -1;

  /** The limit for members and guests together. */
  private static final int NODES_MAX = 2 * Configuration.MEMBERS_MAX;

  /** A guest is forgotten after this many maximum election timeouts of silence. */
  private static final long SILENT_TIMEOUTS = 4;

  private static final class Progress {
    /** Its disk; null before its first report. */
    private @Nullable Incarnation incarnation;

    /** Its decided slot, as it has last reported it. */
    private long decided = Acceptor.UNMATCHED;

    /** Its applied slot, likewise. */
    private long applied;

    /** When it was last heard. */
    private long reportTick;

    /** Its pending request is for the entries after this slot. */
    private long asksAfter = NOTHING;
  }

  private final Local local;
  private final Acceptor acceptor;
  private final Configuration configuration;
  private final Map<Integer, Progress> nodes = new TreeMap<>();

  NonVoters(Local local, Acceptor acceptor) {
    this.local = local;
    this.acceptor = acceptor;
    this.configuration = local.configuration();
    for (int node : configuration.nodes()) {
      Progress progress = new Progress();
      progress.reportTick = local.ticks().now();
      nodes.put(node, progress);
    }
  }

  /** The non-voters that get heartbeats, ascending. */
  List<Integer> learners() {
    return hasOnlyVoters()
        ? List.of()
        : nodes.keySet().stream().filter(node -> !configuration.isVoter(node)).toList();
  }

  private boolean hasOnlyVoters() {
    return nodes.size() == configuration.quorums().members();
  }

  List<ReplicaView.Peer> views() {
    List<ReplicaView.Peer> views = new ArrayList<>();
    for (int node : learners()) {
      if (configuration.member(node) != null && node != local.self()) {
        views.add(view(node));
      }
    }
    return views;
  }

  List<ReplicaView.Guest> guests() {
    List<ReplicaView.Guest> guests = new ArrayList<>();
    nodes.forEach((node, progress) -> {
      Incarnation disk = progress.incarnation;
      if (disk != null && !configuration.names(node, disk)) {
        long silent = local.ticks().now() - progress.reportTick;
        guests.add(new ReplicaView.Guest(node, disk, progress.decided, progress.applied, silent));
      }
    });
    return guests;
  }

  private ReplicaView.Peer view(int node) {
    Progress progress = nodes.getOrDefault(node, new Progress());
    long silent = local.ticks().now() - progress.reportTick;
    return new ReplicaView.Peer(
        node, Configuration.Role.LEARNER, progress.decided, progress.applied, silent);
  }

  /** The lowest decided slot of any learner; 0 if one has not reported yet. */
  long heldByLearners() {
    long held = Long.MAX_VALUE;
    for (int node : learners()) {
      held = Math.min(held, Math.max(0, nodes.getOrDefault(node, new Progress()).decided));
    }
    return held;
  }

  void onReport(int from, Message.Report report) {
    Progress progress = nodes.get(from);
    if (progress == null) {
      return;
    }
    boolean sameDisk = report.incarnation().equals(progress.incarnation);
    progress.incarnation = report.incarnation();
    progress.decided = sameDisk ? Math.max(progress.decided, report.decided()) : report.decided();
    progress.applied = sameDisk ? Math.max(progress.applied, report.applied()) : report.applied();
    progress.reportTick = local.ticks().now();
  }

  void onWant(int from, long decided) {
    Progress progress = progress(from);
    if (progress == null || decided < acceptor.durable().decided()) {
      acceptor.serveDecided(from, decided);
    } else {
      progress.asksAfter = decided;
    }
  }

  /** Starts tracking {@code node} if needed; null if the limit is reached. */
  private @Nullable Progress progress(int node) {
    Progress progress = nodes.get(node);
    if (progress == null && node != local.self() && nodes.size() < NODES_MAX) {
      progress = new Progress();
      nodes.put(node, progress);
      progress.reportTick = local.ticks().now();
    }
    return progress;
  }

  /** Stops tracking guests that have been silent for too long. */
  void forgetSilent() {
    long least = local.ticks().now() - SILENT_TIMEOUTS * local.timing().electionTicksMax();
    nodes
        .entrySet()
        .removeIf(progress ->
            configuration.member(progress.getKey()) == null
                && progress.getValue().reportTick < least);
  }

  /** Answers the pending requests for which entries are now decided. */
  void serve() {
    long decided = acceptor.durable().decided();
    for (Map.Entry<Integer, Progress> entry : nodes.entrySet()) {
      Progress progress = entry.getValue();
      if (progress.asksAfter != NOTHING && progress.asksAfter < decided) {
        acceptor.serveDecided(entry.getKey(), progress.asksAfter);
        progress.asksAfter = NOTHING;
      }
    }
  }

  /** Whether {@code member}'s disk recently reported at least {@code least} decided slots. */
  boolean isReady(Configuration.Member member, long least) {
    Progress progress = nodes.get(member.node());
    return progress != null
        && member.incarnation().equals(progress.incarnation)
        && progress.decided >= least
        && local.ticks().now() - progress.reportTick <= local.timing().electionTicksMax();
  }
}
