package dev.ordinal.bench.faults;

import dev.ordinal.local.HostCommand;
import dev.ordinal.local.Launcher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The PEM files for mutual TLS. The file of a node or a client also has its key. */
public record Certificates(Path folder) {
  private static final String CLIENT = "client";

  static Certificates issue(Path folder) {
    List<String> words = new ArrayList<>(List.of("cert", "--dir=" + folder, "--client=" + CLIENT));
    Hosts.NODES.forEach(node -> words.add(Hosts.address(node)));
    String _ = HostCommand.run("", Launcher.ofThisProgram().command(words));
    return new Certificates(folder);
  }

  public Path authority() {
    return folder.resolve("ca.pem");
  }

  public Path node(int node) {
    return folder.resolve(Hosts.address(node) + ".pem");
  }

  public Path client() {
    return folder.resolve(CLIENT + ".pem");
  }
}
