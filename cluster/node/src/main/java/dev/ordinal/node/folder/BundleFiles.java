package dev.ordinal.node.folder;

import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A server's {@link KeyBundle}, the key files that follow from it, and proposals for the next. */
public record BundleFiles(NodeFolder folder) {
  private static final String OFFER = "offer.";
  private static final int OFFERS_MAX = 32;

  /** Empty until the keys change for the first time. */
  public Optional<KeyBundle> saved() {
    return parse(file());
  }

  /** The bundle in force. An operator may have edited the file with the keys of secrets. */
  public KeyBundle read() {
    Optional<KeyBundle> saved = saved();
    List<String> ofSecrets =
        PrivateFiles.read(folder.secretKey())
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    return saved
        .map(known ->
            new KeyBundle(
                known.revision(),
                known.id(),
                known.settled(),
                ofSecrets,
                known.rotation(),
                known.backup()))
        .orElseGet(() ->
            new KeyBundle(
                0, new UUID(0, 0), first(), ofSecrets, Optional.empty(), Optional.empty()));
  }

  private KeyBundle.Keys first() {
    return new KeyBundle.Keys(
        "",
        new CertificateFolder.Authority(
            PrivateFiles.read(folder.authority()), PrivateFiles.read(folder.authorityKey())),
        PrivateFiles.read(folder.clusterKey()).strip());
  }

  /** The bundle's own file goes last, so an installation that was cut off is repeated. */
  public void install(KeyBundle bundle) {
    PrivateFiles.write(folder.authority(), bundle.authorities());
    PrivateFiles.write(folder.authorityKey(), bundle.inUse().authority().key());
    PrivateFiles.write(folder.clusterKey(), bundle.inUse().clusterKey() + "\n");
    PrivateFiles.write(folder.secretKey(), String.join("\n", bundle.secretKeys()) + "\n");
    bundle.backup().ifPresent(plan -> PrivateFiles.write(backupKeyFile(), plan.key() + "\n"));
    PrivateFiles.write(file(), JsonMapper.shared().writeValueAsString(bundle));
    dropOffers(bundle.revision());
  }

  /** The key of the data of the last backup. It stays when the backup is switched off. */
  public Optional<String> lastBackupKey() {
    return NodeFolder.ifPresent(backupKeyFile());
  }

  private Path backupKeyFile() {
    return folder.keys().resolve("backup.key");
  }

  /** Keeps a proposal, which has no effect until the store names it. */
  public void saveOffer(KeyBundle bundle) {
    dropOffers(bundle.revision() - 1);
    PrivateFiles.write(offerFile(bundle.id()), JsonMapper.shared().writeValueAsString(bundle));
  }

  public Optional<KeyBundle> offer(UUID id) {
    return parse(offerFile(id));
  }

  private void dropOffers(long revisionThrough) {
    try {
      List<Path> newestFirst =
          Folders.files(folder.keys()).stream()
              .filter(each -> each.getFileName().toString().startsWith(OFFER))
              .sorted(Comparator.comparingLong(each -> -each.toFile().lastModified()))
              .toList();
      for (int i = 0; i < newestFirst.size(); i++) {
        Path each = newestFirst.get(i);
        if (i >= OFFERS_MAX
            || parse(each).filter(offer -> offer.revision() > revisionThrough).isEmpty()) {
          Files.deleteIfExists(each);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file() {
    return folder.keys().resolve("bundle.json");
  }

  private Path offerFile(UUID id) {
    return folder.keys().resolve(OFFER + id);
  }

  private static Optional<KeyBundle> parse(Path file) {
    try {
      return NodeFolder.ifPresent(file)
          .map(text -> JsonMapper.shared().readValue(text, KeyBundle.class));
    } catch (JacksonException _) {
      // The parser's message may quote a key.
      throw new IllegalArgumentException(file + " is damaged; copy it from another server");
    }
  }
}
