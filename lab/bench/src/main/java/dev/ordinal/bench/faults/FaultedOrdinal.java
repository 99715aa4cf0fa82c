package dev.ordinal.bench.faults;

import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.Leaders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The store of this build and its Java client, with their defaults but for the memory. */
final class FaultedOrdinal implements FaultedStore {
  private static final Key KEY = Key.of("pulse");

  @Override
  public String name() {
    return OrdinalSystem.NAME;
  }

  @Override
  public String locate(@Nullable Path etcd) {
    return "of this build";
  }

  @Override
  public List<List<String>> prepare(List<Path> folders) throws IOException, InterruptedException {
    String members =
        Hosts.NODES.stream()
            .map(node -> "%d=%s:7101/%s".formatted(node, Hosts.address(node), address(node)))
            .collect(Collectors.joining(",", "--members=", ""));
    String cluster = "--cluster=" + UUID.randomUUID();
    List<Process> formats = new ArrayList<>();
    for (int node : Hosts.NODES) {
      List<String> format = command("format", folders, node, members, cluster);
      formats.add(new ProcessBuilder(format).redirectErrorStream(true).start());
    }
    for (Process format : formats) {
      String said = new String(format.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (format.waitFor() != 0) {
        throw new SystemFailure("cannot format a replica: " + said.strip());
      }
    }
    return Hosts.NODES.stream()
        .map(node -> command("server", folders, node, "--memory=512m"))
        .toList();
  }

  private static List<String> command(String verb, List<Path> folders, int node, String... more) {
    List<String> words =
        new ArrayList<>(List.of(verb, "--dir=" + folders.get(node - 1), "--node=" + node));
    words.addAll(List.of(more));
    return Launcher.ofThisProgram().command(words);
  }

  private static String address(int node) {
    return Hosts.address(node) + ":7001";
  }

  @Override
  public Client connect() {
    return new JavaClient(
        OrdinalClient.connect(Hosts.NODES.stream().map(FaultedOrdinal::address).toList()));
  }

  private record JavaClient(OrdinalClient client) implements Client {
    @Override
    public int leader() {
      return Leaders.present(client).stream().mapToInt(each -> each.node()).findFirst().orElse(0);
    }

    @Override
    public void put(byte[] value, Runnable acknowledged) {
      var _ =
          client
              .commitAsync(Transaction.blind().put(KEY, Value.of(value)).build())
              .thenAccept(outcome -> {
                if (outcome instanceof Outcome.Committed) {
                  acknowledged.run();
                }
              });
    }

    @Override
    public void subscribe(Runnable received) {
      Subscription _ = client.subscribe(OrderId.NONE, List.of(KEY), _ -> received.run());
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
