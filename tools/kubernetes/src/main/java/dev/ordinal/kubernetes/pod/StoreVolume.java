package dev.ordinal.kubernetes.pod;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.DirectoryRefused;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.data.LastAddresses;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The volume of a pod of the store's chart, whose scripts use these files:
 *
 * <pre>
 * replica/   the data directory, which appears only when it is complete
 * ticket     exists while this volume may found its node
 * domain     what follows POD.NAME-peers in the members' names
 * </pre>
 */
record StoreVolume(Path root) {
  private Path replica() {
    return root.resolve("replica");
  }

  boolean hasData() {
    return Files.exists(replica());
  }

  /** Empty without data, or if that is damaged, which is for the server to repair or report. */
  Optional<UUID> cluster() {
    try {
      return hasData()
          ? Optional.of(DataDirectory.identify(replica()).clusterId())
          : Optional.empty();
    } catch (DirectoryRefused _) {
      return Optional.empty();
    }
  }

  /** The domain under which the data knows this node. */
  Optional<String> domainInData(int node) {
    return Optional.ofNullable(LastAddresses.remembered(replica()).byNode().get(node))
        .map(address -> address.peers().host().replaceFirst("^[^.]+\\.[^.]+", ""));
  }

  boolean hasDomain() {
    return Files.exists(root.resolve("domain"));
  }

  void setDomain(String domain) {
    Folders.replace(root.resolve("domain"), domain);
  }

  /** Stays the same until it is dropped, so that a founding that was cut off can continue. */
  String ticket() throws IOException {
    Path file = root.resolve("ticket");
    if (!Files.exists(file)) {
      Folders.replace(file, UUID.randomUUID().toString());
    }
    return Files.readString(file);
  }

  void dropTicket() throws IOException {
    Files.deleteIfExists(root.resolve("ticket"));
    Folders.sync(root);
  }

  /** Turns access control on, unless the store has access rules. */
  void nominate(String administrator) {
    new AdminNomination(administrator, true).leaveIn(replica());
  }
}
