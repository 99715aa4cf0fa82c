package dev.ordinal.manager;

import com.google.common.collect.Lists;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.inspect.Summaries;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A verb that prints a table whose rows a manager has made. */
abstract class TableVerb<T> extends Verb {
  /** The use of this many tasks takes one request. */
  private static final int ROWS_A_PART = TaskUsage.TASKS_MAX;

  private final String operation;
  private final Class<T> row;
  private final String noun;

  @Within(min = 1)
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The most rows to print" + Extent.LIMIT_HELP)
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

  /** Returns the table without rows. */
  abstract Table table();

  abstract void addTo(Table table, List<T> rows, Moment now, ListingSource source)
      throws InterruptedException;

  /** Returns the objects that {@code --json} prints, one for each row. */
  List<?> objects(List<T> rows, ListingSource source) throws InterruptedException {
    return rows;
  }

  /** The warnings about a row, which go to standard error. */
  List<String> warnings(T shown, Moment now) {
    return List.of();
  }

  private Summaries<T> read(JsonNode answer) {
    JsonMapper mapper = Times.SECONDS.mapper();
    return mapper.treeToValue(
        answer, mapper.getTypeFactory().constructParametricType(Summaries.class, row));
  }

  @Override
  public Integer call() throws ChannelException, InterruptedException {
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

  private int list(ListingSource source) throws ChannelException, InterruptedException {
    long most = Extent.of(json.isOn()).limit(spec(), "--limit", limit);
    Object query = query(cluster(), (int) Math.min(most, Summaries.ROWS_MAX));
    Summaries<T> found = read(source.call(operation, query));
    if (most > Summaries.ROWS_MAX && found.lacksRows()) {
      try (MessageChannel channel = source.open(new ListingService.Request(operation, query))) {
        printStream(channel, most, found.now(), source);
      }
    } else {
      printAnswer(found, source);
    }
    err().flush();
    return 0;
  }

  private void printAnswer(Summaries<T> found, ListingSource source) throws InterruptedException {
    Table table = table();
    for (List<T> part : Lists.partition(found.rows(), ROWS_A_PART)) {
      print(part, table, found.now(), source);
    }
    if (found.total() == 0) {
      if (!json.isOn()) {
        out().println(table.text());
      }
      err().printf("no such %s in the cluster %s%n", noun, Printable.of(cluster()));
    } else if (found.lacksRows()) {
      err()
          .printf(
              "%,d of %s%,d %s; --limit shows more%n",
              found.rows().size(), found.hasMore() ? "over " : "", found.total(), noun);
    }
  }

  private void printStream(MessageChannel channel, long most, Moment now, ListingSource source)
      throws ChannelException, InterruptedException {
    Table table = table();
    List<T> part = new ArrayList<>();
    byte[] next = receive(channel);
    // The output fails when a reader such as `head` has had enough.
    for (long count = 1; next.length > 0 && count <= most && !out().checkError(); count++) {
      part.add(Times.SECONDS.mapper().readValue(next, row));
      next = receive(channel);
      if (part.size() == ROWS_A_PART || next.length == 0 || count == most) {
        print(part, table, now, source);
        part.clear();
      }
    }
    if (next.length > 0 && !out().checkError()) {
      err().printf("the first %,d %s; --limit shows more%n", most, noun);
    }
  }

  private static byte[] receive(MessageChannel channel)
      throws ChannelException, InterruptedException {
    return channel
        .receive()
        .orElseThrow(() -> new ChannelException("the manager has left before the listing's end"));
  }

  private void print(List<T> part, Table table, Moment now, ListingSource source)
      throws InterruptedException {
    if (json.isOn()) {
      objects(part, source).forEach(json::print);
    } else {
      addTo(table, part, now, source);
      out().println(table.text());
    }
    part.forEach(shown -> warnings(shown, now).forEach(line -> err().println(Printable.of(line))));
  }
}
