package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.KeyDifference;
import dev.ordinal.cli.undo.NamedKeys;
import dev.ordinal.cli.undo.PoolChanges;
import dev.ordinal.cli.undo.PoolLimits;
import dev.ordinal.cli.undo.RowImport;
import dev.ordinal.cli.undo.RowLines;
import dev.ordinal.cli.undo.RowProgress;
import dev.ordinal.cli.undo.SparedRows;
import dev.ordinal.cli.undo.TimesToLive;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Printable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal import}: writes the keys of a file of JSON lines. */
@Command(
    name = "import",
    description = {
      "Writes the keys of a file of JSON lines, as 'export' prints them. Other keys stay.",
      "It checks the whole file before it writes. An interrupted import can be repeated."
    })
public final class ImportVerb extends StoreVerb {
  @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--strip-prefix",
      paramLabel = "PREFIX",
      description = "Remove this from the start of each key. Every key must have it.")
  private String stripped = "";

  @Option(
      names = "--add-prefix",
      paramLabel = "PREFIX",
      description = "Put this before each key, after --strip-prefix.")
  private String added = "";

  @Mixin private TimeToLiveOption timeToLive = new TimeToLiveOption();

  @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
  private String file = "";

  /** The new keys of the file's pools and names. */
  private final Set<Key> poolsOfFile = new HashSet<>();

  private final NamedKeys expiring = new NamedKeys();
  private final NamedKeys freed = new NamedKeys();
  private final NamedKeys withoutTime = new NamedKeys();
  private boolean usesPools;
  private long keys;

  @Override
  ExitCode run(OrdinalClient client, Printer out) throws IOException {
    try (RereadInput input = RereadInput.open(file);
        PoolChanges pools = new PoolChanges(client, poolsOfFile::contains)) {
      checkLines(input);
      TimeToLiveOption.requireNone(withoutTime, store);
      GuardedWriter writer = new GuardedWriter(client, Map.of("cause", "import"));
      Applying.Differences differences =
          each -> {
            if (usesPools && !dryRun) {
              checkPools(client, input, writer);
            }
            SparedRows spared = new SparedRows(added);
            compare(
                input,
                new RowImport(
                    client,
                    writer,
                    pools,
                    timeToLive.times(),
                    spared.skipping(each.andThen(this::note))));
            spared.report(store::say);
            timeToLive.report(expiring, store::say);
            freed.report(
                store::say,
                "these keys lose their allocations, because their lines have none: ",
                "");
          };
      Applying applying = new Applying(store, out, writer, pools);
      return dryRun
          ? applying.dryRun(differences)
          : applying.apply(
              differences, "remove the cause, and run the same command again to import the rest");
    } catch (RowLines.InvalidLines invalid) {
      invalid.problems().forEach(store::say);
      return ExitCode.USAGE;
    }
  }

  private void note(KeyDifference write) {
    if (write.givesTimeToLive()) {
      expiring.add(write.key());
    }
    if (write.freesAll()) {
      freed.add(write.key());
    }
  }

  private void checkLines(RereadInput input) throws IOException {
    RowProgress checked = new RowProgress("keys checked", store::say);
    TimesToLive times = timeToLive.times();
    Consumer<RowLines.Line> check =
        line -> {
          checkTime(line, times);
          checkLine(line);
        };
    RowLines.read(input.name(), input.first(), this::renamed, check.andThen(_ -> checked.run()));
    keys = checked.count();
  }

  private void checkTime(RowLines.Line line, TimesToLive times) {
    if (line.expires() && times.millis(line.ttlMillis()) == 0) {
      withoutTime.add(line.key());
    }
  }

  private void checkLine(RowLines.Line line) {
    if (!line.usesPools()) {
      return;
    }
    usesPools = true;
    PoolLimits.check(line);
    if (line.stored().pool() != null) {
      poolsOfFile.add(line.key());
    }
  }

  /** Plain keys are written while they are compared, so the pools need a comparison before that. */
  private void checkPools(OrdinalClient client, RereadInput input, GuardedWriter writer)
      throws IOException {
    try (PoolChanges trial = new PoolChanges(client, poolsOfFile::contains)) {
      var keepingPools = new SparedRows(added).skipping(trial.holdingBack(_ -> {}));
      compare(input, new RowImport(client, writer, trial, timeToLive.times(), keepingPools));
      trial.check();
    }
  }

  private void compare(RereadInput input, RowImport rows) throws IOException {
    Map<Key, Key> newNames =
        poolsOfFile.stream().collect(Collectors.toMap(this::original, pool -> pool));
    RowProgress compared = new RowProgress("of %,d keys".formatted(keys), store::say);
    Consumer<RowLines.Line> add =
        line -> rows.add(line.withPools(pool -> newNames.getOrDefault(pool, pool)));
    RowLines.read(input.name(), input.again(), this::renamed, add.andThen(_ -> compared.run()));
    rows.flush();
  }

  private byte[] renamed(byte[] key) {
    byte[] old = stripped.getBytes(StandardCharsets.UTF_8);
    if (key.length < old.length || !Arrays.equals(key, 0, old.length, old, 0, old.length)) {
      throw new IllegalArgumentException(
          "%s does not start with '%s'".formatted(Key.of(key), Printable.of(stripped)));
    }
    return withPrefix(added, key, old.length);
  }

  /** Undoes {@link #renamed}. */
  private Key original(Key key) {
    return Key.of(
        withPrefix(stripped, key.toBytes(), added.getBytes(StandardCharsets.UTF_8).length));
  }

  private static byte[] withPrefix(String text, byte[] key, int replacedBytes) {
    byte[] prefix = text.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(prefix.length + key.length - replacedBytes)
        .put(prefix)
        .put(key, replacedBytes, key.length - replacedBytes)
        .array();
  }
}
