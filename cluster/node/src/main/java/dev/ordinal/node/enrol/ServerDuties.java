package dev.ordinal.node.enrol;

import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.Membership;
import dev.ordinal.common.MachineRows;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.scaler.Scaler;
import dev.ordinal.node.backup.BackupDuty;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.Administrators;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Profiles;
import dev.ordinal.node.registry.Upgrades;
import dev.ordinal.server.data.Succession;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Makes a server a member of the store, keeps its files current, and serves its join port. */
final class ServerDuties implements AutoCloseable {
  private static final Duration SOON = Duration.ofMillis(500);
  private static final Duration LEARNER_PAUSE = Duration.ofSeconds(5);
  private static final Duration NOTICE_PAUSE = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMinutes(1);
  private static final int RENEWAL_CHECKS_A_LIFE = 10;

  private final ServerAccess server;
  private final HttpListener listener;
  private final Mirror mirror;
  private final CompletableFuture<Boolean> member = new CompletableFuture<>();
  private final Routine renewal = new Routine("renew the certificates", this::renew);
  private final Routine membership = new Routine("confirm this server's membership", this::advance);
  private final Routine files = new Routine("update the access keys", this::follow);

  private final CompletableFuture<Boolean> ownsName = new CompletableFuture<>();
  private final Routine notices = new Routine("tell the former servers", this::tellFormerServers);
  private final Routine backups;
  private final BackupDuty backup;
  private final SuccessorNotice notice;
  private final JoinClient others;

  /** The order ID of the view that the files show. */
  private long written;

  /** The keys that {@link #follow} has last seen. */
  private Optional<KeyBundle> followed = Optional.empty();

  private volatile Runnable onFiles = () -> {};

  ServerDuties(ServerAccess server, JoinClient others, Consumer<String> onReplaced) {
    this.server = server;
    this.others = others;
    this.notice = new SuccessorNotice(server, others);
    this.backup = new BackupDuty(server.folder(), server.client(), server.history());
    this.backups = new Routine("keep the backup", backup::advance);
    this.mirror = server.client().mirror(List.of(Key.of(MachineRows.PREFIX)));
    this.listener = JoinHandler.listen(server, this::metrics, onReplaced);
    var _ =
        mirror.listen(_ -> {
          files.wake();
          membership.wake();
        });
    List.of(renewal, membership, files).forEach(Routine::start);
    var _ = member.thenRun(backups::start);
    if (Succession.isRecovered(server.history())) {
      notices.start();
    }
  }

  /** Begins to remove the ephemeral workers that are gone, and to scale the pools. */
  Runnable keepWorkers(ClusterStore store) {
    Routine removals =
        new Routine(
            "remove ephemeral workers", new EphemeralWorkers(server, store, this::seen)::review);
    removals.start();
    Scaler scaler = Scaler.start(store, new NodeDriver(server), server.settings().name());
    return () -> {
      removals.close();
      scaler.close();
    };
  }

  private Optional<ReadView> seen() {
    return mirror.awaitLoaded().isDone() ? Optional.of(mirror.view()) : Optional.empty();
  }

  private String metrics() {
    return NodeMetrics.text(
        server.folder(), seen().map(Profiles::all).orElse(List.of()), Instant.now());
  }

  private Duration tellFormerServers() {
    seen().ifPresent(notice::tellAll);
    return NOTICE_PAUSE;
  }

  /** Completes when no instance of a restored backup is bound to the key of this server's agent. */
  CompletableFuture<Boolean> ownsName() {
    return ownsName;
  }

  /** Completes when the replica has caught up, and the access keys are written. */
  CompletableFuture<Boolean> member() {
    return member;
  }

  /** Why one of the duties fails now. */
  Optional<String> problem() {
    return renewal.problem().or(membership::problem).or(files::problem);
  }

  Map<String, String> adminKey() {
    return Map.of(server.credentials().adminIdentity(), server.credentials().adminSecret());
  }

  /** The listener runs after each update of the files, and must not block. */
  void onFiles(Runnable listener) {
    onFiles = listener;
  }

  private Duration renew() {
    server.credentials().makeValid(Instant.now());
    return Collections.min(
        List.of(PAUSE, server.settings().certificateLife().dividedBy(RENEWAL_CHECKS_A_LIFE)));
  }

