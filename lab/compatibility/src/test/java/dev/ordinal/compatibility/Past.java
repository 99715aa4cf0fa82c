package dev.ordinal.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.RetentionPolicy;
import dev.ordinal.client.admin.RetentionStatus;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A small store with something of everything that can be stored, and its rows at every order ID.
 * The members' addresses are part of the data, so its ports are always the same.
 */
final class Past {
  /** In the data folder: the rows at each order ID, as {@link #rows} tells them. */
  static final String ROWS = "rows.txt";

  /** In the data folder of releases after the first: the result of {@link #settings}. */
  static final String SETTINGS = "settings.txt";

  /** In the line of a row that has allocations. */
  static final String HOLDS = ", holds ";

  private static final int COMMITS = 60;
  private static final int KEYS = 12;

  /** Above this a value lies in a blob file. */
  private static final int LARGE_BYTES = 20_000;

  private Past() {}

  static LocalCluster open(Launcher launcher, Path folder) throws InterruptedException {
    LocalCluster.Layout layout =
        new LocalCluster.Layout(
            folder,
            List.of(23411, 23412, 23413),
            List.of(23421, 23422, 23423),
            List.of(23431, 23432, 23433));
    return LocalCluster.start(launcher, layout, false);
  }

  /** A counter, and rows with a lease and a time to live. */
  static void writeLeasedRows(OrdinalClient client) {
    client
        .commit(
            Transaction.blind()
                .createCounter(Key.of("free/cpu"), new Counter(8_000, 0, 8_000))
                .label("who", "the first")
                .build())
        .orThrow();
    Lease lease = client.lease(Duration.ofHours(1));
    client
        .commit(
            Transaction.blind()
                .put(Key.of("leased/Zürich"), Value.of("kept alive"), Tenure.leased(lease))
                .claim(Key.of("free/cpu"), -1_000, lease)
                .put(Key.of("limited"), Value.of("for a day"), Tenure.limited(Duration.ofDays(1)))
                .build())
        .orThrow();
  }

  /** Puts and deletes of every kind, after {@link #writeLeasedRows}. */
  static void writeRows(OrdinalClient client) {
    Random random = new Random(1);
    for (int i = 0; i < COMMITS; i++) {
      Key key = Key.of("row/" + random.nextInt(KEYS));
      Transaction.Builder transaction = Transaction.blind();
      switch (i % 10) {
        case 3 -> transaction.delete(key);
        case 5 -> transaction.put(key, Value.of("x".repeat(LARGE_BYTES + i)));
        case 7 -> transaction.put(Key.of(new byte[] {0, (byte) i, -1}), Value.of(new byte[] {-1}));
        case 9 -> transaction.add(Key.of("free/cpu"), -i).put(key, Value.of("with a counter"));
        default -> transaction.put(key, Value.of("value " + i));
      }
      client.commit(transaction.build()).orThrow();
    }
    client.commit(Transaction.blind().deleteRange(KeyRange.prefix("row/1")).build()).orThrow();
    try (Lease ended = client.lease(Duration.ofHours(1))) {
      Tenure tenure = Tenure.leased(ended);
      client
          .commit(Transaction.blind().put(Key.of("leased/gone"), Value.of("soon"), tenure).build())
          .orThrow();
    }
  }

  static void configure(OrdinalClient client) {
    client
        .admin()
        .retention()
        .setPolicy(new RetentionPolicy(1_000_000, 1L << 30, Duration.ofDays(30)));
    client.admin().retention().hold("backup", OrderId.of(1), Duration.ZERO);
    client.admin().retention().hold("export", OrderId.of(10), Duration.ofDays(7));
    List<AccessRule> role =
        List.of(
            new AccessRule.Grant("readers", AccessRule.Right.READ, Key.of("row/")),
            new AccessRule.Member("readers", "ann"));
    client.admin().access().change(role, List.of());
  }

  /** The retention policy, the holds and the access rules, one a line. */
  static List<String> settings(OrdinalClient client) {
    RetentionStatus retention = client.admin().retention().status();
    RetentionPolicy policy = retention.policy();
    List<String> lines = new ArrayList<>();
    lines.add("policy %s %s %s".formatted(policy.ordersMax(), policy.bytesMax(), policy.ageMax()));
    for (RetentionStatus.Hold hold : retention.holds()) {
      lines.add("hold %s %s %s".formatted(hold.name(), hold.order().value(), hold.until()));
    }
    client.admin().access().rules().rules().forEach(rule -> lines.add("rule " + rule));
    return lines;
  }

  /** All rows at an order ID, one a line, which begins with it. */
  static List<String> rows(OrdinalClient client, long order) {
    try (Stream<Row> rows =
        client.snapshot(Consistency.at(OrderId.of(order))).scan(KeyRange.all())) {
      return rows.map(row -> order + " " + text(row)).toList();
    }
  }

  static List<String> currentRows(OrdinalClient client) {
    return rows(client, client.snapshot().order().value());
  }

  static long orderOf(String row) {
    return Long.parseLong(row.substring(0, row.indexOf(' ')));
  }

  static String withoutOrder(String row) {
    return row.substring(row.indexOf(' '));
  }

  private static String text(Row row) {
    String content =
        row.content() instanceof Value value
            ? value.size() + " bytes, hash " + Arrays.hashCode(value.toBytes())
            : row.content().toString();
    String key = URLEncoder.encode(new String(row.key().toBytes(), ISO_8859_1), ISO_8859_1);
    String held =
        row.allocations().isEmpty() ? "" : HOLDS + row.demands().stream().map(Past::text).toList();
    return "%s: %s, since %s%s".formatted(key, content, row.modifiedAt().value(), held);
  }

  private static String text(Demand held) {
    String kind = held.isReserving() ? " reserved" : "";
    return held.pools().getFirst().text() + " " + new TreeMap<>(held.amounts().toMap()) + kind;
  }

  /** Writes the data folder of this build's replicas to {@code arguments[0]}. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createTempDirectory("ordinal-past");
    List<String> rows = new ArrayList<>();
    try (LocalCluster cluster = open(Ordinal.launcher(), folder);
        OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      writeLeasedRows(client);
      writeRows(client);
      configure(client);
      long last = client.snapshot().order().value();
      for (long order = 1; order <= last; order++) {
        rows.addAll(rows(client, order));
      }
      Files.write(folder.resolve(SETTINGS), settings(client));
    }
    Files.write(folder.resolve(ROWS), rows);
    pack(folder, Path.of(arguments[0]));
    System.exit(0);
  }

  static void pack(Path folder, Path archive) throws IOException {
    try (OutputStream file = Files.newOutputStream(archive);
        ZipOutputStream zip = new ZipOutputStream(file);
        Stream<Path> files = Files.walk(folder)) {
      for (Path path : files.filter(Past::isData).sorted().toList()) {
        zip.putNextEntry(new ZipEntry(folder.relativize(path).toString()));
        Files.copy(path, zip);
        zip.closeEntry();
      }
    }
  }

  /** RocksDB's files LOG and LOG.old are text for people. */
  private static boolean isData(Path path) {
    return Files.isRegularFile(path) && !String.valueOf(path.getFileName()).startsWith("LOG");
  }
}
