package dev.ordinal.server.data;

import dev.ordinal.server.config.Members;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cache of the members' addresses, for a start at which the log is unusable. If it is stale or
 * missing, the operator has to give the addresses.
 */
public final class LastAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(LastAddresses.class);
  private static final String FILE = "members";

  private LastAddresses() {}

  /** Does not sync, because the file is only a cache. A failure is only logged. */
  public static void remember(Path dir, Members members) {
    try {
      Path draft = Files.writeString(dir.resolve(FILE + ".new"), members + "\n");
      Files.move(draft, dir.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot save the members' addresses");
    }
  }

  /** Empty if the file is missing. */
  public static Members remembered(Path dir) {
    return Folders.read(dir.resolve(FILE), Members::parse).orElse(new Members(Map.of()));
  }
}
