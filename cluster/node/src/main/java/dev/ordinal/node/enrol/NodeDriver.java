package dev.ordinal.node.enrol;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.manager.api.AgentKeys;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.scaler.MachineDriver;
import dev.ordinal.node.pool.PoolFile;
import dev.ordinal.node.pool.PoolFiles;
import dev.ordinal.node.pool.ShellCommand;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.node.registry.Machines;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the commands of a server's {@link PoolFile}s, for machines that join as workers. */
final class NodeDriver implements MachineDriver {
  private static final Logger LOG = LoggerFactory.getLogger(NodeDriver.class);

  private final ServerAccess server;
  private volatile PoolFiles files = PoolFiles.NONE;

  NodeDriver(ServerAccess server) {
    this.server = server;
  }

  @Override
  public List<MachinePool> pools() {
    PoolFiles present = PoolFiles.read(server.folder().providers(), server.settings().cluster());
    if (!present.mistakes().equals(files.mistakes())) {
      present.mistakes().forEach(mistake -> LOG.atWarn().log("{}", mistake));
    }
    files = present;
    return present.valid().stream().map(PoolFile::pool).toList();
  }

  @Override
  public void create(PoolMachine machine) throws IOException, InterruptedException {
    PoolFile file = fileOf(machine);
    JoinToken token =
        server
            .tokens()
            .createFor(
                machine, JoinToken.pinOf(Pem.read(server.folder().authority())), Instant.now());
    String join =
        "ordinal node join %s --token %s --name %s -- %s"
            .formatted(
                String.join(",", JoinClient.addresses(server.folder().servers())),
                token.text(),
                machine.name(),
                String.join(" ", file.agentOptions()));
    run(file, file.create(), machine, Map.of("ORDINAL_JOIN", join), token.secret());
  }

  /** The worker goes even if the command fails, so that nothing waits for that. */
  @Override
  public void delete(PoolMachine machine) throws IOException, InterruptedException {
    PoolFile file = fileOf(machine);
    try {
      run(file, file.delete(), machine, Map.of(), "");
    } finally {
      Optional<Machine> worker =
          Machines.named(server.client().snapshot(), machine.name())
              .filter(each -> each.ephemeral().isPresent());
      if (worker.isPresent()) {
        new Removal(server, worker.get()).ofAbsent();
      }
    }
  }

  @Override
  public Optional<String> instanceOf(Catalog seen, PoolMachine machine) {
    return AgentKeys.instanceOf(seen, machine.cluster(), MachineIdentity.AGENT.of(machine.name()));
  }

  /** Whoever may write to the store can forge a record, but gets no other name into a command. */
  private PoolFile fileOf(PoolMachine machine) throws IOException {
    return files.valid().stream()
        .filter(each -> each.pool().provider().equals(machine.provider()) && machine.hasOwnName())
        .findAny()
        .orElseThrow(
            () -> new IOException("is not set up for this machine on " + server.settings().name()));
  }

  /** The output may hold the operator's secrets, so only the log gets it. */
  private void run(
      PoolFile file, String command, PoolMachine machine, Map<String, String> more, String secret)
      throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(more);
    variables.put("ORDINAL_MACHINE", machine.name());
    variables.put("ORDINAL_PROVIDER", machine.provider());
    ShellCommand.End end =
        new ShellCommand(
                command,
                server.folder().providers(),
                variables,
                Duration.ofSeconds(file.pool().bootSeconds()))
            .run();
    if (end.code() != 0) {
      LOG.atWarn()
          .addKeyValue("machine", machine.name())
          .addKeyValue("code", end.code())
          .addKeyValue(
              "output", secret.isEmpty() ? end.output() : end.output().replace(secret, "…"))
          .log("a command of a pool has failed");
      throw new IOException(
          "%s; logs/programs.log on %s has its output"
              .formatted(end.words(), server.settings().name()));
    }
  }
}
