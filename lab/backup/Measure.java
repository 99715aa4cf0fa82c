import com.google.common.io.MoreFiles;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import module java.base;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** Measures backups; README.md explains the figures. */
final class Measure {
  private static final int VALUE_BYTES = 1024;
  private static final int BATCH = 500;
  private static final String ORDINAL = System.getenv("ORDINAL_LAUNCHER");

  @Option(names = "--keys", description = "Keys of 1 KiB; 0 skips save and restore.")
  private int keys = 1_000_000;

  @Option(names = "--random-percent", description = "How much of each value is random bytes.")
  private int randomPercent = 50;

  @Option(names = "--scattered", description = "Writes the keys in no order, instead of ascending.")
  private boolean scattered;

  @Option(names = "--etcd", description = "The folder with etcd, etcdctl and etcdutl.")
  private Path etcd;

  @Option(names = "--seconds", description = "Of each run of commits; 0 skips them.")
  private int seconds = 20;

  @Option(names = "--warm-up", description = "Seconds of commits before each run.")
  private int warmUp = 10;

  @Option(names = "--rounds")
  private int rounds = 3;

  private final Map<Process, Path> logs = new HashMap<>();
  private Path folder;

  void main(String[] args) throws Exception {
    new CommandLine(this).parseArgs(args);
    folder = Files.createTempDirectory("ordinal-measure-");
    try {
      if (keys > 0) {
        System.out.printf("%,d keys of 1 KiB, %d %% of each value random%n", keys, randomPercent);
        measureOrdinal();
      }
      if (keys > 0 && etcd != null) {
        measureEtcd();
      }
      if (seconds > 0) {
        measureFollowing();
      }
    } finally {
      delete(folder);
    }
  }

  /** Random bytes, then words from a small vocabulary. */
  private byte[] value(int index) {
    SplittableRandom random = new SplittableRandom(index);
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    byte[] text = "\"status\":\"RUNNING\",\"zone\":\"a\",".getBytes(StandardCharsets.UTF_8);
    for (int i = VALUE_BYTES * randomPercent / 100; i < VALUE_BYTES; i++) {
      value[i] = text[i % text.length];
    }
    return value;
  }

  private static String key(int index) {
    return "key/%09d".formatted(index);
  }

  private IntStream batch(int first) {
    long stride = scattered ? Integer.MAX_VALUE : 1; // A prime, so each key is written once.
    return IntStream.range(first, Math.min(keys, first + BATCH)).map(i -> (int) (i * stride % keys));
  }

  private void measureOrdinal() throws Exception {
    Path saved = folder.resolve("saved");
    try (LocalCluster store = LocalCluster.start(1, folder.resolve("store"));
        OrdinalClient client =
            OrdinalClient.builder(store.addresses()).commitTimeout(Duration.ofMinutes(5)).build()) {
      for (int first = 0; first < keys; first += BATCH) {
        Transaction.Builder puts = Transaction.blind();
        batch(first).forEach(i -> puts.put(Key.of(key(i)), Value.of(value(i))));
        Outcome outcome = client.commit(puts.build());
        if (!(outcome instanceof Outcome.Committed)) {
          throw new IllegalStateException(outcome.toString());
        }
      }
      String address = store.addresses().getFirst();
      timed("ordinal backup save", saved, ORDINAL, "backup", "save", saved, "--addresses", address);
    }
    delete(folder.resolve("store"));
    Path made = folder.resolve("made");
    Object[] restore = {
      ORDINAL, "backup", "restore", saved, "--to=latest", "--replicas=1", "--data=" + made
    };
    timed("ordinal backup restore", made, restore);
    delete(made);
    delete(saved);
  }

