package dev.ordinal.node.enrol;

import com.google.common.util.concurrent.RateLimiter;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.backup.LogEnd;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.KeyRevisions;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Tokens;
import dev.ordinal.node.registry.Tombstone;
import dev.ordinal.node.registry.Upgrades;
import dev.ordinal.server.data.StoreLineage;
import dev.ordinal.server.data.Succession;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a server answers at its join port. It throws {@link EcsException} to refuse. */
final class JoinService {
  private static final Logger AUDIT = LoggerFactory.getLogger("ordinal.audit");

  /** Signatures and certificates allow for little more. */
  private static final Duration CLOCK_ERROR_MAX = Duration.ofMinutes(5);

  private final ServerAccess server;
  private final Supplier<String> metrics;
  private final Consumer<String> onReplaced;

  /** Anybody can cause a refusal, and must not fill the disk with them. */
  private final RateLimiter refusalsLogged = RateLimiter.create(1);

  /**
   * {@code onReplaced} gets a sentence for the user when the cluster goes on without this server.
   */
  JoinService(ServerAccess server, Supplier<String> metrics, Consumer<String> onReplaced) {
    this.server = server;
    this.metrics = metrics;
    this.onReplaced = onReplaced;
  }

  String metrics() {
    return metrics.get();
  }

  String authority() {
    return PrivateFiles.read(server.folder().authority());
  }

  Messages.History history() {
    return new Messages.History(server.history());
  }

  /** The replica tells that also without a majority. */
  LogEnd logEnd() {
    String replica = server.settings().endpoints().address(Port.CLIENTS);
    return new LogEnd(server.history(), server.client().admin().status(replica).log().length());
  }

  Messages.Welcome join(Messages.Join request) {
    NodeSettings.requireName(request.name());
    Ticket ticket = authorize(request);
    Duration clockError = Duration.between(request.now(), Instant.now()).abs();
    if (clockError.compareTo(CLOCK_ERROR_MAX) > 0) {
      throw EcsException.client(
          "the clocks of this machine and the server differ by %d seconds; synchronise them",
          clockError.toSeconds());
    }
    boolean isServer = request.role() == Role.SERVER;
    if (isServer && Machines.predate(server.client().snapshot(), server.history())) {
      throw EcsException.client("the recovery still removes the lost servers; repeat this soon");
    }
    Machine wanted =
        new Machine(
            request.name(),
            Machine.idOf(request.machineKey()),
            request.role(),
            request.endpoints(),
            ticket.cluster(),
            isServer ? afterAllMembers() : 0,
            isServer,
            ticket.ephemeral());
    JoinToken token = JoinToken.parse(request.token());
    Machine machine =
        ticket.isOfPool() ? server.machines().add(wanted) : server.tokens().admit(token, wanted);
    server.grants().grant(machine);
    var _ = server.keys().current();
    AUDIT
        .atInfo()
        .addKeyValue("machine", machine.name())
        .addKeyValue("role", machine.role())
        .addKeyValue("address", machine.endpoints().host())
        .addKeyValue("token", token.id())
        .log("a machine joins");
    return new Messages.Welcome(
        authority(),
        machine.cluster(),
        server.settings().realm(),
        server.settings().certificateLife(),
        server.key().agentSecret(machine.role(), machine.name(), machine.id()),
        serving(server.client().snapshot()),
        isServer ? Optional.of(forServer(machine)) : Optional.empty());
  }

  /** What a valid token says about the machine that joins with it. */
  private record Ticket(String cluster, Optional<Duration> ephemeral, boolean isOfPool) {}

  private Ticket authorize(Messages.Join request) {
    try {
      JoinToken token = JoinToken.parse(request.token());
      Optional<PoolMachine> ordered =
          server.tokens().poolMachine(token, request.role(), request.name(), Instant.now());
      if (ordered.isPresent()) {
        return new Ticket(
            ordered.get().cluster(),
            Optional.of(Duration.ofMinutes(Machine.EPHEMERAL_MINUTES)),
            true);
      }
      Tokens.Entry entry = server.tokens().check(token, request.role(), Instant.now());
      return new Ticket(entry.cluster(), entry.ephemeral(), false);
    } catch (EcsException refusal) {
      if (refusalsLogged.tryAcquire()) {
        AUDIT
            .atWarn()
            .addKeyValue("machine", request.name())
            .addKeyValue("reason", refusal.getMessage())
            .log("refused a machine");
      }
      throw refusal;
    }
  }

  /** An operator may have added replicas by hand. */
  private int afterAllMembers() {
    return server.client().admin().membership().list().members().stream()
            .mapToInt(MemberList.Member::node)
            .max()
            .orElse(0)
        + 1;
  }

  private Messages.ForServer forServer(Machine machine) {
    NodeFolder folder = server.folder();
    return new Messages.ForServer(
        StoreLineage.of(folder.replica()),
        machine.replica(),
        PrivateFiles.read(folder.authorityKey()),
        PrivateFiles.read(folder.clusterKey()),
        PrivateFiles.read(folder.secretKey()),
        folder.bundle().saved());
  }

