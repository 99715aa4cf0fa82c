package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.batch.BatchClient;
import software.amazon.awssdk.services.batch.model.ClientException;
import software.amazon.awssdk.services.batch.model.ContainerProperties;
import software.amazon.awssdk.services.batch.model.JobDependency;
import software.amazon.awssdk.services.batch.model.JobDetail;
import software.amazon.awssdk.services.batch.model.JobStatus;
import software.amazon.awssdk.services.batch.model.JobSummary;
import software.amazon.awssdk.services.batch.model.KeyValuesPair;
import software.amazon.awssdk.services.batch.model.NodeRangeProperty;
import software.amazon.awssdk.services.batch.model.ResourceRequirement;
import software.amazon.awssdk.services.batch.model.SubmitJobRequest;
import tools.jackson.databind.json.JsonMapper;

/**
 * Uses a manager with only its endpoint and a key: by Amazon's SDK, and by {@code ordinal batch}.
 */
class BatchApiIT {
  @TempDir private static Path folder;
  private static TestManager open;
  private static Manager manager;
  private static SimulatedFleet fleet;
  private static BatchClient batch;
  private static EcsClient ecs;

  @BeforeAll
  static void start() {
    open = TestManager.start(folder);
    manager = open.another(Map.of("key", "secret"));
    ecs = new EcsClient(open.port());
    ecs.call("CreateCluster", "{}");
    ecs.call("CreateCluster", "{'clusterName': 'empty'}");
    ecs.call("CreateCluster", "{'clusterName': 'slow'}");
    open.addInstance("slow", "t2.micro", "us-east-1a");
    fleet =
        new SimulatedFleet(
            "default",
            List.of(URI.create("http://127.0.0.1:" + open.port())),
            ContainerLifetime.lasting(Duration.ofMillis(50)));
    fleet.add("t2.micro", "us-east-1a");
    batch =
        BatchClient.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + manager.port()))
            .region(Region.US_EAST_1)
            .overrideConfiguration(own -> own.addExecutionInterceptor(new ModelCheck()))
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
            .httpClient(UrlConnectionHttpClient.create())
            .build();
    define("echo");
  }

  @AfterAll
  static void stop() {
    batch.close();
    fleet.close();
    manager.close();
    open.close();
  }

  private static ContainerProperties container(String... command) {
    return ContainerProperties.builder()
        .image("any")
        .command(command)
        .resourceRequirements(amount("VCPU", "0.25"), amount("MEMORY", "16"))
        .build();
  }

  private static ResourceRequirement amount(String type, String value) {
    return ResourceRequirement.builder().type(type).value(value).build();
  }

  private static String define(String name) {
    return batch
        .registerJobDefinition(asked ->
            asked
                .jobDefinitionName(name)
                .type("container")
                .parameters(Map.of("a", "1", "b", "2"))
                .containerProperties(container("echo", "Ref::a", "Ref::b")))
        .jobDefinitionArn();
  }

  private static String submit(Consumer<SubmitJobRequest.Builder> more) {
    return batch
        .submitJob(
            asked -> more.accept(asked.jobName("job").jobQueue("default").jobDefinition("echo")))
        .jobId();
  }

  private static JobDetail job(String id) {
    return batch.describeJobs(asked -> asked.jobs(id)).jobs().getFirst();
  }

  private static JobDetail awaitStatus(String id, JobStatus status) {
    return await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> job(id), job -> job.status() == status);
  }

  private static String task(JobDetail job) {
    return ecs.call(
            "DescribeTasks",
            "{'tasks': ['%s'], 'include': ['TAGS']}".formatted(job.container().taskArn()))
        .toString()
        .replace('"', '\'');
  }

  @Test
  void aJobRunsWithItsParametersAndOverridesAndIsFoundByName() {
    String id =
        submit(asked ->
            asked
                .jobName("Single")
                .parameters(Map.of("b", "3"))
                .tags(Map.of("team", "red"))
                .propagateTags(true)
                .timeout(limit -> limit.attemptDurationSeconds(90))
                .containerOverrides(own -> own.resourceRequirements(amount("VCPU", "0.5"))));
    JobDetail done = awaitStatus(id, JobStatus.SUCCEEDED);
    assertThat(task(done)).contains("['echo','1','3']", "'cpu':512", "'red'", "'90s'");
    assertThat(done.container().resourceRequirements())
        .containsExactly(amount("VCPU", "0.5"), amount("MEMORY", "16"));
    assertThat(done.container().logStreamName()).startsWith("echo/default/");
    assertThat(done.attempts()).map(each -> each.container().exitCode()).containsExactly(0);
    KeyValuesPair name = KeyValuesPair.builder().name("JOB_NAME").values("sing*").build();
    assertThat(batch.listJobs(asked -> asked.jobQueue("default").filters(name)).jobSummaryList())
        .map(JobSummary::jobId)
        .containsExactly(id);
  }

  @Test
  void anArrayFollowsAnotherAndListsItsChildrenInPages() {
    JobDependency first =
        JobDependency.builder()
            .jobId(submit(asked -> asked.arrayProperties(array -> array.size(3))))
            .type("N_TO_N")
            .build();
    String id = submit(asked -> asked.arrayProperties(array -> array.size(3)).dependsOn(first));
    assertThat(awaitStatus(id, JobStatus.SUCCEEDED).arrayProperties().statusSummary())
        .containsEntry("SUCCEEDED", 3);
    assertThat(task(job(id + ":2"))).contains("'AWS_BATCH_JOB_ARRAY_INDEX','value':'2'");
    assertThat(
            batch
                .listJobsPaginator(
                    asked -> asked.arrayJobId(id).jobStatus("SUCCEEDED").maxResults(2))
                .jobSummaryList())
        .map(JobSummary::jobId)
        .containsExactly(id + ":0", id + ":1", id + ":2");
  }

  @Test
  void eachNodeRunsTheCommandOfItsRange() {
    List<NodeRangeProperty> ranges =
        List.of(
            NodeRangeProperty.builder().targetNodes("0").container(container("lead")).build(),
            NodeRangeProperty.builder().targetNodes("0:").container(container("work")).build());
    batch.registerJobDefinition(asked ->
        asked
            .jobDefinitionName("train")
            .type("multinode")
            .nodeProperties(nodes -> nodes.numNodes(2).mainNode(0).nodeRangeProperties(ranges)));
    String id =
        submit(asked -> asked.jobDefinition("train").nodeOverrides(nodes -> nodes.numNodes(3)));
    assertThat(awaitStatus(id, JobStatus.SUCCEEDED).nodeProperties().nodeRangeProperties())
        .map(NodeRangeProperty::targetNodes)
        .containsExactly("0:0", "1:2");
    assertThat(task(job(id + "#0"))).contains("['lead']");
    assertThat(task(job(id + "#2"))).contains("['work']", "'AWS_BATCH_JOB_NUM_NODES','value':'3'");
  }

  @Test
  void cancelSparesARunningJobAndTerminateEndsItWithItsDependant() {
    String running = submit(asked -> asked.jobQueue("slow"));
    String held =
        submit(asked ->
            asked.jobQueue("slow").dependsOn(JobDependency.builder().jobId(running).build()));
    String waiting = submit(asked -> asked.jobQueue("empty"));
    awaitStatus(running, JobStatus.RUNNING);
    Stream.of(running, waiting)
        .forEach(id -> batch.cancelJob(asked -> asked.jobId(id).reason("no need")));
    assertThat(Stream.of(running, held, waiting).map(id -> job(id).status()))
        .containsExactly(JobStatus.RUNNING, JobStatus.PENDING, JobStatus.FAILED);
    batch.terminateJob(asked -> asked.jobId(running).reason("enough"));
    assertThat(job(waiting).isCancelled()).isTrue();
    assertThat(job(running).isTerminated()).isTrue();
    assertThat(job(running).statusReason()).isEqualTo("enough");
    assertThat(awaitStatus(held, JobStatus.FAILED).statusReason()).contains(running);
  }

  @Test
  void everyResourceHasTags() {
    for (String arn :
        List.of(
            define("tagged"),
            job(submit(asked -> asked.jobQueue("empty"))).jobArn(),
            batch.describeJobQueues().jobQueues().getFirst().jobQueueArn())) {
      batch.tagResource(
          asked -> asked.resourceArn(arn).tags(Map.of("a b", "1", "c", "2", "d", "3")));
      batch.untagResource(asked -> asked.resourceArn(arn).tagKeys("a b", "c"));
      assertThat(batch.listTagsForResource(asked -> asked.resourceArn(arn)).tags())
          .isEqualTo(Map.of("d", "3"));
    }
  }

  @Test
  void aNameStandsForTheLastActiveRevision() {
    String first = define("twice");
    String second = define("twice");
    batch.deregisterJobDefinition(asked -> asked.jobDefinition(second));
    assertThat(job(submit(asked -> asked.jobDefinition("twice"))).jobDefinition()).isEqualTo(first);
    assertThat(batch.describeJobDefinitionsPaginator(asked -> asked.maxResults(1)).jobDefinitions())
        .filteredOn(each -> each.jobDefinitionName().equals("twice"))
        .map(each -> each.revision() + each.status())
        .containsExactly("2INACTIVE", "1ACTIVE");
  }

  @Test
  void aRefusalNamesItsCause() {
    assertThatThrownBy(() -> submit(asked -> asked.jobQueue("none")))
        .isInstanceOf(ClientException.class)
        .hasMessageContaining("no job queue none");
    assertThatThrownBy(
            () -> submit(asked -> asked.containerOverrides(own -> own.instanceType("big"))))
        .hasMessageContaining("containerOverrides.instanceType is not supported");
    assertThatThrownBy(() -> batch.createJobQueue(asked -> asked.jobQueueName("q")))
        .hasMessageContaining("CreateJobQueue is not supported");
  }

  private static String command(String verb, String... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    Stream<String> access =
        Stream.of(verb, "--manager=http://127.0.0.1:" + manager.port(), "--access-key=key=secret");
    int code =
        BatchMain.commandLine()
            .setOut(out)
            .setErr(out)
            .execute(Stream.concat(access, Stream.of(words)).toArray(String[]::new));
    return code + " " + text;
  }

  @Test
  void theCommandsNeedNoStoreAndNoDefinition() throws IOException {
    assertThat(
            command(
                "submit",
                "typed",
                "--image=any",
                "--enable-execute-command",
                "--time-limit=2m",
                "--env=A=é ,b",
                "--",
                "sh",
                "-c",
                "@x",
                "--"))
        .startsWith("0 submitted typed");
    String file =
        Files.writeString(
                folder.resolve("jobs.json"),
                "[{\"name\": \"filed\", \"image\": \"any\", \"after\": [\"typed\"]}]")
            .toString();
    assertThat(command("submit-file", file)).startsWith("0 submitted 1 job");
    assertThat(command("wait", "filed", "--timeout=2m")).startsWith("0 ");
    assertThat(task(job("typed")))
        .contains("['sh','-c','@x','--']", "'é ,b'", "'enableExecuteCommand':true", "'120s'");
    assertThat(command("submit-file", file)).contains("submitted 0 jobs", "--rerun");
    assertThat(command("submit-file", file, "--rerun")).startsWith("0 submitted 1 job");
    for (String verb : List.of("cancel", "wait", "explain", "retry")) {
      assertThat(command(verb, "typed", "--cluster=empty")).contains("not in cluster empty");
    }
    assertThat(command("cancel", "none")).startsWith("1 ").contains("no job none");
  }

  @Test
  void answersHaveWhatAmazonAlwaysSends() {
    JobDetail done =
        awaitStatus(submit(asked -> asked.schedulingPriorityOverride(7)), JobStatus.SUCCEEDED);
    assertThat(
            List.of(
                done.hasPlatformCapabilities(),
                done.hasDependsOn(),
                done.container().hasVolumes(),
                done.container().hasSecrets(),
                done.container().hasNetworkInterfaces()))
        .containsOnly(true);
    assertThat(done.schedulingPriority()).isEqualTo(7);
    assertThat(task(done)).contains("AWS_EXECUTION_ENV");
    assertThat(batch.describeComputeEnvironments().computeEnvironments())
        .map(each -> each.computeResources().typeAsString())
        .containsOnly("EC2");
  }

  @Test
  void jobsThatCannotFitSaySoAndAFilterGivesTheNewestFirst() {
    awaitStatus(submit(_ -> {}), JobStatus.SUCCEEDED); // The instance has registered then.
    List<String> ids =
        Stream.generate(() ->
                submit(asked ->
                    asked
                        .jobName("huge")
                        .containerOverrides(
                            own -> own.resourceRequirements(amount("VCPU", "500")))))
            .limit(5)
            .toList();
    assertThat(job(ids.getFirst()).statusReason()).startsWith("MISCONFIGURATION:");
    KeyValuesPair name = KeyValuesPair.builder().name("JOB_NAME").values("huge").build();
    assertThat(
            batch
                .listJobsPaginator(asked -> asked.jobQueue("default").filters(name).maxResults(2))
                .jobSummaryList()
                .stream()
                .map(JobSummary::createdAt))
        .hasSize(5)
        .isSortedAccordingTo(Comparator.reverseOrder());
  }

  @Test
  void eachStatusOfAJobAndItsChildrenIsAnEvent() {
    String id =
        submit(asked ->
            asked
                .arrayProperties(array -> array.size(2))
                .dependsOn(JobDependency.builder().type("SEQUENTIAL").build()));
    URI events = URI.create("http://127.0.0.1:" + open.port() + "/events?after=0");
    try (Http http = new Http();
        Stream<String> lines = http.stream(HttpRequest.newBuilder(events).build()).body()) {
      assertThat(
              lines
                  .map(line -> JsonMapper.shared().readTree(line).path("detail"))
                  .map(
                      job -> job.path("jobId").asString("") + " " + job.path("status").asString(""))
                  .filter(text -> text.startsWith(id))
                  .map(text -> text.substring(id.length()))
                  .takeWhile(text -> !text.equals(" SUCCEEDED")))
          .containsExactly(
              " PENDING",
              ":0 RUNNABLE",
              ":0 STARTING",
              ":0 RUNNING",
              ":0 SUCCEEDED",
              ":1 RUNNABLE",
              ":1 STARTING",
              ":1 RUNNING",
              ":1 SUCCEEDED");
    }
  }
}
