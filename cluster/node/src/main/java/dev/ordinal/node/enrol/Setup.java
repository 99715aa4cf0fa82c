package dev.ordinal.node.enrol;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.node.backup.ClusterRestore;
import dev.ordinal.node.backup.EndComparison;
import dev.ordinal.node.backup.LogEnd;
import dev.ordinal.node.backup.SavedCluster;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.FolderChange;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.StoreLineage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Fills the folder of a new machine. Each way can be repeated, wherever they were cut off. */
public record Setup(NodeFolder folder, Applicant machine) {
  /** Makes the folder of the first server. Its first start adds the rules and the ECS cluster. */
  public void init(String cluster, Realm realm, Duration certificateLife, Profile profile)
      throws IOException {
    NodeSettings settings = machine.in(cluster, realm, certificateLife);
    try (FolderChange change = FolderChange.begin(folder)) {
      if (folder.isSetUp()) {
        requireSame(
            folder.settings().equals(settings) && Formatting.profile(folder.replica()) == profile);
        return;
      }
      requirePlausible(Instant.now());
      requireAddresses();
      change.startOver();
      var _ = CertificateFolder.open(folder.keys());
      var _ = Keyring.create(folder.secretKey());
      PrivateFiles.write(folder.clusterKey(), ClusterKey.random() + "\n");
      prepareAlone();
      Formatting.founder(folder.replica(), UUID.randomUUID(), Machines.FOUNDER, alone(), profile);
      new AdminNomination(MachineIdentity.SERVER.of(machine.name()), true)
          .leaveIn(folder.replica());
      completeServer(settings, Machines.FOUNDER, List.of());
      change.finish(settings);
    }
  }

  /**
   * Makes the folder of the only server of a restored cluster. Its first start removes the former
   * servers.
   */
  public void restore(ClusterRestore backup, EndComparison ends)
      throws IOException, InterruptedException {
    SavedCluster saved = backup.saved();
    NodeSettings settings = machine.in(saved.cluster(), saved.realm(), saved.certificateLife());
    try (FolderChange change = FolderChange.begin(folder)) {
      if (folder.isSetUp()) {
        if (folder.restoredFrom().filter(backup::repeats).isEmpty()) {
          throw EcsException.client(
              "%s holds a node; restore on another machine, or delete it with 'ordinal node"
                  + " leave --erase-only'",
              folder.dir());
        }
        requireSame(folder.settings().equals(settings));
        backup.noteRepeat();
        return;
      }
      requirePlausible(Instant.now());
      requireAddresses();
      change.startOver();
      folder.bundle().install(backup.keys());
      // The backup is read first, so that it never looks newer than a store that still commits.
      Optional<LogEnd> end = ends.endOf(backup.plan());
      ends.beforeRestore(
          end, new Survivors(folder).running(saved.servers(), machine.endpoints(), ends.notes()));
      prepareAlone();
      UUID history = backup.into(folder.replica(), alone());
      folder.markRestored(history, backup.source());
      folder.markServersOf(history);
      new AdminNomination(MachineIdentity.SERVER.of(machine.name()), false)
          .leaveIn(folder.replica());
      completeServer(settings, Machines.FOUNDER, List.of());
      change.finish(settings);
    }
  }

  private void prepareAlone() {
    saveAgentKey(
        ClusterKey.of(folder).agentSecret(Role.SERVER, machine.name(), Machine.idOf(machineKey())));
    folder.saveServers(List.of(machine.endpoints()));
    PrivateFiles.createFolder(folder.replica());
  }

  private Members alone() {
    return Members.parse(Machines.FOUNDER + "=" + machine.endpoints().replicaAddress());
  }

  /** Makes the folder of a further machine, with the help of one of {@code servers}. */
  public void join(List<String> servers, JoinToken token) throws IOException, InterruptedException {
    try (FolderChange change = FolderChange.begin(folder)) {
      if (folder.isSetUp()) {
        rejoin(servers, token);
        return;
      }
      requireAddresses();
      change.startOver();
      PrivateFiles.write(folder.authority(), JoinClient.authority(servers, token));
      Messages.Welcome welcome;
      try (JoinClient client = new JoinClient(folder)) {
        welcome =
            client.join(
                servers,
                new Messages.Join(
                    token.text(),
                    machineKey(),
                    machine.name(),
                    machine.role(),
                    machine.endpoints(),
                    Instant.now()));
      }
      // The first copy came in plaintext, and may hide text that other programs would trust.
      PrivateFiles.write(folder.authority(), welcome.authority());
      NodeSettings settings =
          machine.in(welcome.cluster(), welcome.realm(), welcome.certificateLife());
      saveAgentKey(welcome.agentSecret());
      folder.saveServers(Enrolment.preferredFirst(welcome.servers(), settings));
      welcome.server().ifPresent(given -> becomeServer(settings, given));
      change.finish(settings);
    }
  }

