package dev.ordinal.simulation.damage;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.log.LogFailure;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.log.RocksLog;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.simulation.conditions.Chance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Writes a log to real files, damages one of them, and opens the log again. The log must report the
 * damage, or still have every promise and entry. Missing old entries may be reported later, when
 * they are read.
 */
public final class DamagedLog implements LongFunction<String> {
  private static final int GROUPS_MAX = 12;
  private static final int PAYLOAD_BYTES_MAX = 20_000;
  private static final List<Integer> VOTERS = List.of(1, 2, 3);

  /** For the class loader of mutants. */
  public DamagedLog() {}

  /** Runs {@code seed} and returns what went wrong; empty if nothing did. */
  @Override
  public String apply(long seed) {
    try {
      Path folder = Files.createTempDirectory("damaged-log-");
      try {
        return new Run(seed, folder).outcome();
      } finally {
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("seed " + seed, e);
    }
  }

  private static final class Run {
    private final Chance chance;
    private final Path node;
    private final Path log;
    private final Path older;
    private final List<LoggedEntry> entries = new ArrayList<>();
    private Ballot promised = Ballot.NONE;
    private long group;

    Run(long seed, Path folder) {
      chance = Chance.of(seed);
      node = folder.resolve("node");
      log = DataDirectory.log(node);
      older = folder.resolve("older");
      UUID cluster = new UUID(seed, 1);
      DataDirectory.format(
          node,
          Identity.founder(cluster, new UUID(seed, 2), 1, VOTERS),
          Configuration.ofMajorities(1, VOTERS));
    }

    String outcome() throws IOException {
      writeGroups();
      copy(log, older);
      writeGroups();
      List<Path> files = files(log);
      Path struck = chance.pick(files);
      FileFault fault = chance.pick(FileFault.ALL);
      fault.strike(struck, older.resolve(log.relativize(struck)), chance);
      String wrong = reopened(struck.toString().endsWith(".log"));
      return wrong.isEmpty()
          ? ""
          : "%s, after %s of %s".formatted(wrong, fault, struck.getFileName());
    }

    private void writeGroups() {
      try (LogStore store = intact(RocksLog.open(node))) {
        for (int left = chance.between(1, GROUPS_MAX); left > 0; left--) {
          group++;
          store.write(group, changes());
        }
      }
    }

    private List<LogChange> changes() {
      List<LogChange> changes = new ArrayList<>();
      if (chance.oneIn(5)) {
        promised = new Ballot(1, promised.round() + 1, chance.pick(VOTERS));
        changes.add(new LogChange.SetBallots(promised, promised));
      }
      LogPoint last =
          entries.isEmpty()
              ? LogPoint.START
              : new LogPoint(entries.getLast().slot(), entries.getLast().hash());
      byte[] payload = new byte[chance.between(1, PAYLOAD_BYTES_MAX)];
      chance.generator().nextBytes(payload);
      entries.add(
          LoggedEntry.after(last.hash(), last.slot() + 1, Entry.batch(Payload.wrap(payload))));
      changes.add(new LogChange.Append(entries.getLast()));
      changes.add(new LogChange.SetDecided(chance.between(last.slot(), last.slot() + 1)));
      return changes;
    }

    /**
     * @param lastWrites whether the file had the latest writes, all of which are read when the log
     *     is opened
     */
    private String reopened(boolean lastWrites) {
      Opened opened;
      try {
        opened = RocksLog.open(node);
      } catch (RuntimeException e) {
        return "damage is reported as damage: " + e;
      }
      return switch (opened) {
        case Opened.Damaged _ -> "";
        case Opened.Torn(LogStore store, RecoveredState recovered, long _) ->
            judge(store, recovered, lastWrites);
        case Opened.Clean(LogStore store, RecoveredState recovered) ->
            judge(store, recovered, lastWrites);
      };
    }

    private String judge(LogStore store, RecoveredState recovered, boolean lastWrites) {
      try (store) {
        if (recovered.writeGroup() != group || !recovered.promised().equals(promised)) {
          return "no write is lost unseen: "
              + "the log ends at group %d of %d, with %s promised instead of %s"
                  .formatted(recovered.writeGroup(), group, recovered.promised(), promised);
        }
        List<LoggedEntry> read = store.read(1, Long.MAX_VALUE, Long.MAX_VALUE);
        return read.equals(entries) ? "" : "entries are read as written: they differ";
      } catch (LogFailure e) {
        return !lastWrites && e.kind() == LogFailure.Kind.CORRUPT
            ? ""
            : "damage is seen at once: " + e;
      }
    }

    private static LogStore intact(Opened opened) {
      if (opened instanceof Opened.Clean(LogStore store, RecoveredState _)) {
        return store;
      }
      throw new IllegalStateException("nothing has happened to it yet: " + opened);
    }

    /** All files that are not empty, in order. */
    private static List<Path> files(Path folder) throws IOException {
      try (Stream<Path> files = Files.walk(folder)) {
        return files
            .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
            .sorted()
            .toList();
      }
    }

    private static void copy(Path from, Path to) throws IOException {
      for (Path file : files(from)) {
        Path copy = to.resolve(from.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }
}
