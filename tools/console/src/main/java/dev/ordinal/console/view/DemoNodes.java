package dev.ordinal.console.view;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.scheduler.cluster.NodeShape;
import dev.ordinal.scheduler.stored.StoreLayout;
import dev.ordinal.scheduler.stored.TaskRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodes and tasks of {@code ordinal demo}, which has no cluster manager. */
public final class DemoNodes {
  private final List<Tile> tiles = new ArrayList<>();
  private final Map<String, List<DemoTask>> tasks = new HashMap<>();

  /** A task, and the scheduler that has placed it. */
  public record DemoTask(String name, String scheduler, List<Integer> gpus, long order) {}

  /** A node with its tasks. */
  public record Detail(Tile tile, Paged<DemoTask> placements) {}

  /** Reads the keys of {@link StoreLayout}. Keys of another form under its prefixes are skipped. */
  public DemoNodes(ReadView view) {
    view.scan(KeyRange.prefix(StoreLayout.TASKS)).forEach(this::addTask);
    SortedMap<String, List<Row>> nodes =
        view.scan(KeyRange.prefix(StoreLayout.NODES))
            .collect(Collectors.groupingBy(DemoNodes::nodeOf, TreeMap::new, Collectors.toList()));
    nodes.forEach(
        (name, rows) -> shape(rows.getFirst()).ifPresent(shape -> addNode(name, shape, rows)));
  }

  /** Whether {@code first}, the first row under {@code node/}, is a node of the demo. */
  public static boolean isNode(Row first) {
    return shape(first).isPresent();
  }

  public List<Tile> tiles() {
    return Collections.unmodifiableList(tiles);
  }

  public Optional<Detail> detail(String node, long offset) {
    return tiles.stream()
        .filter(tile -> tile.id().equals(node))
        .findFirst()
        .map(tile -> new Detail(tile, Paged.of(tasks.getOrDefault(node, List.of()), offset)));
  }

  private static String nodeOf(Row row) {
    return KeyNames.of(row.key()).split("/", 3)[1];
  }

  private static Optional<NodeShape> shape(Row row) {
    return StrictJson.read(row, NodeShape.class);
  }

  private void addTask(Row row) {
    String name = KeyNames.of(row.key()).substring(StoreLayout.TASKS.text().length());
    StrictJson.read(row, TaskRecord.class)
        .ifPresent(task ->
            tasks
                .computeIfAbsent(task.node(), _ -> new ArrayList<>())
                .add(new DemoTask(name, task.scheduler(), task.gpus(), row.modifiedAt().value())));
  }

  private void addNode(String name, NodeShape shape, List<Row> rows) {
    String start = StoreLayout.NODES.text() + name;
    String type =
        shape.gpus() == 0 ? "CPU only" : shape.model().isEmpty() ? "GPU" : shape.model() + " GPU";
    tiles.add(
        new Tile(
            name,
            name,
            "",
            type,
            Tile.State.ACTIVE,
            use(rows, start + "/cpu"),
            use(rows, start + "/mem"),
            use(rows, start + "/gpu/"),
            tasks.getOrDefault(name, List.of()).size()));
  }

  private static Tile.Use use(List<Row> rows, String prefix) {
    long free = 0;
    long total = 0;
    Key start = KeyNames.parse(prefix).orElseThrow();
    for (Row row : rows) {
      if (row.content() instanceof Counter counter && row.key().startsWith(start)) {
        free += counter.value();
        total += counter.high();
      }
    }
    return new Tile.Use(total - free, total);
  }
}
