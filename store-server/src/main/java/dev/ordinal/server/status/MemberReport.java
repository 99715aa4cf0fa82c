package dev.ordinal.server.status;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.proto.admin.v1.Guest;
import dev.ordinal.proto.admin.v1.ListMembersReply;
import dev.ordinal.proto.admin.v1.Member;
import dev.ordinal.proto.admin.v1.Progress;
import dev.ordinal.proto.admin.v1.Role;
import dev.ordinal.proto.store.v1.LeaderHint;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.membership.MembershipView;
import dev.ordinal.server.membership.MembershipView.Health;
import dev.ordinal.server.membership.MembershipView.Standing;
import dev.ordinal.server.net.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Combines what consensus and the peer transport know about the nodes. */
public final class MemberReport {
  private final ReplicaFacts facts;

  public MemberReport(ReplicaFacts facts) {
    this.facts = facts;
  }

  public MembershipView of(ReplicaView view) {
    Map<Integer, Standing> members = new TreeMap<>();
    for (ReplicaView.Peer peer : view.peers()) {
      members.put(
          peer.member(), standing(view, peer.matched(), peer.applied(), peer.silentTicks()));
    }
    if (view.role() == ReplicaView.Role.LEADER) {
      members.put(facts.node(), standing(view, view.length(), view.applied(), 0));
    }
    Map<Integer, MembershipView.Waiting> guests = new TreeMap<>();
    for (dev.ordinal.server.peer.Guest guest : facts.peers().guests()) {
      // The transport hears of a new member a moment after consensus.
      if (!view.configuration().names(guest.node(), guest.incarnation())) {
        guests.put(
            guest.node(),
            new MembershipView.Waiting(
                guest.incarnation(), guest.address().toString(), standing(view, guest)));
      }
    }
    return new MembershipView(facts.node(), view.configuration(), view.decided(), members, guests);
  }

  private @Nullable Standing standing(ReplicaView view, dev.ordinal.server.peer.Guest connected) {
    for (ReplicaView.Guest guest : view.guests()) {
      if (guest.node() == connected.node() && guest.incarnation().equals(connected.incarnation())) {
        return standing(view, guest.decided(), guest.applied(), guest.silentTicks());
      }
    }
    return null;
  }

  private Standing standing(ReplicaView view, long matched, long applied, long silentTicks) {
    ServerConfig.Consensus consensus = facts.config().consensus();
    Health health;
    if (silentTicks > consensus.timing().electionTicksMax()) {
      health = Health.NOT_READY;
    } else if (matched < 0) {
      health = Health.UNHEARD;
    } else {
      boolean near = view.decided() - matched <= consensus.settings().window().countMax();
      health = near ? Health.READY : Health.NOT_READY;
    }
    return new Standing(matched, applied, silentTicks * consensus.tick().toMillis(), health);
  }

  public ListMembersReply list(ReplicaView view, LeaderHint leader) {
    MembershipView members = of(view);
    ListMembersReply.Builder reply =
        ListMembersReply.newBuilder()
            .setCluster(facts.folder().identity().clusterId().toString())
            .setConfiguration(view.configuration().number())
            .setLeader(leader)
            .setLeads(view.role() == ReplicaView.Role.LEADER)
            .setDecidedSlot(view.decided());
    for (Configuration.Member member : view.configuration().members()) {
      reply.addMembers(member(member, members));
    }
    return reply.addAllGuests(guests(view)).build();
  }

  /** The non-members: connected, waiting for admission, or admitted but offline. */
  private List<Guest> guests(ReplicaView view) {
    List<Guest> guests = new ArrayList<>();
    Map<Integer, Claim> away = new TreeMap<>(facts.peers().policy().roster().guests());
    for (dev.ordinal.server.peer.Guest guest : facts.peers().guests()) {
      if (!view.configuration().names(guest.node(), guest.incarnation())) {
        guests.add(guest(guest, standing(view, guest)).build());
        away.remove(guest.node(), guest.claim());
      }
    }
    for (dev.ordinal.server.peer.Guest applicant : facts.peers().applicants()) {
      guests.add(guest(applicant, null).setAwaitsAdmission(true).build());
    }
    away.values().stream()
        .filter(claim -> !view.configuration().names(claim.node(), claim.disk()))
        .forEach(claim -> guests.add(guest(claim).build()));
    guests.sort(Comparator.comparingInt(Guest::getNode));
    return guests;
  }

  private static Guest.Builder guest(
      dev.ordinal.server.peer.Guest guest, @Nullable Standing standing) {
    Guest.Builder shown =
        guest(guest.claim())
            .setAddress(guest.address().clients().toString())
            .setPeerAddress(guest.address().peers().toString());
    return standing == null ? shown : shown.setProgress(progress(standing));
  }

  private static Guest.Builder guest(Claim claim) {
    return Guest.newBuilder()
        .setNode(claim.node())
        .setIncarnation(claim.disk().toString())
        .setCertificateName(claim.name());
  }

  private Member member(Configuration.Member member, MembershipView members) {
    Member.Builder shown =
        Member.newBuilder()
            .setNode(member.node())
            .setRole(
                switch (member.role()) {
                  case VOTER -> Role.VOTER;
                  case LEARNER -> Role.LEARNER;
                })
            .setPriority(member.priority())
            .setIncarnation(member.incarnation().toString());
    NodeAddress address = facts.peers().address(member.node());
    if (address != null) {
      shown.setAddress(address.clients().toString()).setPeerAddress(address.peers().toString());
    }
    Standing standing = members.standings().get(member.node());
    if (standing != null) {
      shown.setProgress(progress(standing));
    }
    return shown.build();
  }

  private static Progress progress(Standing standing) {
    return Progress.newBuilder()
        .setMatchedSlot(Math.max(0, standing.matched()))
        .setAppliedSlot(standing.applied())
        .setSilentMillis(standing.silentMillis())
        .setReady(standing.health() == Health.READY)
        .build();
  }
}
