package dev.ordinal.server.peer;

import com.google.common.collect.Comparators;
import dev.ordinal.common.Printable;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.Known;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.membership.NodePolicy;
import dev.ordinal.server.net.CertificateNames;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The known nodes and their addresses. The configuration decides who is a member. A connected
 * node's advertised address overrides the configured one. Safe for use by several threads.
 */
final class PeerDirectory {
  /** The most non-members that may be connected at a time. */
  static final int GUESTS_MAX = Configuration.MEMBERS_MAX;

  private static final int TOLD_MAX = Configuration.MEMBERS_MAX + GUESTS_MAX;

  /** More than two host names with their ports. */
  private static final int ADDRESS_CHARACTERS_MAX = 1_024;

  private final PeerIdentity self;
  private final Map<Integer, Present> present = new TreeMap<>();

  /** The addresses that members reported, used while this node is not a member. */
  private final Map<Integer, NodeAddress> told = new TreeMap<>();

  /** The feature level that each node supported in its last hello. */
  private final Map<Integer, FeatureLevel> supported = new TreeMap<>();

  /**
   * The members and their certificate names, as a seed node reported them. A new node replays old
   * configurations, which may not contain the members that it catches up from.
   */
  private final Map<Integer, String> vouched = new TreeMap<>();

  /** The URL of etcd's API from each node's last hello. It outlasts the connection. */
  private final Map<Integer, String> etcdUrls = new TreeMap<>();

  /** The members that showed no certificate when they were last connected. */
  private final Set<Claim> leftInPlaintext = new HashSet<>();

  /** By node. Read without the lock, for every message that is sent. */
  private final Map<Integer, RemovalGrace> graces = new ConcurrentHashMap<>();

  private FeatureLevel lowestMet = FeatureLevel.NEWEST;
  private String ownName;
  private Configuration configuration;
  private NodePolicy policy = NodePolicy.OPEN;

  /** A node with inbound connections, as of its last hello. */
  private static final class Present {
    private final Incarnation disk;
    private NodeAddress address;
    private String name = CertificateNames.NONE;
    private int lanes;

    Present(Incarnation disk, NodeAddress address) {
      this.disk = disk;
      this.address = address;
    }
  }

  PeerDirectory(PeerIdentity self, String ownName, Configuration configuration) {
    this.self = self;
    this.ownName = ownName;
    this.configuration = configuration;
  }

  synchronized void enter(Configuration next) {
    graces.keySet().removeAll(next.nodes());
    present.forEach((node, there) -> {
      if (policy.enforced() && configuration.names(node, there.disk) && next.member(node) == null) {
        graces.put(node, new RemovalGrace(new Claim(node, there.disk, there.name), next.number()));
      }
    });
    vouched
        .keySet()
        .removeIf(node -> configuration.member(node) != null && next.member(node) == null);
    leftInPlaintext.removeIf(member -> !next.names(member.node(), member.disk()));
    configuration = next;
    if (isSelfMember()) {
      vouched.clear();
    }
  }

  /** Null unless {@code node} was removed a moment ago, while rules were on. */
  @Nullable RemovalGrace grace(int node) {
    return graces.get(node);
  }

  /** Ends the farewells that began with the configuration {@code successor}. */
  void endGraces(long successor) {
    graces.values().removeIf(grace -> grace.successor() == successor);
  }

  /** Whether lanes to and from {@code claim} stay in use. */
  boolean keeps(Claim claim) {
    RemovalGrace grace = grace(claim.node());
    return (grace != null && grace.member().equals(claim)) || objection(claim) == null;
  }

  private boolean isSelfMember() {
    return configuration.names(self.node(), self.disk().asConfigured());
  }

  synchronized void rename(String name) {
    ownName = name;
  }

  synchronized void enforce(NodePolicy next) {
    policy = next;
  }

  synchronized NodePolicy policy() {
    return policy;
  }

  /** Trusts the member list in {@code answer}, which came from a seed address. */
  synchronized void vouch(Hello answer) {
    if (!isSelfMember() && answer.getKnownCount() > 0) {
      vouched.clear();
      answer.getKnownList().stream()
          .limit(Configuration.MEMBERS_MAX)
          .forEach(each -> vouched.put(each.getNode(), each.getCertificateName()));
    }
  }

  /** Why {@code claim} is not admitted yet; null if it is. */
  synchronized @Nullable String objection(Claim claim) {
    String objection = isVouchedFor(claim) ? null : policy.objection(claim, configuration);
    return objection == null ? null : Printable.line(objection);
  }

  /** A member that the seed reported without a name may show any, unless the roster has one. */
  private boolean isVouchedFor(Claim claim) {
    String name = vouched.get(claim.node());
    if (name == null) {
      return false;
    }
    String expected = name.isEmpty() ? policy.roster().nameOf(claim.node(), configuration) : name;
    return !policy.encrypted() || expected.isEmpty() || expected.equals(claim.name());
  }

