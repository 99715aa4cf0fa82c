package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.inspect.Summaries;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A verb that prints the first rows of a table that a manager has made. */
abstract class TableVerb<T> extends Verb {
  private final String operation;
  private final Class<T> row;
  private final String noun;

  @Within(min = 1, max = Summaries.ROWS_MAX)
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The most rows to print (default: ${DEFAULT-VALUE}).")
  private int limit = Summaries.ROWS_DEFAULT;

  @Mixin private JsonOption json = new JsonOption();
  @Mixin private ManagerOptions manager = new ManagerOptions();

  private @Nullable ListingSource ofManager;

  TableVerb(String operation, Class<T> row, String noun) {
    this.operation = operation;
    this.row = row;
    this.noun = noun;
  }

  abstract Object query(String cluster, int limit);

  abstract Table table(Summaries<T> found, ListingSource source) throws InterruptedException;

  /** Returns the objects that {@code --json} prints, one for each row. */
  List<?> objects(Summaries<T> found, ListingSource source) throws InterruptedException {
    return found.rows();
  }

  /** The warnings about a row, which follow the table on standard error. */
  List<String> warnings(T shown, Moment now) {
    return List.of();
  }

  private Summaries<T> read(JsonNode answer) {
    JsonMapper mapper = Times.SECONDS.mapper();
    return mapper.treeToValue(
        answer, mapper.getTypeFactory().constructParametricType(Summaries.class, row));
  }

  @Override
  public Integer call() throws InterruptedException {
    if (ofManager != null) {
      return list(ofManager);
    }
    try (RemoteCluster cluster = manager.connect()) {
      return list(new ListingSource.AtCaller(cluster));
    }
  }

  /** Runs it in the manager that has parsed its words, and returns the exit code. */
  final int runParsed(ListingSource source, PrintWriter out, PrintWriter err) {
    ofManager = source;
    return CommandLines.runParsed(spec().commandLine().setOut(out).setErr(err), new PlainErrors());
  }

  final String cluster() {
    return manager.cluster();
  }

  private int list(ListingSource source) throws InterruptedException {
    Summaries<T> found = read(source.call(operation, query(cluster(), limit)));
    if (json.isOn()) {
      objects(found, source).forEach(json::print);
    } else {
      out().println(table(found, source).text(source::columns));
    }
    found
        .rows()
        .forEach(shown ->
            warnings(shown, found.now()).forEach(line -> err().println(Printable.of(line))));
    if (found.total() == 0) {
      err().printf("no such %s in the cluster %s%n", noun, Printable.of(cluster()));
    } else if (found.total() > found.rows().size() || found.hasMore()) {
      err()
          .printf(
              "%,d of %s%,d %s; --limit shows more%n",
              found.rows().size(), found.hasMore() ? "over " : "", found.total(), noun);
    }
    err().flush();
    return 0;
  }
}
