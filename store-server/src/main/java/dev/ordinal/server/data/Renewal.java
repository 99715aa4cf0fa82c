package dev.ordinal.server.data;

import dev.ordinal.consensus.log.Identity;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards an untrusted log. The node rejoins under its own ID with a new disk identity, which has
 * never voted. The old data stays in {@code former/} until the new disk is a member, so that
 * nothing is lost if all nodes do this at once.
 *
 * <p>The new directory is built beside the old one, and then moved in part by part. The identity
 * moves last, and until then {@link #finish} can resume after a crash.
 *
 * <p>This is the only repair for a log. Repairing single entries would rarely save a transfer, and
 * would add a second way to write the log.
 */
final class Renewal {
  private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);
  private static final String NEXT = "renewal";
  private static final String FORMER = "former";
  private static final String IDENTITY = "identity";
  private static final List<String> PARTS =
      List.of("log", Formatting.STATE, Formatting.PROFILE, "identity.copy", IDENTITY);

  private final Path dir;

  Renewal(Path dir) {
    this.dir = dir;
  }

  void begin(Identity before, Profile profile) throws IOException {
    Path next = dir.resolve(NEXT);
    Folders.delete(next);
    Identity after = Identity.newcomer(before.clusterId(), before.historyId(), before.nodeId());
    Formatting.newcomer(next, after, profile);
  }

  /** Moves a prepared directory into place. Returns false if there is none. */
  boolean finish() throws IOException {
    Path next = dir.resolve(NEXT);
    if (!Files.exists(next.resolve(IDENTITY))) {
      Folders.delete(next);
      return false;
    }
    Files.createDirectories(dir.resolve(FORMER));
    for (String part : PARTS) {
      if (Files.exists(next.resolve(part))) {
        setAside(part);
        Files.move(next.resolve(part), dir.resolve(part), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    Folders.sync(dir);
    Folders.delete(next);
    return true;
  }

  /** Keeps the data from before the first renewal: only that has votes which may matter. */
  private void setAside(String part) throws IOException {
    Path former = dir.resolve(FORMER).resolve(part);
    if (Files.exists(former)) {
      Folders.delete(dir.resolve(part));
    } else if (Files.exists(dir.resolve(part))) {
      Files.move(dir.resolve(part), former, StandardCopyOption.ATOMIC_MOVE);
      Folders.sync(dir.resolve(FORMER));
    }
  }

  boolean hasFormer() {
    return Files.exists(dir.resolve(FORMER));
  }

  /** Deletes the old data, once the new disk is a member. */
  void forget() {
    try {
      Folders.delete(dir.resolve(FORMER));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot delete the replaced data in former/");
    }
  }
}