  /** Why {@code claim} gets no snapshot; null if it gets one. */
  synchronized @Nullable String objectionToSnapshot(Claim claim) {
    if (!isSelfMember()) {
      // It may not have replayed the rules yet.
      return "asks node %d, which is not a member: only members send snapshots"
          .formatted(self.node());
    }
    if (claim.node() == self.node()) {
      return "calls itself node %d, which is the node that it asks".formatted(self.node());
    }
    return objectionToCall(claim);
  }

  /** Why {@code claim} may not forward writes; null if it may. */
  synchronized @Nullable String objectionToForwarding(Claim claim) {
    return claim.node() != self.node() && configuration.names(claim.node(), claim.disk())
        ? objectionToCall(claim)
        : "is not a member of this cluster, and only members forward writes";
  }

  private @Nullable String objectionToCall(Claim claim) {
    String objection = objection(claim);
    if (objection == null && policy.isUnproven(claim) && !usesPlaintext(claim)) {
      return "shows no certificate, and was not last connected without one: start it with"
          + " --tls-cert";
    }
    return objection;
  }

  /** A member has no connections while it repairs its state, so its last ones count too. */
  private boolean usesPlaintext(Claim claim) {
    Present there = present.get(claim.node());
    return there == null
        ? leftInPlaintext.contains(claim)
        : there.disk.equals(claim.disk()) && there.name.isEmpty();
  }

  /** Whether {@code node} is let in under {@code name}, with the disk that it is known by. */
  synchronized boolean admits(int node, String name) {
    Configuration.Member member = configuration.member(node);
    Incarnation disk = member == null ? new Incarnation(0, 0) : member.incarnation();
    return objection(new Claim(node, disk, name)) == null;
  }

  /** The certificate names that the connected members show, this node among them. */
  synchronized Map<Integer, String> memberNames() {
    Map<Integer, String> names = new TreeMap<>();
    present.forEach((node, there) -> {
      if (configuration.names(node, there.disk)) {
        names.put(node, there.name);
      }
    });
    if (isSelfMember()) {
      names.put(self.node(), ownName);
    }
    return names;
  }

  /** The name that member {@code node} is bound to, or else the one that it shows. */
  synchronized String memberName(int node) {
    String bound = policy.roster().nameOf(node, configuration);
    return bound.isEmpty() ? memberNames().getOrDefault(node, CertificateNames.NONE) : bound;
  }

  /** What is wrong with the number or the address in {@code hello}; null if nothing is. */
  synchronized @Nullable Refusal flawOf(Hello hello) {
    int node = hello.getNode();
    Incarnation disk = PeerIdentity.disk(hello);
    NodeAddress address = addressIn(hello.getAddress());
    if (node < 1 || node == self.node() || address == null) {
      return Refusal.plain(
          "calls itself node %d at '%s'; this is node %d, and every node has a number of its own"
              .formatted(node, Refusal.quoted(hello.getAddress()), self.node()));
    }
    if (!configuration.names(node, disk) && !address.peers().isDiallable()) {
      return Refusal.plain(
          "advertises '%s', which others cannot dial: start it with another --address"
              .formatted(Refusal.quoted(address.peers().toString())));
    }
    return null;
  }

  /**
   * Registers a lane that the sender of a valid {@code hello} opened. Returns the refusal, if any.
   */
  synchronized @Nullable Refusal arrive(Hello hello, String name) {
    int node = hello.getNode();
    Incarnation disk = PeerIdentity.disk(hello);
    NodeAddress address = NodeAddress.parse(hello.getAddress());
    Refusal refusal = refusalOf(node, disk);
    if (refusal != null) {
      return refusal;
    }
    Present there = present.get(node);
    if (there == null || !there.disk.equals(disk)) {
      there = new Present(disk, address);
      present.put(node, there);
    }
    there.address = address;
    there.name = name;
    there.lanes++;
    noteFeatures(hello);
    return null;
  }

  private void noteFeatures(Hello hello) {
    supported.put(hello.getNode(), PeerIdentity.supported(hello));
    lowestMet = Comparators.min(lowestMet, PeerIdentity.supported(hello));
    String url = hello.getEtcdUrl();
    etcdUrls.put(hello.getNode(), url.length() > ADDRESS_CHARACTERS_MAX ? "" : url);
    etcdUrls.keySet().removeIf(node -> !isKnown(node));
  }

  /** Where {@code node} serves etcd's API; empty if it does not, or has not connected yet. */
  synchronized String etcdUrl(int node) {
    return node == self.node() ? self.etcdUrl() : etcdUrls.getOrDefault(node, "");
  }

  /** The lowest feature level that a node has supported in a hello to this process. */
  synchronized FeatureLevel lowestLevelMet() {
    return lowestMet;
  }

  /** The highest feature level that all members and guests are known to support. */
  synchronized FeatureLevel commonLevel() {
    return others().map(this::levelOf).reduce(FeatureLevel.NEWEST, Comparators::min);
  }

