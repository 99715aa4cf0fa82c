package dev.ordinal.server.leader;

import dev.ordinal.common.Printable;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.auth.AccessPolicy;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.TrustedNodes;
import dev.ordinal.server.membership.NodePolicy;
import dev.ordinal.server.membership.Roster;
import dev.ordinal.server.peer.PeerNetwork;
import dev.ordinal.server.replica.StoreReplica;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the peer network which nodes are let in, whenever the rules change. On the leader, it also
 * keeps the {@link Roster} in step with the members.
 */
public final class NodeAdmission {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAdmission.class);

  /** Far more than the largest roster. */
  private static final PageLimit WHOLE = new PageLimit(4_096, 1 << 20);

  private final Authorizer access;
  private final Journal journal;
  private final PeerNetwork peers;
  private final ServerConfig config;
  private AccessPolicy rules;
  private Roster roster;
  private Set<String> trusted = Set.of();
  private String warned = "";
  private boolean exposed;
  private volatile boolean proposing;

  /** Must be created before anything is applied to {@code journal}. */
  public NodeAdmission(Authorizer access, Journal journal, PeerNetwork peers, ServerConfig config) {
    this.access = access;
    this.journal = journal;
    this.peers = peers;
    this.config = config;
    this.rules = access.policy();
    this.roster = readRoster();
    publish();
  }

  /** For the apply thread, after each slot. */
  @SuppressWarnings("ReferenceEquality") // each reload makes a new one
  public synchronized void applied() {
    if (rules != access.policy()) {
      rules = access.policy();
      Roster before = roster;
      roster = readRoster();
      roster.guests().values().stream()
          .filter(guest -> !before.guests().containsValue(guest))
          .forEach(AuditLog::admittedNode);
      publish();
    }
  }

  private Roster readRoster() {
    Map<String, String> rows = new TreeMap<>();
    for (Row row : journal.reader().scan(Roster.ROWS, journal.reader().lastOrder(), WHOLE).rows()) {
      if (row.version().state() instanceof KeyState.Stored(var value, _)) {
        rows.put(text(row.key().bytes()), text(value.bytes()));
      }
    }
    return Roster.of(rows);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private void publish() {
    boolean encrypted = config.tls().peers().credentials() != null;
    peers.enforce(new NodePolicy(rules.rights().areEnforced(), encrypted, roster, trusted));
  }

  /** Reads the disk, so it may block. For one thread. */
  public void poll(StoreReplica replica, CommitPipeline commits) {
    try {
      trust(TrustedNodes.in(config.node().dir()));
    } catch (UncheckedIOException e) {
      warnOnce("cannot read the file %s: %s".formatted(TrustedNodes.FILE, e.getCause()));
    }
    peers.refreshOwnName();
    ReplicaView view = replica.consensus();
    NodePolicy policy = peers.policy();
    Map<Integer, String> shown = peers.memberNames();
    warnOfOwnName(policy.roster(), view.configuration(), shown);
    warnOfPlaintext(policy, view.configuration());
    if (view.role() != ReplicaView.Role.LEADER || proposing) {
      return;
    }
    Roster next =
        policy.enforced()
            ? policy.roster().following(view.configuration(), shown, policy.trusted())
            : Roster.EMPTY;
    if (!next.equals(policy.roster())) {
      proposing = true;
      propose(
          commits,
          policy.roster(),
          next,
          outcome -> decided(outcome, policy.roster(), next),
          _ -> proposing = false);
    }
  }

  private synchronized void trust(Set<String> names) {
    if (!names.equals(trusted)) {
      trusted = names;
      AuditLog.trustedNodes(names);
      publish();
    }
  }

  private void warnOfOwnName(Roster now, Configuration members, Map<Integer, String> shown) {
    int node = config.node().number();
    String bound = now.nameOf(node, members);
    String own = shown.getOrDefault(node, bound);
    if (!bound.isEmpty() && !own.isEmpty() && !bound.equals(own)) {
      warnOnce(
          ("this node's certificate name is '%s', and its number is bound to '%s': the others do"
                  + " not admit its new connections; restart it, then run 'member replace %d %d'")
              .formatted(own, bound, node, node));
    }
  }

  private void warnOfPlaintext(NodePolicy policy, Configuration members) {
    boolean before = exposed;
    exposed = policy.enforced() && members.members().size() > 1 && !config.tls().peers().required();
    if (exposed && !before) {
      LOG.warn(
          "rules of access are on, but the port for peers accepts plaintext: a caller without a"
              + " certificate can pass for a member that has no recorded certificate name; start"
              + " all nodes with --tls-cert, then with --require-tls");
    }
  }

  private void warnOnce(String problem) {
    if (!problem.equals(warned)) {
      warned = problem;
      LOG.warn("{}", Printable.line(problem));
    }
  }

  private void decided(Outcome outcome, Roster before, Roster next) {
    proposing = false;
    if (outcome instanceof Outcome.Committed) {
      next.members()
          .forEach((node, name) -> {
            if (!name.equals(before.members().get(node))) {
              AuditLog.boundNode(node, name);
            }
          });
    }
  }

  /** Proposes the writes that turn {@code now} into {@code next}, which differs from it. */
  public static void propose(
      CommitPipeline commits,
      Roster now,
      Roster next,
      Consumer<Outcome> onDecided,
      Consumer<RequestAnswer> onRefused) {
    Transaction change = Transaction.blind(now.changesTo(next));
    commits.submitInternal(
        new Command.Submit(change, Command.Submit.BY_THE_STORE), onDecided, onRefused);
  }
}