  /** The machine proves itself by its own key, so the token may have expired by now. */
  private void rejoin(List<String> servers, JoinToken token)
      throws IOException, InterruptedException {
    NodeSettings settings = folder.settings();
    if (!token.pin().equals(JoinToken.pinOf(Pem.read(folder.authority())))) {
      throw EcsException.client(
          "%s belongs to another cluster than the token; run 'ordinal node leave' first."
              + " After a rotation of the authority, use a new token, or 'ordinal node"
              + " reconnect'",
          folder.dir());
    }
    requireSame(
        settings.equals(
            machine.in(settings.cluster(), settings.realm(), settings.certificateLife())));
    new Reconnection(folder).to(servers, Optional.empty());
  }

  private void requireSame(boolean hasSameSettings) {
    NodeSettings former = folder.settings();
    if (!former.endpoints().host().equals(machine.endpoints().host())
        || (former.role() == machine.role() && !former.networking().equals(machine.networking()))) {
      throw EcsException.client(
          "this machine is set up at %s; 'ordinal node address %s' changes its address, --listen"
              + " and --tls-name",
          former.endpoints().host(), machine.endpoints().host());
    }
    List<String> asked = lines(machine.replicaSettings());
    if (!hasSameSettings
        || !(asked.isEmpty()
            || PrivateFiles.read(folder.replicaConfig()).lines().toList().containsAll(asked))) {
      throw EcsException.client(
          "this machine is set up with other options, see %s; leave yours out, or edit that file"
              + " and restart the node",
          folder.settingsFile());
    }
  }

  /** The authority's life starts now, and no other machine can tell the time yet. */
  static void requirePlausible(Instant now) {
    // An early-access build of Java has a date in the future.
    LocalDate earliest = LocalDate.parse(System.getProperty("java.version.date")).minusYears(1);
    if (LocalDate.ofInstant(now, ZoneOffset.UTC).isBefore(earliest)) {
      throw EcsException.client(
          "the clock shows %s, which is before this program was made; set the clock first", now);
    }
  }

  /** A server that cannot listen must not get as far as the list of machines. */
  private void requireAddresses() {
    OwnAddress.refuseHiddenLoopback(machine.endpoints().host());
    if (machine.role() == Role.SERVER) {
      OwnAddress.requireFreePorts(machine.endpoints(), machine.networking());
    }
  }

  /** It is on the disk before a server hears of it, so a repeated join is recognised. */
  private String machineKey() {
    if (!Files.exists(folder.machineKey())) {
      PrivateFiles.write(folder.machineKey(), ClusterKey.random() + "\n");
    }
    return PrivateFiles.read(folder.machineKey());
  }

  private void saveAgentKey(String secret) {
    folder.saveAgentKey(MachineIdentity.AGENT.of(machine.name()), secret);
  }

  private void becomeServer(NodeSettings settings, Messages.ForServer given) {
    PrivateFiles.write(folder.authorityKey(), given.authorityKey());
    PrivateFiles.write(folder.clusterKey(), given.clusterKey());
    PrivateFiles.write(folder.secretKey(), given.secretKey());
    given.bundle().ifPresent(folder.bundle()::install);
    PrivateFiles.createFolder(folder.replica());
    StoreLineage store = given.store();
    Formatting.newcomer(
        folder.replica(), store.cluster(), store.history(), given.replica(), store.profile());
    folder.markServersOf(store.history());
    completeServer(settings, given.replica(), folder.servers());
  }

  private void completeServer(NodeSettings settings, int number, List<Endpoints> seeds) {
    ServerCredentials credentials = new ServerCredentials(folder, settings);
    credentials.renew(Instant.now());
    credentials.writeAdminProfile();
    Map<String, String> replica = new LinkedHashMap<>();
    replica.put("dir", folder.replica().toString());
    replica.put("node", Integer.toString(number));
    replica.putAll(AddressChange.ofReplica(settings));
    if (!seeds.isEmpty()) {
      replica.put(
          "join",
          seeds.stream().map(each -> each.address(Port.PEERS)).collect(Collectors.joining(",")));
    }
    replica.put("tls-cert", folder.certificate().toString());
    replica.put("require-tls", "true");
    replica.putAll(new TreeMap<>(machine.replicaSettings()));
    PrivateFiles.write(folder.replicaConfig(), String.join("\n", lines(replica)) + "\n");
  }

  private static List<String> lines(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue().replace("\\", "\\\\"))
        .toList();
  }
}