  /** The other members and guests that are not known to support {@code level}, ascending. */
  synchronized List<Integer> nodesBelow(FeatureLevel level) {
    return others().filter(node -> !levelOf(node).isAtLeast(level)).distinct().sorted().toList();
  }

  private Stream<Integer> others() {
    return Stream.concat(configuration.nodes().stream(), present.keySet().stream())
        .filter(node -> node != self.node());
  }

  private FeatureLevel levelOf(int node) {
    return supported.getOrDefault(node, FeatureLevel.OLDEST_SERVED);
  }

  private @Nullable Refusal refusalOf(int node, Incarnation disk) {
    boolean isMember = configuration.names(node, disk);
    Present there = present.get(node);
    if (!isMember && there != null && !there.disk.equals(disk)) {
      return Refusal.plain(
          ("has disk %s, but another node %d, with disk %s, is connected: choose another"
                  + " number")
              .formatted(disk, node, there.disk));
    }
    if (!isMember && there == null && guests().size() >= GUESTS_MAX) {
      return Refusal.plain("is one too many: %d nodes wait here already".formatted(GUESTS_MAX));
    }
    return null;
  }

  /** Whether {@code disk} is that of a member. */
  synchronized boolean isMember(Incarnation disk) {
    return configuration.members().stream().anyMatch(one -> one.incarnation().equals(disk));
  }

  /** Unregisters a lane that {@link #arrive} accepted. */
  synchronized void leave(int node, Incarnation disk) {
    Present there = present.get(node);
    if (there == null || !there.disk.equals(disk)) {
      return;
    }
    there.lanes--;
    if (there.lanes == 0) {
      present.remove(node);
      supported.remove(node); // it may return with another version
      if (configuration.names(node, disk)) {
        leftInPlaintext.removeIf(member -> member.node() == node);
        if (there.name.isEmpty()) {
          leftInPlaintext.add(new Claim(node, disk, there.name));
        }
      }
    }
  }

  /** Records the addresses and the version from the reply to a hello. */
  synchronized void learn(Hello answer) {
    if (answer.getKnownCount() > 0) {
      told.clear();
    }
    noteFeatures(answer);
    learn(answer.getNode(), answer.getAddress());
    for (Known known : answer.getKnownList()) {
      learn(known.getNode(), known.getAddress());
    }
    supported.keySet().removeIf(node -> !isKnown(node));
  }

  private boolean isKnown(int node) {
    return configuration.member(node) != null
        || present.containsKey(node)
        || told.containsKey(node);
  }

  private void learn(int node, String text) {
    NodeAddress address = addressIn(text);
    boolean hasRoom = told.size() < TOLD_MAX || told.containsKey(node);
    if (address != null && node != self.node() && hasRoom) {
      told.put(node, address);
    }
  }

  /** Null if {@code text}, which another node sent, is no address. */
  private static @Nullable NodeAddress addressIn(String text) {
    return text.length() > ADDRESS_CHARACTERS_MAX ? null : NodeAddress.parseOrNull(text);
  }

  /** The members and their last known addresses, for the reply to a hello. */
  synchronized List<Known> members() {
    List<Known> known = new ArrayList<>();
    for (int node : configuration.nodes()) {
      NodeAddress address = address(node);
      if (address != null) {
        known.add(
            Known.newBuilder()
                .setNode(node)
                .setAddress(address.toString())
                .setCertificateName(memberName(node))
                .build());
      }
    }
    return known;
  }

  /**
   * The nodes to dial, with their addresses: the other members and all connected nodes. A
   * non-member also dials the members that were reported to it.
   */
  synchronized Map<Integer, HostPort> wanted() {
    Set<Integer> nodes = new TreeSet<>(configuration.nodes());
    nodes.addAll(present.keySet());
    if (!isSelfMember()) {
      nodes.addAll(told.keySet());
    }
    nodes.remove(self.node());
    Map<Integer, HostPort> wanted = new TreeMap<>();
    for (int node : nodes) {
      NodeAddress address = address(node);
      if (address != null) {
        wanted.put(node, address.peers());
      }
    }
    return wanted;
  }

  /** Null if it is not known. */
  synchronized @Nullable NodeAddress address(int node) {
    if (node == self.node()) {
      return self.address();
    }
    Present there = present.get(node);
    if (there != null) {
      return there.address;
    }
    Configuration.Member member = configuration.member(node);
    NodeAddress configured = member == null ? null : NodeAddress.parseOrNull(member.address());
    return configured == null ? told.get(node) : configured;
  }

  /** Ascending by node. */
  synchronized List<Guest> guests() {
    List<Guest> guests = new ArrayList<>();
    present.forEach((node, there) -> {
      if (!configuration.names(node, there.disk)) {
        guests.add(new Guest(node, there.disk, there.address, there.name));
      }
    });
    return guests;
  }
}