  /** The read is linearizable, so a lagging server never tells a machine that it was removed. */
  Messages.Servers servers(Messages.Caller caller) {
    ReadView view = server.client().snapshot();
    if (identify(view, caller).isPresent()) {
      return new Messages.Servers(
          true,
          serving(view),
          Optional.empty(),
          Optional.of(KeyRevisions.lags(view, caller.name())));
    }
    Tombstone removed =
        Tombstone.find(view, server.key(), caller.name(), caller.secret())
            .orElseThrow(() -> Machines.unlisted(caller.name()));
    return new Messages.Servers(
        false, List.of(), Optional.of(removed.removedAt()), Optional.empty());
  }

  private List<Endpoints> serving(ReadView view) {
    List<Endpoints> joined = Machines.serving(view, server.history());
    return joined.isEmpty() ? List.of(server.settings().endpoints()) : joined;
  }

  Messages.Progress announce(Messages.Announce request) {
    Machine machine =
        identify(server.client().snapshot(), request.caller())
            .orElseThrow(() -> Machines.unlisted(request.caller().name()));
    if (!machine.endpoints().host().equals(request.host())) {
      server.machines().move(machine, request.host());
      AUDIT
          .atInfo()
          .addKeyValue("machine", machine.name())
          .addKeyValue("address", request.host())
          .log("a machine has a new address");
    }
    new Upgrades(server.client()).started(machine.name(), request.version());
    return new Messages.Progress(true, "");
  }

  Messages.Progress remove(Messages.Remove request) throws InterruptedException {
    NodeSettings.requireName(request.name());
    ReadView view = server.client().snapshot();
    Optional<Machine> caller = identify(view, request.caller());
    boolean isOwn = request.name().equals(request.caller().name());
    if (!isOwn && caller.filter(known -> known.role() == Role.SERVER).isEmpty()) {
      throw EcsException.client("only a server of the cluster may remove another machine");
    }
    Optional<Machine> leaving = isOwn ? caller : Machines.named(view, request.name());
    if (leaving.isEmpty()) {
      return new Messages.Progress(true, request.name() + " is no longer in the cluster");
    } else if (request.name().equals(server.settings().name())) {
      throw new EcsException(EcsException.Kind.SERVER, "another server must remove this one");
    }
    Messages.Progress progress = new Removal(server, leaving.get()).advance(request.force(), isOwn);
    if (progress.done()) {
      AUDIT
          .atInfo()
          .addKeyValue("machine", request.name())
          .addKeyValue("by", request.caller().name())
          .log("removed a machine");
    }
    return progress;
  }

  Messages.Credentials credentials(Messages.Holder holder) {
    Machine machine = recognise(holder);
    KeyBundle keys = server.keys().current();
    return new Messages.Credentials(
        keys.revision(),
        keys.authorities(),
        ClusterKey.of(keys).agentSecret(machine.role(), machine.name(), machine.id()),
        Optional.of(keys).filter(_ -> machine.role() == Role.SERVER));
  }

  Messages.Progress confirm(Messages.Confirm request) {
    Machine machine = recognise(request.holder());
    KeyBundle keys = server.keys().current();
    boolean isCurrent = keys.revision() == request.revision();
    if (isCurrent) {
      new KeyRevisions(server.client()).confirm(machine.name(), keys);
    }
    return new Messages.Progress(isCurrent, "");
  }

  Messages.Progress offer(Messages.Offer request) {
    if (recognise(request.holder()).role() != Role.SERVER) {
      throw EcsException.client("only a server of the cluster may change its keys");
    }
    server.keys().accept(request.bundle(), request.first());
    return new Messages.Progress(true, "");
  }

  Messages.Progress successor(Messages.Successor news) {
    if (!server.key().hasVouched(news.history(), news.host(), news.proof())) {
      throw EcsException.client("only a server of the cluster may name its successor");
    }
    if (Succession.replaces(news.history(), server.history())) {
      onReplaced.accept(SuccessorWatch.replaced(news.host(), server.settings()));
    }
    return new Messages.Progress(true, "");
  }

  private Machine recognise(Messages.Holder holder) {
    NodeSettings.requireName(holder.name());
    Machine machine =
        Machines.named(server.client().snapshot(), holder.name())
            .filter(known -> known.id().equals(Machine.idOf(holder.machineKey())))
            .orElseThrow(() -> Machines.unlisted(holder.name()));
    if (machine.role() == Role.SERVER && !server.key().identifies(machine, holder.agentSecret())) {
      throw EcsException.client(
          "the keys of the server %s are outdated; remove it, and join it again", machine.name());
    }
    return machine;
  }

  private Optional<Machine> identify(ReadView view, Messages.Caller caller) {
    NodeSettings.requireName(caller.name());
    return Machines.named(view, caller.name())
        .filter(known -> server.key().identifies(known, caller.secret()));
  }
}
