package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.compatibility.Lan.Computer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified outside programs use a node with TLS and access rules; see lab/programs. */
@Tag("heavy")
class ProgramsIT {
  private static final String ENVIRONMENT = "PROGRAMS_ENV";
  private static final String REQUIRED = "ORDINAL_PROGRAMS";

  private static final Path SCRIPTS = Page.PROJECT.resolve("lab/programs");
  private static final String INIT = MachinesIT.INIT + " --agent -- --cpu 8192 --memory 32768";
  private static final String REQUESTS =
      "for i in 1 2 3 4 5 6; do curl -fsS -m 60 --cacert /run/traefik/site.pem"
          + " --resolve shop.test:443:10.0.0.1 https://shop.test/; done";

  @TempDir private Path folder;

  @Test
  @Tag("programs")
  void boto3RunsWorkAndTraefikRoutesWithAKeyThatOnlyReads() throws Exception {
    String programs = programsOfTraefikPage();
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      server.run(INIT + " --processes");
      followTraefikPage(server, programs, "## Or run it as a daemon");

      assertThat(server.asAdmin(programs + python("with_boto3.py")))
          .contains("caller: admin", "address: 10.0.0.1", "stopped: enough", "job: SUCCEEDED")
          .contains(
              Stream.of(
                      "ec2:DescribeVolumes",
                      "sqs:ListQueues",
                      "iam:ListRoles",
                      "s3:GET /",
                      "eks:GET /clusters",
                      "route53:GET /2013-04-01/hostedzone")
                  .map(call -> "UnsupportedOperation: Ordinal does not offer " + call)
                  .toList());

      Set<String> before = awaitTwoTasks(server);
      String stop =
          "aws ecs stop-task --query task.desiredStatus --task "
              + server.asAdmin("aws ecs list-tasks --service-name shop --query 'taskArns[0]'");
      assertThat(server.run(". /run/traefik/profile/env; ! " + stop))
          .contains("traefik may not change cluster default");
      server.asAdmin(stop);
      eventually(() -> assertThat(answers(server)).hasSize(2).isNotEqualTo(before));
    }
  }

  @Test
  @Tag("long")
  @Tag("programs")
  void traefikRunsAsADaemonInDocker() throws Exception {
    String programs = programsOfTraefikPage();
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      server.startDocker();
      server.run(
          programs
              + """
              cp -L $(command -v traefik) /run/image/bin
              # It needs the loader, although ldd calls it static.
              ldd /bin/sh | grep -o '/[^ ]*' | xargs -r cp -L --parents -t /run/image
              tar -C /run/image -c . | docker import - traefik:v3.7
              """);
      server.run(INIT + Lan.IN_DOCKER);

      followTraefikPage(server, programs, "## Run it beside the cluster");

      assertThat(awaitTwoTasks(server)).allMatch(answer -> answer.endsWith(":80"));
    }
  }

  @Test
  @Tag("long")
  @Tag("programs")
  void luigiChainsATaskAndAJob() throws Exception {
    assertThat(onANode(programs() + python("with_luigi.py"))).contains("result: True through both");
  }

  @Test
  @Tag("long")
  @Tag("programs")
  void torchxRunsAJobOfTwoNodesAndShowsItsOutput() throws Exception {
    String run =
        "timeout 600 torchx run -s aws_batch -cfg queue=default --workspace '' --wait --log"
            + " utils.sh --num_replicas 2 expr 4000 + 242";

    assertThat(onANode(programs() + run))
        .contains("SUCCEEDED")
        .containsPattern("sh/0.* 4242")
        .containsPattern("sh/1.* 4242");
  }

  @Test
  @Tag("long")
  @Tag("pipelines")
  void airflowPassesTheOutputOfATaskToAJob() throws Exception {
    String run =
        """
        export AIRFLOW__CORE__LOAD_EXAMPLES=false AIRFLOW_CONN_AWS_DEFAULT=aws://
        mkdir -p airflow/dags; cp '%s' airflow/dags
        airflow db migrate
        timeout 600 airflow dags test both
        """
            .formatted(SCRIPTS.resolve("with_airflow.py"));

    assertThat(onANode(activate("AIRFLOW_ENV") + run))
        .containsPattern("DagRun Finished.*state=success");
  }

  @Test
  @Tag("long")
  @Tag("pipelines")
  void prefectRunsAFlowAndSeesACrash() throws Exception {
    String start =
        """
        export PREFECT_API_URL=http://127.0.0.1:4200/api PREFECT_WORKER_QUERY_SECONDS=2
        export PREFECT_CLOUD_ENABLE_ORCHESTRATION_TELEMETRY=false
        export PREFECT_SERVER_DATABASE_TIMEOUT=120 PREFECT_SERVER_DATABASE_CONNECTION_TIMEOUT=120
        prefect server start --analytics-off --no-ui --no-services >server.log 2>&1 &
        ready='curl -fs -o /dev/null --retry 300 --retry-delay 1 --retry-all-errors'
        $ready $PREFECT_API_URL/health
        prefect worker start --pool ecs --type ecs --install-policy never >worker.log 2>&1 &
        $ready $PREFECT_API_URL/work_pools/ecs
        """;

    assertThat(onANode(activate("PREFECT_ENV") + start + python("with_prefect.py")))
        .contains("result: Completed Crashed");
  }

  @Test
  @Tag("long")
  @Tag("pipelines")
  void daskComputesOnTasks() throws Exception {
    assertThat(onANode(activate("DASK_ENV") + python("with_dask.py")))
        .contains("result: [0, 1, 4, 9, 16]");
  }

  /**
   * The image is empty but for the libraries, and mounts the environment. A machine fits one Dask
   * worker.
   */
  @Test
  @Tag("long")
  @Tag("pipelines")
  void daskComputesInDockerOnTwoWorkers() throws Exception {
    String dask = activate("DASK_ENV");
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      String join = MachinesIT.command(server.run(MachinesIT.INIT), "worker");
      List<Computer> workers = List.of(lan.add("w1"), lan.add("w2"));
      for (Computer worker : workers) {
        worker.startDockerWithFirewall();
        worker.run(
            dask
                + """
                libc=$(dirname "$(ldd /bin/sh | grep -o '/.*/libc.so')")
                cp -L --parents -t /run/image $(ldd /bin/sh | grep -o '/[^ ]*') \\
                  $libc/lib{m,dl,rt,util,pthread}.so.?
                mkdir /run/image/tmp
                tar -C /run/image -c . | docker import - daskdev/dask
                """);
        worker.run(join + " -- --memory 1500" + Lan.IN_DOCKER);
      }

      assertThat(workers.getFirst().run(dask + ". s1/admin/env; " + python("with_dask.py")))
          .contains("result: [0, 1, 4, 9, 16]", "subnets: 2");
    }
  }

  private String onANode(String script) throws Exception {
    try (Lan lan = new Lan(folder)) {
      Computer server = lan.add("s1");
      server.run(INIT + " --processes");
      return server.asAdmin(script);
    }
  }

  /** Leaves out the section {@code skipped}. Only /run belongs to the machine alone. */
  private static void followTraefikPage(Computer server, String programs, String skipped)
      throws Exception {
    String page = Page.read(Page.PROJECT.resolve("examples/traefik.md")).text();
    assertThat(page).contains(skipped);
    String chosen =
        page.replaceFirst("(?s)" + skipped + ".*?(?=\n## )", "")
            .replace("/etc/traefik", "/run/traefik");
    for (Tutorial.Step step : Tutorial.of(chosen).steps()) {
      switch (step) {
        case Tutorial.Save(String name, String text) ->
            server.run("cat >" + name + " <<'END'\n" + text + "END");
        case Tutorial.Type(String command, Transcript shown) ->
            assertThat(shown.match(server.asAdmin(programs + command))).as(command).isPresent();
      }
    }
  }

  private static Set<String> awaitTwoTasks(Computer server) throws Exception {
    Set<String> last = new HashSet<>();
    eventually(() -> {
      last.clear();
      last.addAll(answers(server));
      assertThat(last).hasSize(2);
    });
    return last;
  }

  private static Set<String> answers(Computer server) throws Exception {
    return Set.copyOf(server.run(REQUESTS).lines().toList());
  }

  private static String python(String script) {
    return "cp '%s' .; timeout 900 python %s".formatted(SCRIPTS.resolve(script), script);
  }

  private static String programsOfTraefikPage() {
    assumeTrue(
        "required".equals(System.getenv(REQUIRED))
            || TutorialsIT.isInstalled("aws", "busybox", "curl", "openssl"),
        "skipped: needs the programs aws, busybox, curl and openssl");
    return programs();
  }

  /** Returns the commands that put boto3, Traefik, Luigi and TorchX on the path. */
  static String programs() {
    LabScript.requireFolder(ENVIRONMENT, REQUIRED);
    assertThat(System.getenv(ENVIRONMENT)).as(ENVIRONMENT).isNotNull();
    return activate(ENVIRONMENT);
  }

  /** Returns the commands that use the environment in this variable, or skips the test. */
  private static String activate(String variable) {
    String environment = System.getenv(variable);
    assumeTrue(environment != null, "skipped: set " + variable + ", see lab/programs/README.md");
    return "export PATH='%s/bin':$PATH DO_NOT_TRACK=1; ".formatted(environment);
  }
}
