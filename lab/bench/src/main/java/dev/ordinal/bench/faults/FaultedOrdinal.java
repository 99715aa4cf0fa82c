package dev.ordinal.bench.faults;

import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.local.Launcher;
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
  private static final String MEMORY = "--memory=512m";

  @Override
  public String name() {
    return OrdinalSystem.NAME;
  }

  @Override
  public String locate(@Nullable Path etcd) {
    return "of this build";
  }

  @Override
  public List<List<String>> prepare(List<Path> folders, @Nullable Certificates tls)
      throws IOException, InterruptedException {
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
    return Hosts.NODES.stream().map(node -> server(folders, node, tls)).toList();
  }

  private static List<String> server(List<Path> folders, int node, @Nullable Certificates tls) {
    return tls == null
        ? command("server", folders, node, MEMORY)
        : command("server", folders, node, MEMORY, "--tls-cert=" + tls.node(node), "--require-tls");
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
  public Client connect(ClientSetup setup) {
    Certificates tls = setup.tls();
    ClientBuilder builder =
        OrdinalClient.builder(Hosts.NODES.stream().map(FaultedOrdinal::address).toList())
            .commitTimeout(setup.timeout())
            .readTimeout(setup.timeout())
            .tls(tls == null ? null : TlsSettings.of(tls.client()));
    return new JavaClient(
        setup.sharesThreads() ? builder.build(SharedTransport.next()) : builder.build());
  }
}
