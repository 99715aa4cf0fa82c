package dev.ordinal.manager.network;

import com.google.common.base.Preconditions;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Says where the machines of a cluster find a file system.
 *
 * @param server the NFS server; null: each machine has mounted the file system at the path
 * @param options those of an NFS mount, separated by commas
 */
public record FileSource(@Nullable String server, String path, String options) {
  private static final Pattern EXPORT = Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}):(/.*)");

  public FileSource {
    Preconditions.checkArgument(
        path.matches("/\\P{Cc}{0,500}"),
        "the path must be absolute, and have at most 500 characters, unlike '%s'",
        path);
    Preconditions.checkArgument(
        options.matches("[\\w=.,:-]{0,500}"),
        "the options have a form like nfsvers=4.1,hard, not '%s'",
        options);
  }

  public static FileSource mounted(String path) {
    return new FileSource(null, path, "");
  }

  /** Returns the Docker volume in which tasks of 0.9.0 and before kept files without a source. */
  public static String localVolume(String id) {
    return "efs-" + id;
  }

  /** Reads {@code SERVER:/PATH}. */
  public static FileSource nfs(String export, String options) {
    Matcher parts = EXPORT.matcher(export);
    Preconditions.checkArgument(
        parts.matches(), "an export of NFS has the form SERVER:/PATH, not '%s'", export);
    return new FileSource(parts.group(1), parts.group(2), options);
  }

  /** Returns a short text that changes with the source. */
  public String fingerprint() {
    return Hashing.sha256()
        .hashString(toString(), StandardCharsets.UTF_8)
        .toString()
        .substring(0, 12);
  }

  @Override
  public String toString() {
    return server == null ? path : "%s:%s %s".formatted(server, path, options).strip();
  }
}
