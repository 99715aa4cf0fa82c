package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.aws.BatchApi;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.history.RefusalLog;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbCall;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.testkit.SimulatedCluster;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tries every operation of AWS Batch, and every verb that a manager runs, on the cluster {@code
 * default} with rights that do not suffice.
 */
class JobRightsIT {
  private static final Rights NOBODY = new Rights("nobody", List.of(), List.of());
  private static final Rights READER = new Rights("reader", List.of("ecs/"), List.of());
  private static final String SUBMIT =
      "{'jobName': 'j', 'jobQueue': 'default', 'jobDefinition': 'private'%s}";
  private static final String DEFINE =
      "{'jobDefinitionName': 'private', 'type': 'container',"
          + " 'containerProperties': {'image': 'any'%s}}";

  private final SimulatedCluster cluster = SimulatedCluster.start();

  private static Rights owning(String cluster, String family) {
    List<String> own =
        List.of(
            ClusterRight.WRITE_CLUSTER.prefix(cluster), ClusterRight.WRITE_FAMILY.prefix(family));
    return new Rights("owner", own, own);
  }

  @BeforeEach
  void fill() {
    call(Rights.ALL, "POST", "registerjobdefinition", DEFINE.formatted(""));
    assertThat(run(Rights.ALL, "batch submit", "job", "private")).startsWith("submitted");
    assertThat(run(Rights.ALL, "batch schedule", "job", "private", "--cron=0 0 1 7 *"))
        .startsWith("scheduled");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private String call(Rights rights, String method, String path, String body) {
    ApiContext site = new ApiContext(cluster.store(), cluster.realm(), cluster::now, 1);
    return new BatchApi(site, new EcsApi(site))
        .answer(
            method, "/v1/" + path, body.replace('\'', '"'), new ApiRequest(body, "", 0, rights));
  }

  private String call(Rights rights, String operation) {
    String tags = "tags/arn:aws:batch:us-east-1:000000000000:job/job";
    return switch (operation) {
      case "TagResource" -> call(rights, "POST", tags, "{'tags': {'a': 'b'}}");
      case "UntagResource" -> call(rights, "DELETE", tags + "?tagKeys=a", "");
      case "ListTagsForResource" -> call(rights, "GET", tags, "");
      default -> call(rights, "POST", operation, body(operation));
    };
  }

  private static String body(String operation) {
    return switch (operation) {
      case "RegisterJobDefinition" -> DEFINE.formatted("");
      case "DeregisterJobDefinition" -> "{'jobDefinition': 'private:1'}";
      case "DescribeJobDefinitions" -> "{'jobDefinitionName': 'private'}";
      case "DescribeJobQueues" -> "{'jobQueues': ['default']}";
      case "DescribeComputeEnvironments" -> "{'computeEnvironments': ['default']}";
      case "SubmitJob" -> SUBMIT.formatted("");
      case "DescribeJobs" -> "{'jobs': ['job']}";
      case "ListJobs" -> "{'jobQueue': 'default'}";
      default -> "{'jobId': 'job'}";
    };
  }

  static Stream<String> operations() {
    return FieldTable.BATCH.owners().values().stream()
        .filter(each -> each.kind() == FieldTable.Kind.OPERATION)
        .map(FieldTable.Owner::name);
  }

  @ParameterizedTest
  @MethodSource("operations")
  void anOperationNeedsItsRight(String operation) {
    boolean reads = operation.matches("(Describe|List).*");
    for (Rights rights : List.of(NOBODY, owning("other", "other"), reads ? NOBODY : READER)) {
      assertThatThrownBy(() -> call(rights, operation)).hasMessageContaining(" may not ");
    }
    assertThat(call(reads ? READER : owning("default", "private"), operation)).startsWith("{");
  }

  @Test
  void listsLeaveOutWhatTheKeyMayNotRead() {
    for (String list : List.of("JobQueues", "ComputeEnvironments", "JobDefinitions")) {
      assertThat(call(owning("other", "other"), "POST", "describe" + list, "")).endsWith(":[]}");
    }
    assertThat(call(owning("default", "other"), "DescribeJobs")).doesNotContain("image");
  }

  @Test
  void whoeverSubmitsGetsNoShareNoPrecedenceNoSecretAndChangesNoRule() {
    Rights owner = owning("default", "private");
    assertThatThrownBy(
            () -> call(owner, "POST", "submitjob", SUBMIT.formatted(", 'shareIdentifier': 's'")))
        .hasMessageContaining("--use-share s");
    assertThatThrownBy(() ->
            call(
                owner,
                "POST",
                "submitjob",
                SUBMIT.formatted(", 'tags': {'ordinal:precedence': '900'}")))
        .hasMessageContaining("--use-precedence 900");
    call(
        Rights.ALL,
        "POST",
        "registerjobdefinition",
        DEFINE.formatted(", 'secrets': [{'name': 'A', 'valueFrom': 'db'}]"));
    assertThatThrownBy(() -> call(owner, "SubmitJob")).hasMessageContaining("--use-secret db");
    assertThat(run(owner, "batch submit", "j", "private:1", "--share=s")).contains("--use-share s");
    assertThat(run(owner, "batch submit", "j", "--image=i")).contains("--write-family image-");
    assertThat(run(owner, "batch queue", "--weight=s=9")).contains("--write ecs/");
    assertThat(run(owner, "cluster quota", "s", "--remove")).contains("--write ecs/");
    assertThat(run(owner, "cluster network", "on")).contains("--write ecs/");
    assertThat(run(owner, "cluster file-system", "fs-1", "--path=/mnt")).contains("--write ecs/");
  }

  private String run(Rights rights, String verb, String... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    VerbContext context =
        new VerbContext(
            cluster.store(),
            cluster::store,
            rights,
            InputStream.nullInputStream(),
            Optional.of(
                new VerbContext.InManager(
                    Optional.empty(), () -> true, new RefusalLog(cluster.store().client()))));
    VerbClasses.create("ordinal " + verb, ClusterVerb.class)
        .orElseThrow()
        .runFor(new VerbCall(verb, List.of(words)), context, out, out);
    return text.toString();
  }

  @Test
  void everyVerbNeedsARight() {
    assertThat(VerbClasses.names(ClusterVerb.class)).hasSizeGreaterThan(20);
    assertThat(VerbClasses.names(ClusterVerb.class))
        .map(name -> name.substring("ordinal ".length()))
        .allSatisfy(verb -> {
          assertThat(run(NOBODY, verb, arguments(verb))).contains("nobody may not ");
          assertThat(run(owning("other", "other"), verb, arguments(verb)))
              .contains("owner may not ");
          if (!verb.matches(
              ".* (list|explain|wait|queue|schedule(r?)s|audit|dry-run"
                  + "|history|settings|limits|preemption|quota"
                  + "|network|file-system|volume|versions)")) {
            assertThat(run(READER, verb, arguments(verb))).contains("reader may not ");
          }
        });
  }

  private static String[] arguments(String verb) {
    return switch (verb.substring(verb.lastIndexOf(' ') + 1)) {
      case "submit" -> new String[] {"j", "private"};
      case "sandbox" -> new String[] {"share", "on"};
      case "schedule" -> new String[] {"j", "private", "--cron=* * * * *"};
      case "cancel",
          "explain",
          "retry",
          "unschedule",
          "submit-file",
          "put",
          "delete",
          "pause",
          "resume",
          "dry-run",
          "quota",
          "stop-unknown" ->
          new String[] {"job"};
      default -> new String[0];
    };
  }

  @Test
  void aManagerOpensNoFileAndNoAddressForACaller() {
    for (String option :
        List.of("--access-key=@/no/file", "--addresses=a:1", "--secret-key=/no/file")) {
      assertThat(run(Rights.ALL, "cluster secret rekey", option))
          .containsIgnoringCase("unknown option");
    }
  }

  @Test
  void aVerbSparesWhatIsInAnotherClusterThanTheNamedOne() {
    for (String verb : List.of("batch unschedule", "batch retry")) {
      assertThat(run(Rights.ALL, verb, "job", "--cluster=other")).contains("not in cluster other");
    }
  }
}