  private void measureEtcd() throws Exception {
    List<Integer> ports = Ports.free(2);
    String clients = "http://127.0.0.1:" + ports.get(0);
    String peers = "http://127.0.0.1:" + ports.get(1);
    Path saved = folder.resolve("etcd.db");
    System.out.println(output(etcd.resolve("etcd"), "--version").lines().findFirst().orElseThrow());
    Process server =
        start(
            etcd.resolve("etcd"),
            "--data-dir=" + folder.resolve("etcd"),
            "--listen-client-urls=" + clients,
            "--advertise-client-urls=" + clients,
            "--listen-peer-urls=" + peers,
            "--initial-advertise-peer-urls=" + peers,
            "--initial-cluster=default=" + peers,
            "--quota-backend-bytes=" + (8L << 30),
            "--max-txn-ops=" + BATCH);
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      Object[] health = {etcd.resolve("etcdctl"), "--endpoints=" + clients, "endpoint", "health"};
      await(() -> start(health).waitFor() == 0);
      for (int first = 0; first < keys; first += BATCH) {
        putInEtcd(http, clients, first);
      }
      timed("etcdctl snapshot save", saved, health[0], health[1], "snapshot", "save", saved);
    } finally {
      server.destroy();
      server.waitFor();
    }
    delete(folder.resolve("etcd"));
    // Before 3.5, etcdctl restores.
    String tool = Files.exists(etcd.resolve("etcdutl")) ? "etcdutl" : "etcdctl";
    Path made = folder.resolve("made");
    Object[] restore = {etcd.resolve(tool), "snapshot", "restore", saved, "--data-dir=" + made};
    timed(tool + " snapshot restore", made, restore);
    delete(made);
    delete(saved);
  }

  private void putInEtcd(HttpClient http, String address, int first) throws Exception {
    Base64.Encoder base64 = Base64.getEncoder();
    String body =
        batch(first)
            .mapToObj(i ->
                "{\"requestPut\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                    .formatted(
                        base64.encodeToString(key(i).getBytes(StandardCharsets.UTF_8)),
                        base64.encodeToString(value(i))))
            .collect(Collectors.joining(",", "{\"success\":[", "]}"));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + "/v3/kv/txn"))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IllegalStateException(response.body());
    }
  }

  /** Runs a command that makes {@code result}, once for each round. */
  private void timed(String title, Path result, Object... command) throws Exception {
    List<String> times = new ArrayList<>();
    long peakKib = 0;
    for (int round = 0; round < rounds; round++) {
      delete(result);
      output("sync");
      long start = System.nanoTime();
      Process process = start(command);
      while (!process.waitFor(Duration.ofMillis(20))) {
        peakKib = Math.max(peakKib, peakKib(process));
      }
      requireSuccess(process);
      times.add("%.2f".formatted((System.nanoTime() - start) / 1e9));
    }
    String mebibytes = output("du", "-sm", result).split("\\s")[0];
    System.out.printf(
        "%-26s %s s, %,d MiB of memory, %s MiB written%n",
        title, String.join(" ", times), peakKib >> 10, mebibytes);
  }

  private static long peakKib(Process process) {
    try {
      return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }

  private void measureFollowing() throws Exception {
    try (LocalCluster store = LocalCluster.start(3, folder.resolve("busy"));
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      String addresses = "--addresses=" + String.join(",", store.addresses());
      Path saved = folder.resolve("followed");
      commitRate(addresses, client, saved);
      for (int round = 0; round < rounds; round++) {
        double alone = commitRate(addresses, client, saved).perSecond();
        Process follower = start(ORDINAL, "backup", "save", "--follow", saved, addresses);
        try {
          await(() -> Files.exists(saved.resolve("head")));
          Rate with = commitRate(addresses, client, saved);
          System.out.printf(
              "commits a second: %,.0f alone, %,.0f with --follow (%+.1f %%), at most %.2f s behind%n",
              alone, with.perSecond(), 100 * (with.perSecond() / alone - 1), with.lagSeconds());
        } finally {
          follower.destroy();
          follower.waitFor();
        }
        client.admin().retention().status().holds().forEach(h -> client.admin().retention().release(h.name()));
        delete(saved);
      }
    }
  }

  private record Rate(double perSecond, double lagSeconds) {}

  /** The lag is the age of the oldest order ID that was seen in the store and not in the backup. */
  private Rate commitRate(String addresses, OrdinalClient client, Path saved) throws Exception {
    Process bench =
        start(ORDINAL, "bench", addresses, "--seconds=" + seconds, "--warm-up=" + warmUp, "--json");
    TreeMap<Long, Long> seenNanos = new TreeMap<>();
    long before = client.snapshot().order().value();
    long lagNanos = 0;
    while (!bench.waitFor(Duration.ofMillis(100))) {
      seenNanos.putIfAbsent(client.snapshot().order().value(), System.nanoTime());
      Map.Entry<Long, Long> missing = seenNanos.higherEntry(Math.max(before, lastOrderIn(saved)));
      lagNanos = Math.max(lagNanos, missing == null ? 0 : System.nanoTime() - missing.getValue());
    }
    String report = requireSuccess(bench).lines().toList().getLast();
    return new Rate(
        JsonMapper.shared().readTree(report).required("commitsPerSecond").asDouble(), lagNanos / 1e9);
  }

  private static long lastOrderIn(Path saved) {
    String[] names = saved.resolve(SegmentName.FOLDER).toFile().list();
    return Stream.of(names == null ? new String[0] : names)
        .flatMap(name -> SegmentName.of(SegmentName.FOLDER + name).stream())
        .mapToLong(SegmentName::lastOrder)
        .max()
        .orElse(0);
  }

  private Process start(Object... words) throws IOException {
    Path log = Files.createTempFile(folder, "log", "");
    Process process =
        new ProcessBuilder(Stream.of(words).map(String::valueOf).toList())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    logs.put(process, log);
    return process;
  }

  private String output(Object... words) throws Exception {
    return requireSuccess(start(words));
  }

  private String requireSuccess(Process process) throws Exception {
    int code = process.waitFor();
    String said = Files.readString(logs.get(process));
    if (code != 0) {
      throw new IllegalStateException("exit code %d: %s".formatted(code, said));
    }
    return said;
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    for (int attempt = 0; !condition.call(); attempt++) {
      if (attempt == 600) {
        throw new IllegalStateException("a program did not start");
      }
      Thread.sleep(200);
    }
  }

  private static void delete(Path path) throws IOException {
    if (Files.exists(path)) {
      MoreFiles.deleteRecursively(path);
    }
  }
}
