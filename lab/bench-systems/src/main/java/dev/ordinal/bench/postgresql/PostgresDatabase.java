package dev.ordinal.bench.postgresql;

import dev.ordinal.bench.database.Database;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.bench.system.Setting;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Calls one of the two designs in {@code schema.sql}. Its nodes are counted from 1. */
final class PostgresDatabase implements Database {
  /** Each value is the name of a schema, which has its own nodes and tasks. */
  static final Setting DESIGN = new Setting("design", List.of("one_lock", "row_locks"), false);

  private static final String UNLOCKED = "unlocked";

  /** Whether a commit still holds its locks while it waits for the disks. */
  static final Setting SYNC = new Setting("sync", List.of(UNLOCKED, "locked"), false);

  private final Session session;
  private final ClusterTrace trace;
  private final boolean syncsUnlocked;

  /** This closes {@code session}. */
  PostgresDatabase(Session session, ClusterTrace trace, Map<String, String> variant) {
    this.session = session;
    this.trace = trace;
    this.syncsUnlocked = SYNC.valueIn(variant).equals(UNLOCKED);
    session.execute("set search_path = " + DESIGN.valueIn(variant));
  }

  @Override
  public void createNodes() {
    session.execute(
        "call create_nodes(?, ?, ?)",
        column(trace.nodes(), Resources::cpuMilli),
        column(trace.nodes(), Resources::memoryMib),
        column(trace.nodes(), Resources::gpuMilli));
  }

  private static int[] column(List<Resources> all, ToLongFunction<Resources> resource) {
    return all.stream().mapToLong(resource).mapToInt(Math::toIntExact).toArray();
  }

  @Override
  public List<Binding> bindings() {
    return session.query(
        "select node, id from tasks", row -> new Binding(row.getInt(1) - 1, row.getLong(2)));
  }

  @Override
  public List<Resources> free() {
    List<List<Resources>> rows =
        session.query("select ids, cpu, memory, gpu from free", PostgresDatabase::levels);
    return rows.isEmpty() ? List.of() : rows.getFirst();
  }

  private static List<Resources> levels(ResultSet row) throws SQLException {
    Integer[] cpu = numbers(row, 2);
    Integer[] memory = numbers(row, 3);
    Integer[] gpu = numbers(row, 4);
    Integer[] ids = row.getArray(1) == null ? null : numbers(row, 1);
    Resources[] levels = new Resources[cpu.length];
    for (int i = 0; i < levels.length; i++) {
      levels[ids == null ? i : ids[i] - 1] = new Resources(cpu[i], memory[i], gpu[i]);
    }
    return List.of(levels);
  }

  private static Integer[] numbers(ResultSet row, int column) throws SQLException {
    return (Integer[]) row.getArray(column).getArray();
  }

  @Override
  public boolean pipelines() {
    return false;
  }

  @Override
  public List<int[]> place(List<Decision> decisions) {
    return decisions.stream().map(this::place).toList();
  }

  private int[] place(Decision decision) {
    List<Decision.Choice> choices = decision.choices();
    List<Resources> needs = choices.stream().map(each -> trace.need(each.task())).toList();
    // All schedulers lock the nodes of their ends in the same order, so none deadlocks.
    long[] ends =
        decision.ends().stream()
            .sorted(Comparator.comparingInt(Binding::node))
            .mapToLong(Binding::task)
            .toArray();
    List<Integer[]> chosen =
        session.query(
            "call place(?, ?, ?, ?, ?, ?, ?, ?, null)",
            row -> numbers(row, 1),
            ends,
            choices.stream().mapToLong(Decision.Choice::task).toArray(),
            column(needs, Resources::cpuMilli),
            column(needs, Resources::memoryMib),
            column(needs, Resources::gpuMilli),
            candidates(choices),
            choices.stream().map(each -> each.row().toBytes()).toArray(byte[][]::new),
            syncsUnlocked);
    return Arrays.stream(chosen.getFirst()).mapToInt(node -> node - 1).toArray();
  }

  /** The nodes of one choice after those of the other, each list ended by 0; or none at all. */
  private static int[] candidates(List<Decision.Choice> choices) {
    List<Integer> all = new ArrayList<>();
    for (Decision.Choice choice : choices) {
      choice.nodes().forEach(node -> all.add(node + 1));
      if (!choice.nodes().isEmpty()) {
        all.add(0);
      }
    }
    return all.stream().mapToInt(Integer::intValue).toArray();
  }

  @Override
  public void close() {
    session.close();
  }
}
