package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers come and go, and jobs without retries survive that. */
@Tag("machines")
@Tag("heavy")
class DisposableMachinesIT {
  private static final String JOIN = "ordinal node join 10.0.0.1 --token %s -- --processes";

  /** A machine is a network namespace behind the server. */
  private static final String CREATE =
      """
      name=$ORDINAL_MACHINE
      for net in $(seq 200); do ! mkdir /run/net$net 2>/dev/null || break; done
      ip netns add $name
      ip link add net$net type veth peer name eth0 netns $name
      ip address add 10.9.$net.1/24 dev net$net
      ip link set net$net up
      ip -n $name link set lo up
      ip -n $name link set eth0 up
      ip -n $name address add 10.9.$net.2/24 dev eth0
      ip -n $name route add 10.0.0.1 via 10.9.$net.1
      echo $name >>"$HOME/created"
      export ORDINAL_NODE_DIR=/run/$name
      for attempt in $(seq 60); do ! ip netns exec $name $ORDINAL_JOIN || exit 0; sleep 1; done
      exit 1
      """;

  private static final String DELETE =
      """
      [ -e /run/netns/$ORDINAL_MACHINE ] || exit 0
      ORDINAL_NODE_DIR=/run/$ORDINAL_MACHINE ordinal node stop
      ip netns delete $ORDINAL_MACHINE
      """;

  private static final String POOL =
      """
      create=sh -e create.sh
      delete=sh -e delete.sh
      runtime=processes
      cpu=1core
      memory=256
      max=5
      idle-timeout=5s
      """;

  @TempDir private Path folder;

  /** Each attempt notes its machine, and ignores SIGTERM on {@code w2}. */
  private void submitEndlessJob(Computer server) throws Exception {
    Files.writeString(
        folder.resolve("job.sh"),
        "uname -n >>%s; [ $(uname -n) != w2 ] || trap '' TERM; exec sleep 3600"
            .formatted(folder.resolve("attempts")));
    server.asAdmin(
        "ordinal batch submit train --image none --memory 16 -- sh " + folder.resolve("job.sh"));
  }

  private void awaitAttempts(String... machines) {
    eventually(() ->
        assertThat(folder.resolve("attempts"))
            .exists()
            .content()
            .isEqualTo(String.join("\n", machines) + "\n"));
  }

  @Test
  void aJobRunsAgainAfterItsMachineHasLeftByForceOrWithinANotice() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      Computer w1 = lan.add("w1");
      Computer w2 = lan.add("w2");
      server.run(MachinesIT.INIT + " --no-tokens");
      String join = JOIN.formatted(server.run("ordinal node token create --quiet"));
      w1.run(join);
      submitEndlessJob(server);
      awaitAttempts("w1");
      w2.run(join + " --stop-timeout 3600");

      w1.run("ordinal node leave --force");
      awaitAttempts("w1", "w2");
      assertThat(server.asAdmin("ordinal cluster changes"))
          .containsPattern("agent-w1 +change +node leave");

      assertThat(w2.run("ordinal node leave --within 10s")).contains("removed the worker w2");
      eventually(() -> w2.run("! pgrep -fx 'sleep 3600'"));
      w1.run(join);
      awaitAttempts("w1", "w2", "w1");
    }
  }

  @Test
  @Tag("long")
  void onlyAnEphemeralWorkerIsRemovedWhenItIsGone() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      Computer lasting = lan.add("lasting");
      Computer w1 = lan.add("w1");
      server.run(MachinesIT.INIT + " --no-tokens");
      String join = JOIN.formatted(server.run("ordinal node token create --ephemeral 1m --quiet"));
      lasting.run(
          JOIN.formatted(server.run("ordinal node token create --quiet")) + "; ordinal node stop");
      w1.run(join);
      submitEndlessJob(server);
      awaitAttempts("w1");

      w1.run("kill -9 $(cat w1/run/programs.pid)");
      w1.switchOff();
      eventually(() ->
          assertThat(server.run("ordinal node list")).contains("lasting").doesNotContain("w1"));

      lan.add("w3").run(join.replace(" -- ", " --name w1 -- "));
      awaitAttempts("w1", "w3");
    }
  }

  @Test
  @Tag("long")
  void aBurstGrowsAClusterToThreeWorkersAndBackToNoneWhileItsServerIsKilled() throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      server.run(MachinesIT.INIT + " --no-tokens");
      Path providers = Files.createDirectory(server.file("providers"));
      Files.writeString(providers.resolve("create.sh"), CREATE);
      Files.writeString(providers.resolve("delete.sh"), DELETE);
      Files.writeString(providers.resolve("spot.conf"), POOL + "typo=1");
      assertThat(server.run("ordinal node status")).contains("'typo' is no setting");
      Files.writeString(providers.resolve("spot.conf"), POOL);
      String job = "echo >>%1$s/started; until [ -e %1$s/go ]; do sleep 1; done".formatted(folder);
      server.asAdmin(
          """
          aws ecs create-capacity-provider --name spot \\
            --auto-scaling-group-provider 'autoScalingGroupArn=none,managedScaling={status=ENABLED}'
          aws ecs put-cluster-capacity-providers --cluster default --capacity-providers spot \\
            --default-capacity-provider-strategy '[]'
          ordinal batch submit burst --image none --count 6 --cpu 512 --memory 16 -- sh -c '%s'
          """
              .formatted(job));
      String kill = "kill -9 $(cat s1/run/programs.pid s1/run/replica.pid)";

      eventually(() -> assertThat(folder.resolve("created")).exists().content().hasLineCount(3));
      server.run(kill);
      eventually(() -> server.run("ordinal node status"));
      eventually(() -> assertThat(folder.resolve("started")).exists().content().hasLineCount(6));
      server.run(kill + "; touch go");
      eventually(() -> server.asAdmin("ordinal batch wait burst"));
      eventually(() ->
          assertThat(server.asAdmin("ordinal cluster why provider:spot"))
              .contains("has 0 machines"));

      assertThat(server.run("ip netns list")).isEmpty();
      assertThat(server.run("ordinal node list")).doesNotContain("worker");
      assertThat(folder.resolve("created")).content().hasLineCount(3);
      assertThat(folder.resolve("started")).content().hasLineCount(6);
    }
  }
}
