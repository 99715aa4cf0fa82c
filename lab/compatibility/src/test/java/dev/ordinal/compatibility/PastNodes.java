package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.compatibility.Lan.Computer;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A cluster of one server and one worker, with a service that needs a secret, a schedule and a
 * backup. Its keys and its passphrase are samples that protect nothing.
 */
final class PastNodes {
  static final String SERVER = "s1";
  static final String WORKER = "w1";

  /** The folder that holds the backup and its passphrase. */
  static final String VOLUME = "volume";

  static final String BACKUP = "/run/volume/backup";
  static final String PASSPHRASE = "/run/volume/passphrase";

  /** The command line of the service's task. The number is the value of the secret. */
  private static final String TASK = "sleep 3600";

  private PastNodes() {}

  /** Writes the folders of both nodes and the volume to the archive {@code arguments[0]}. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createTempDirectory("ordinal-past-nodes");
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add(SERVER);
      Computer worker = lan.add(WORKER);
      // Short certificates have ended when a test opens the folders, whatever the date.
      server.run(
          "ordinal node init --address %s --replica memory=512m --certificate-life 10m --timeout 5m"
              .formatted(server.address()));
      String token = server.run("ordinal node token create --quiet");
      worker.run(
          "ordinal node join %s --timeout 5m --token %s -- --processes"
              .formatted(server.address(), token));
      server.asAdmin("ordinal put user/greeting hello");
      mountVolume(server);
      server.run("echo 'a sample passphrase' >" + PASSPHRASE);
      server.run("ordinal node backup set %s --passphrase-file %s".formatted(BACKUP, PASSPHRASE));
      // The backup has the greeting in its base, and the following rows in its journal.
      server.asAdmin(
          """
          echo 3600 | ordinal cluster secret put time
          aws ecs register-task-definition --family web --query taskDefinition.revision \\
            --container-definitions '[{"name": "web", "image": "any", "memory": 16,
              "command": ["sh", "-c", "exec sleep $TIME"],
              "secrets": [{"name": "TIME", "valueFrom": "time"}]}]'
          aws ecs create-service --service-name web --task-definition web --desired-count 1 \\
            --query service.status
          ordinal batch schedule leap --cron '0 0 29 2 *' --image any -- true
          """);
      awaitTasks(1, worker);
      worker.run("ordinal node stop");
      server.run("ordinal node stop");
    }
    String archive = Path.of(arguments[0]).toAbsolutePath().toString();
    Program.run(
        0, Program.of(folder, "tar", "-czf", archive, "--exclude=logs", SERVER, WORKER, VOLUME));
    System.exit(0);
  }

  /** Mounts the volume at the same path in every run, because a server stores that path. */
  static void mountVolume(Computer server) throws IOException, InterruptedException {
    server.run("mkdir -p %s /run/volume; mount --bind %1$s /run/volume".formatted(VOLUME));
  }

  /** Waits until the worker runs this many tasks of the service. */
  static void awaitTasks(int count, Computer worker) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(worker.run("pgrep -cfx '%s' || true".formatted(TASK)))
                .isEqualTo(Integer.toString(count)));
  }
}
