package dev.ordinal.compatibility;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Http;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A store of one replica that is asked for everything that programs read of it. */
final class Store implements AutoCloseable {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Pattern TYPE = Pattern.compile("# TYPE (ordinal_\\S+) (\\S+)");
  private static final Pattern SAMPLE = Pattern.compile("(ordinal_[a-z_]+)\\{([^}]*)}");
  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

  private final LocalCluster cluster;

  private Store(LocalCluster cluster) {
    this.cluster = cluster;
  }

  static Store start(Path folder) throws InterruptedException {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 1);
    return new Store(LocalCluster.start(Scope.CURRENT.replicas(), layout, false));
  }

  /** Returns a client that waits as long as a new replica on a busy machine may need. */
  static OrdinalClient connect(List<String> addresses) {
    Duration patience = Duration.ofMinutes(1);
    return OrdinalClient.builder(addresses).commitTimeout(patience).readTimeout(patience).build();
  }

  void describe(Map<String, String> facts) throws Exception {
    describeResults(facts);
    describeMetrics(facts);
  }

  private void describeResults(Map<String, String> facts) {
    fields(facts, "put", "a", "1");
    fields(facts, "put", "b", "2");
    fields(facts, "put refused", "put", "a", "1", "--if-absent");
    fields(facts, "get", "a", "missing");
    fields(facts, "scan");
    fields(facts, "delete", "b");
    fields(facts, "journal", "--count", "2");
    fields(facts, "watch", "--after", "0", "--count", "1");
    fields(facts, "status");
    fields(facts, "member list", "member", "list");
    fields(facts, "member priority", "member", "priority", "1", "5", "--dry-run");
    fields(facts, "journal hold", "journal", "hold", "backup");
    fields(facts, "journal floor", "journal", "floor");
    fields(facts, "journal release", "journal", "release", "backup");
  }

  /** Runs a verb, whose name is its first word if {@code words} begin with an argument. */
  private void fields(Map<String, String> facts, String name, String... words) {
    List<String> arguments = new ArrayList<>();
    if (words.length == 0 || !name.startsWith(words[0])) {
      arguments.add(name);
    }
    arguments.addAll(List.of(words));
    arguments.addAll(List.of("--json", "--addresses", cluster.addresses().getFirst()));
    PrintStream standardOutput = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
    int code;
    try {
      code =
          OrdinalMain.commandLine()
              .setErr(new PrintWriter(Writer.nullWriter()))
              .execute(arguments.toArray(String[]::new));
    } finally {
      System.setOut(standardOutput);
    }
    facts.put("run ordinal " + name, "ends with " + code);
    output
        .toString(StandardCharsets.UTF_8)
        .lines()
        .forEach(line -> describe("json ordinal " + name + " ", "", JSON.readTree(line), facts));
  }

  private static void describe(String what, String path, JsonNode node, Map<String, String> facts) {
    if (node.isObject()) {
      node.properties()
          .forEach(field -> {
            String inner = path.isEmpty() ? field.getKey() : path + "." + field.getKey();
            describe(what, inner, field.getValue(), facts);
          });
    } else if (node.isArray()) {
      node.forEach(element -> describe(what, path + "[]", element, facts));
    } else if (!node.isNull()) {
      facts.put(what + path, node.isNumber() ? "number" : node.isBoolean() ? "boolean" : "text");
    }
  }

  /** Those of the JVM come and go with what it does. */
  private void describeMetrics(Map<String, String> facts) throws Exception {
    String text = Http.get("http://" + cluster.metricsAddress(1) + "/metrics");
    Matcher type = TYPE.matcher(text);
    while (type.find()) {
      facts.put("metric " + type.group(1), type.group(2));
    }
    Matcher sample = SAMPLE.matcher(text);
    while (sample.find()) {
      TreeSet<String> labels = new TreeSet<>();
      LABEL.matcher(sample.group(2)).results().forEach(label -> labels.add(label.group(1)));
      labels.forEach(label -> facts.put("label %s %s".formatted(sample.group(1), label), "there"));
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