  private Duration advance() throws InterruptedException {
    Snapshot view = server.client().snapshot();
    Membership store = server.client().admin().membership();
    List<MemberList.Member> members = store.list().members();
    List<Integer> nodes = members.stream().map(MemberList.Member::node).toList();
    if (!Machines.isFounded(view)
        && nodes.equals(List.of(Machines.FOUNDER))
        && Machines.replicas(view).isEmpty()) {
      server.grants().grant(asFirst(true));
      var _ = server.machines().add(asFirst(true));
      return Duration.ZERO;
    }
    Optional<Machine> listed =
        Machines.named(view, server.settings().name())
            .filter(known -> known.id().equals(server.credentials().machineId()));
    if (listed.isEmpty() && isRestoring(view)) {
      server.grants().grant(asFirst(false));
      server.machines().adopt(asFirst(false), Instant.now());
      return Duration.ZERO;
    }
    Machine own = listed.orElseThrow(() -> Machines.unlisted(server.settings().name()));
    Optional<MemberList.Member> replica =
        members.stream().filter(each -> each.node() == own.replica()).findAny();
    if (own.joining() && replica.isEmpty()) {
      var _ =
          store.change(new MemberChange.Add(own.replica(), MachineIdentity.SERVER.of(own.name())));
      return Duration.ZERO;
    } else if (own.joining() && replica.filter(Voters::isReady).isEmpty()) {
      return SOON;
    } else if (Administrators.isInherited(view, own.name())) {
      var _ = new Administrators(server.client()).replace(own.name());
      return Duration.ZERO;
    }
    publishVersions(own);
    if (!member.isDone()) {
      var _ = write(view);
      member.complete(true);
    }
    if (own.joining()) {
      finishJoining(own);
    }
    claimName(view, own);
    if (Machines.predate(view, server.history())) {
      removeLostServers(view, nodes);
      return SOON;
    }
    if (Voters.isNext(members, Machines.replicas(view), own.replica())) {
      var _ = store.change(new MemberChange.Promote(own.replica()));
    }
    return replica.filter(Voters::votes).isPresent() ? PAUSE : own.joining() ? SOON : LEARNER_PAUSE;
  }

  /** A full store must not keep the server from starting. */
  private void publishVersions(Machine own) {
    try {
      new Upgrades(server.client()).publish(own.name());
    } catch (EcsException failure) {
      if (!StoreErrors.isFull(failure)) {
        throw failure;
      }
    }
  }

  /** A recovery has taken them out of the store. This ends their rights, instances and rows. */
  private void removeLostServers(ReadView view, List<Integer> members) throws InterruptedException {
    boolean areGone = true;
    for (Machine each : Machines.all(view)) {
      if (each.role() == Role.SERVER && !members.contains(each.replica())) {
        areGone &= new Removal(server, each).advance(true, false).done();
      }
    }
    if (areGone) {
      server.machines().markRecovered(server.history());
    }
  }

  private boolean isRestoring(ReadView view) {
    return server.folder().hasRestored(server.history())
        && Machines.predate(view, server.history());
  }

  /** Deregisters the instance of a machine that had this name in the backup. */
  private void claimName(Snapshot view, Machine own) throws InterruptedException {
    if (!ownsName.isDone() && isRestoring(view)) {
      Optional<Instances.Instance> lost = Instances.of(new SnapshotCatalog(view), own);
      if (lost.isPresent()) {
        server.instances().deregister(lost.get());
      }
    }
    ownsName.complete(true);
  }

  private Machine asFirst(boolean isJoining) {
    NodeSettings settings = server.settings();
    return new Machine(
        settings.name(),
        server.credentials().machineId(),
        Role.SERVER,
        settings.endpoints(),
        settings.cluster(),
        Machines.FOUNDER,
        isJoining,
        Optional.empty());
  }

  private void finishJoining(Machine own) throws InterruptedException {
    if (own.replica() == Machines.FOUNDER) {
      FeatureRows.networkNewStore(server.client());
      server.instances().createCluster(own.cluster());
    }
    server.machines().markJoined(own);
  }

  /** It also runs without a change, because profiles expire. */
  private Duration follow() throws InterruptedException {
    Optional<ReadView> view = seen();
    Optional<KeyBundle> shown = view.isPresent() ? write(view.get()) : Optional.empty();
    if (shown.isPresent() && !shown.equals(followed)) {
      followed = shown;
      backups.wake();
    }
    onFiles.run();
    shown.ifPresent(bundle -> server.keys().confirm(view.orElseThrow(), bundle));
    return shown.isPresent() ? PAUSE : SOON;
  }

  /** Returns the keys that the files show now; empty if they are newer than {@code view}. */
  private synchronized Optional<KeyBundle> write(ReadView view) throws InterruptedException {
    if (view.order().value() < written) {
      return Optional.empty();
    }
    written = view.order().value();
    KeyBundle bundle = server.keys().follow(view, others);
    // With its rows deleted by mistake, the administrator must keep the right to revert that.
    Machines.named(view, server.settings().name())
        .ifPresent(own -> server.folder().saveAdminIdentity(Administrators.of(view, own.name())));
    server.credentials().renew(Instant.now());
    StringBuilder keys =
        new StringBuilder(
            "# The node rewrites this file. 'ordinal node profile create' adds a key.\n");
    server
        .key()
        .accessKeys(view, Instant.now())
        .forEach((id, secret) -> keys.append(id).append('=').append(secret).append('\n'));
    PrivateFiles.write(server.folder().accessKeys(), keys.toString());
    List<Endpoints> servers = Machines.serving(view, server.history());
    // Until its new address is announced, a server must not go back to dialling its old one.
    boolean hasMoved =
        Machines.named(view, server.settings().name())
            .filter(own -> !own.endpoints().host().equals(server.settings().endpoints().host()))
            .isPresent();
    if (!servers.isEmpty() && !hasMoved) {
      server.folder().saveServers(Enrolment.preferredFirst(servers, server.settings()));
    }
    server.credentials().writeAdminProfile();
    return Optional.of(bundle);
  }

  @Override
  public void close() {
    List.of(renewal, membership, files, notices, backups).forEach(Routine::close);
    backup.close();
    server.close();
    listener.close();
  }
}
