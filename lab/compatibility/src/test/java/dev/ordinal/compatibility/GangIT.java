package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tasks of a gang find each other across machines. Its user has only a profile. */
@Tag("machines")
@Tag("long")
@Tag("heavy")
class GangIT {
  /** The laptop cannot reach the store, and the profile has no right there. */
  private static final String AS_ANN = ". ann/env; ";

  /** Each rank sends its address and attempt. The first attempt then stays, to be preempted. */
  private static final String EXCHANGE =
      """
      own=$(busybox ip -o -4 address show eth0 | busybox grep -o '10[.][.0-9]*' | busybox head -n 1)
      talk="echo $own/$AWS_BATCH_JOB_ATTEMPT; read other; echo \\$other >heard"
      for i in $(busybox seq 300); do
        if [ $AWS_BATCH_JOB_NODE_INDEX = 0 ]; then
          busybox nc -l -p $ORDINAL_MAIN_PORT -e sh -c "$talk"
        else
          busybox nc $ORDINAL_MAIN_ADDRESS $ORDINAL_MAIN_PORT -e sh -c "$talk"
        fi
        [ -s heard ] && break
        sleep 1
      done
      echo "$own of $ORDINAL_TASKS heard $(cat heard)"
      [ $AWS_BATCH_JOB_ATTEMPT != 1 ] || exec sleep 900
      """;

  @TempDir private Path folder;

  @ParameterizedTest(name = "in Docker: {0}")
  @ValueSource(booleans = {false, true})
  void aGangExchangesDataAlsoAfterAPreemption(boolean inDocker) throws Exception {
    Program.require("busybox", "ORDINAL_NAMESPACES");
    try (Lan lan = new Lan(folder)) {
      Computer server = startCluster(lan, inDocker);
      String image = inDocker ? " --image busybox" : " --image none";
      Computer laptop = lan.add("laptop");
      laptop.run("ip rule add dport 7001 prohibit");
      Files.writeString(folder.resolve("exchange"), EXCHANGE);
      eventually(() -> laptop.run(AS_ANN + "ordinal batch list"));

      laptop.run(
          AS_ANN
              + "ordinal batch submit pair --gang --count 2 --cpu 1024"
              + image
              + " -- sh -c \"$(cat exchange)\"");
      awaitExchange(laptop, 1, inDocker);
      server.asAdmin(
          "ordinal batch submit urgent --cpu 1024 --precedence 350" + image + " -- true");
      awaitExchange(laptop, 2, inDocker);

      laptop.run(AS_ANN + "timeout 300 ordinal batch wait pair");
    }
  }

  /** Each of the two workers has capacity for one task. Returns the server. */
  private static Computer startCluster(Lan lan, boolean inDocker) throws Exception {
    Computer server = lan.add("s1");
    String join = MachinesIT.command(server.run(MachinesIT.INIT), "worker");
    for (Computer worker : List.of(lan.add("w1"), lan.add("w2"))) {
      if (inDocker) {
        worker.startDockerWithFirewall();
      }
      worker.run(
          join
              + " -- --cpu 1024 --memory 1024 --stop-timeout 1"
              + (inDocker ? Lan.IN_DOCKER : " --processes"));
    }
    server.asAdmin(
        """
        ordinal node profile create ann --out ann
        ordinal access grant research --write-cluster default --write-family 'image-*' --to ann
        ordinal cluster preemption on
        """);
    return server;
  }

  private static void awaitExchange(Computer laptop, int attempt, boolean inDocker) {
    String one = inDocker ? "10.200.8." + (attempt + 1) : "10.0.0.2";
    String other = inDocker ? "10.200.9." + (attempt + 1) : "10.0.0.3";
    eventually(() ->
        assertThat(laptop.run(AS_ANN + "ordinal cluster logs pair"))
            .contains(
                one + " of 2 heard " + other + "/" + attempt,
                other + " of 2 heard " + one + "/" + attempt));
  }
}
