package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.PoolChanges;
import dev.ordinal.cli.undo.RowImport;
import dev.ordinal.cli.undo.RowLines;
import dev.ordinal.cli.undo.RowProgress;
import dev.ordinal.cli.undo.SparedRows;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Value;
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

  @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
  private String file = "";

  @Override
  ExitCode run(OrdinalClient client, Printer out) throws IOException {
    Set<Key> poolsOfFile = new HashSet<>();
    try (RereadInput input = RereadInput.open(file);
        PoolChanges pools = new PoolChanges(client, poolsOfFile::contains)) {
      RowProgress checked = new RowProgress("keys checked", store::say);
      RowLines.read(
          input.name(),
          input.first(),
          this::renamed,
          line -> {
            if (line.content() instanceof Value value && value.pool().isPresent()) {
              poolsOfFile.add(line.key());
            }
            checked.run();
          });
      Map<Key, Key> newNames =
          poolsOfFile.stream().collect(Collectors.toMap(this::original, pool -> pool));
      GuardedWriter writer = new GuardedWriter(client, Map.of("cause", "import"));
      RowProgress compared = new RowProgress("of %,d keys".formatted(checked.count()), store::say);
      Applying.Differences differences =
          each -> {
            SparedRows spared = new SparedRows(added);
            RowImport rows = new RowImport(client, writer, pools, spared.skipping(each));
            Consumer<RowLines.Line> add =
                line -> rows.add(line.withPools(pool -> newNames.getOrDefault(pool, pool)));
            RowLines.read(
                input.name(), input.second(), this::renamed, add.andThen(_ -> compared.run()));
            rows.flush();
            spared.report(store::say);
          };
      Applying applying = new Applying(store, out, writer, pools);
      return dryRun
          ? applying.dryRun(differences)
          : applying.apply(differences, "run the same command again to import the rest");
    }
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
