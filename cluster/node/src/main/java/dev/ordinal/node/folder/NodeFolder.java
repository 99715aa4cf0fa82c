package dev.ordinal.node.folder;

import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.data.Replacement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The folder with all that one machine keeps. */
public record NodeFolder(Path dir) {
  public static final String USUAL = "/var/lib/ordinal-node";

  private static final String RECOVERED =
      "the cluster was recovered on another server, so this one was removed from its cluster;"
          + " 'ordinal node leave' deletes its keys and data";

  public NodeFolder {
    dir = dir.toAbsolutePath().normalize();
  }

  /** It is written last, so a folder that has it is complete. */
  public Path settingsFile() {
    return dir.resolve("node.conf");
  }

  public boolean isSetUp() {
    return Files.exists(settingsFile());
  }

  /** Throws {@link IllegalArgumentException} if they are missing or not valid. */
  public NodeSettings settings() {
    if (Files.notExists(settingsFile())) {
      throw new IllegalArgumentException(
          "%s holds no node; run 'ordinal node init' or 'ordinal node join', or give --dir"
              .formatted(dir));
    }
    try {
      return SettingsText.parse(PrivateFiles.read(settingsFile()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(settingsFile() + ": " + e.getMessage(), e);
    }
  }

  public void save(NodeSettings settings) {
    PrivateFiles.write(settingsFile(), SettingsText.format(settings));
  }

  /** The data directory of a server's replica. */
  public Path replica() {
    return dir.resolve("replica");
  }

  /** The file for {@code ordinal server --config}. */
  public Path replicaConfig() {
    return dir.resolve("replica.conf");
  }

  /** The folder in which the operator describes a server's machine pools. */
  public Path providers() {
    return dir.resolve("providers");
  }

  /** The data directory of the agent. */
  public Path agent() {
    return dir.resolve("agent");
  }

  /** The profile of a server's administrator. */
  public Path admin() {
    return dir.resolve("admin");
  }

  /** The folder of the keys and certificates. */
  public Path keys() {
    return dir.resolve("keys");
  }

  /** The certificate of the cluster's authority. */
  public Path authority() {
    return keys().resolve(CertificateFolder.AUTHORITY);
  }

  /** The key of the authority. Only servers have it. */
  public Path authorityKey() {
    return keys().resolve(CertificateFolder.AUTHORITY_KEY);
  }

  /** The key from which servers derive the secrets of tokens and access keys. */
  public Path clusterKey() {
    return keys().resolve("cluster.key");
  }

  /** A server's private key and certificate, and the certificate of the authority. */
  public Path certificate() {
    return keys().resolve("server.pem");
  }

  /** The hosts that {@link #certificate} was made for. A folder of 0.4.0 does not say. */
  public Optional<List<String>> certifiedHosts() {
    return ifPresent(namesFile()).map(text -> text.lines().toList());
  }

  public void markCertifiedFor(List<String> hosts) {
    PrivateFiles.write(namesFile(), String.join("\n", hosts) + "\n");
  }

  private Path namesFile() {
    return keys().resolve("server.names");
  }

  /** A server's key file for the secrets of tasks. */
  public Path secretKey() {
    return keys().resolve("secret.key");
  }

  /** The access keys that a server's manager accepts. The running node rewrites the file. */
  public Path accessKeys() {
    return keys().resolve("access.keys");
  }

  /** The random secret by which servers recognise this machine. */
  public Path machineKey() {
    return keys().resolve("machine.key");
  }

  /** The access key of the agent: its secret by its ID. */
  public Map<String, String> agentKey() {
    String[] sides = PrivateFiles.read(agentKeyFile()).strip().split("=", 2);
    if (sides.length < 2) {
      throw new IllegalArgumentException(agentKeyFile() + " is damaged: expected ID=SECRET");
    }
    return Map.of(sides[0], sides[1]);
  }

  public void saveAgentKey(String id, String secret) {
    PrivateFiles.write(agentKeyFile(), id + "=" + secret + "\n");
  }

  private Path agentKeyFile() {
    return keys().resolve("agent.key");
  }

  /** The servers that this machine has last heard of. */
  public List<Endpoints> servers() {
    try {
      return List.of(
          JsonMapper.shared().readValue(PrivateFiles.read(serversFile()), Endpoints[].class));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          serversFile() + " is damaged; copy it from another machine", e);
    }
  }

  public void saveServers(List<Endpoints> servers) {
    PrivateFiles.write(serversFile(), JsonMapper.shared().writeValueAsString(servers) + "\n");
  }

  /** When this machine last heard of a change of the servers. */
  public Instant serversChanged() {
    try {
      return Files.getLastModifiedTime(serversFile()).toInstant();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path serversFile() {
    return dir.resolve("servers.json");
  }

  /**
   * Why this machine is no longer in its cluster. The node does not start while there is a cause.
   */
  public Optional<String> removal() {
    // The replica may learn of a recovery, and stop the node, before the programs do.
    return ifPresent(removalFile()).or(() -> Replacement.successor(replica()).map(_ -> RECOVERED));
  }

  public void saveRemoval(String why) {
    PrivateFiles.write(removalFile(), why + "\n");
  }

  Path removalFile() {
    return dir.resolve("removed");
  }

  /** Whether {@link #servers} are known to be those of this history of the store. */
  public boolean hasServersOf(UUID history) {
    return ifPresent(historyFile()).equals(Optional.of(history.toString()));
  }

  public void markServersOf(UUID history) {
    PrivateFiles.write(historyFile(), history + "\n");
  }

  Path historyFile() {
    return dir.resolve("servers.history");
  }

  public BundleFiles bundle() {
    return new BundleFiles(this);
  }

  /** The identity of the profile {@link #admin}, as this server has last heard of it. */
  public Optional<String> adminIdentity() {
    return ifPresent(adminFile());
  }

  public void saveAdminIdentity(String identity) {
    PrivateFiles.write(adminFile(), identity + "\n");
  }

  private Path adminFile() {
    return keys().resolve("admin.name");
  }

  /** Whether this history began with a restore on this machine. */
  public boolean hasRestored(UUID history) {
    return ifPresent(restoredFile()).filter(text -> text.startsWith(history + "\n")).isPresent();
  }

  /** When that restore has ended, if there was one. */
  public Optional<Instant> restoredAt(UUID history) {
    return hasRestored(history)
        ? Optional.of(Instant.ofEpochMilli(restoredFile().toFile().lastModified()))
        : Optional.empty();
  }

  /** The backup and the moment that this folder was restored from. */
  public Optional<String> restoredFrom() {
    return ifPresent(restoredFile()).map(text -> text.substring(text.indexOf('\n') + 1));
  }

  public void markRestored(UUID history, String source) {
    PrivateFiles.write(restoredFile(), history + "\n" + source + "\n");
  }

  Path restoredFile() {
    return dir.resolve("restored");
  }

  /** What this server has last heard of the cluster's backup. */
  public Path backupProgress() {
    return dir.resolve("backup.json");
  }

  static Optional<String> ifPresent(Path file) {
    return Optional.of(file).filter(Files::exists).map(PrivateFiles::read).map(String::strip);
  }
}
