package dev.ordinal.backup.destination;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A destination with all that is needed to reach it. A folder has no {@code s3}. */
public record PortableDestination(String address, Optional<S3> s3) {
  /** Without a key, the credentials are those of the machine's role. */
  public record S3(URI endpoint, String region, Optional<AccessKey> key) {}

  /** Credentials that do not expire. */
  public record AccessKey(String id, String secret) {}

  /** A folder inside this destination. */
  public PortableDestination resolve(String folder) {
    return new PortableDestination(address + "/" + folder, s3);
  }

  public Destination open() {
    if (s3.isEmpty()) {
      return new FolderDestination(Path.of(address));
    }
    return new S3Destination(
        address,
        s3.get().endpoint(),
        s3.get().region(),
        s3.get()
            .key()
            .map(S3Credentials::of)
            .orElseGet(() -> S3Credentials.of(null, true, Map.of())));
  }

  @Override
  public String toString() {
    return address;
  }
}
