package dev.ordinal.server.peer;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.log.SealedText;
import dev.ordinal.server.files.Folders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * The recent boot history of this node's disk. Peers use it to detect a rollback: an old copy may
 * reach the same boot count as the original, but with other process IDs.
 */
public final class BootHistory {

  /** A peer that was away for more boots can compare only the boot count. */
  static final int REMEMBERED_MAX = 64;

  private BootHistory() {}

  /**
   * Appends this boot to {@code file}, and returns the history, oldest first.
   *
   * @param foundGroup the last write group in the log
   */
  public static List<Boot> note(Path file, long boot, long foundGroup) {
    List<Boot> starts = new ArrayList<>();
    GroupsFile groups = new GroupsFile(file);
    // If the file is corrupt, peers can check only the boot count.
    Folders.read(file, text -> SealedText.open(text).lines().map(BootText::parse).toList())
        .ifPresent(found -> found.forEach(one -> starts.add(groups.complete(one))));
    starts.add(new Boot(boot, ThreadLocalRandom.current().nextLong(), foundGroup));
    List<Boot> last = starts.subList(Math.max(0, starts.size() - REMEMBERED_MAX), starts.size());
    String lines = last.stream().map(one -> BootText.of(one) + "\n").collect(Collectors.joining());
    groups.save(last.stream());
    Folders.replace(file, SealedText.seal(lines));
    return List.copyOf(last);
  }
}
