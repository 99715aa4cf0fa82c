package dev.ordinal.node.enrol;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.ReadView;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.backup.BackupRepository;
import dev.ordinal.node.backup.SavedCluster;
import dev.ordinal.node.backup.SealedKeys;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.BundleFiles;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.KeyRevisions;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.terminal.Complaint;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a running server's keys at the revision that the store names. */
final class ServerKeys {
  private static final Logger AUDIT = LoggerFactory.getLogger("ordinal.audit");

  private final ServerAccess server;

  ServerKeys(ServerAccess server) {
    this.server = server;
  }

  /** Returns the bundle in force, and installs it first if it is new. */
  KeyBundle current() {
    return installed(server.client().snapshot()).orElseThrow(this::behind);
  }

  private EcsException behind() {
    return new EcsException(
        EcsException.Kind.SERVER, "%s does not have the present keys", server.settings().name());
  }

  /** Empty if this server was never offered the bundle that {@code view} names. */
  private Optional<KeyBundle> installed(ReadView view) {
    Optional<KeyRevisions.Revision> named = KeyRevisions.current(view);
    synchronized (this) {
      KeyBundle own = files().read();
      return named.isEmpty() || named.get().number() <= own.revision()
          ? Optional.of(own)
          : files().offer(named.get().id()).map(this::install);
    }
  }

  private synchronized KeyBundle install(KeyBundle next) {
    if (next.revision() > files().read().revision()) {
      files().install(next);
      AUDIT.atInfo().addKeyValue("revision", next.revision()).log("installed the cluster's keys");
    }
    return files().read();
  }

  /**
   * Installs the bundle that {@code view} names, and returns it. A server that joined with 0.4.0
   * must fetch it.
   */
  KeyBundle follow(ReadView view, JoinClient others) throws InterruptedException {
    Optional<KeyBundle> known = installed(view);
    String name = server.settings().name();
    KeyBundle own =
        known.isPresent()
            ? known.get()
            : install(
                others
                    .credentials(JoinClient.addresses(server.folder().servers()), name)
                    .bundle()
                    .orElseThrow(this::behind));
    server
        .folder()
        .saveAgentKey(
            MachineIdentity.AGENT.of(name),
            ClusterKey.of(own).agentSecret(Role.SERVER, name, server.credentials().machineId()));
    return own;
  }

  /** Tells the store that all files of this server show {@code own}. */
  void confirm(ReadView view, KeyBundle own) {
    KeyRevisions revisions = new KeyRevisions(server.client());
    if (KeyRevisions.current(view).map(KeyRevisions.Revision::number).orElse(0L) < own.revision()) {
      revisions.raiseTo(own);
    } else if (KeyRevisions.lags(view, server.settings().name())) {
      revisions.confirm(server.settings().name(), own);
    }
  }

  /** Keeps a proposal. The backup gets it now, so that it never has data without its keys. */
  void accept(KeyBundle next, boolean isFirst) {
    if (current().revision() != next.revision() - 1) {
      throw new EcsException(EcsException.Kind.SERVER, "the keys have changed meanwhile");
    }
    next.backup().ifPresent(plan -> requireSaved(next, plan, isFirst));
    synchronized (this) {
      files().saveOffer(next);
    }
  }

  private void requireSaved(KeyBundle next, BackupPlan plan, boolean isFirst) {
    String name = server.settings().name();
    try (BackupRepository repository = new BackupRepository(plan.destination())) {
      if (isFirst) {
        save(next, repository);
      } else if (!repository.has(server.history(), next)) {
        throw EcsException.client(
            "%s does not see what another server wrote to %s; mount one volume there on all"
                + " servers",
            name, plan.destination());
      }
    } catch (BackupException e) {
      throw EcsException.client(
          "%s, as the user %s, cannot use the backup: %s",
          name, System.getProperty("user.name"), Complaint.words(e));
    }
  }

  /** A proposal comes from a rotation or from {@code backup set}. Only that begins a backup. */
  private void save(KeyBundle next, BackupRepository repository) {
    SealedKeys sealed = new SealedKeys(server.history(), SavedCluster.of(next, server.folder()));
    if (next.isRotatedFrom(files().read())) {
      repository.save(sealed);
    } else {
      repository.begin(sealed);
    }
  }

  private BundleFiles files() {
    return server.folder().bundle();
  }
}
