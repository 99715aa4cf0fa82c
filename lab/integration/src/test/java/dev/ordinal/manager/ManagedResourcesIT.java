package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What infrastructure tools manage: tags, settings and capacity providers. */
class ManagedResourcesIT {
  private static final String ARN = "arn:aws:ecs:us-east-1:012345678910:";

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static FakeInstance instance;

  @AfterAll
  static void stop() {
    instance.close();
    manager.close();
  }

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    instance = new FakeInstance(manager.port(), "default", "");
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'job', 'containerDefinitions': [{'name': 'main', 'image': 'i', 'memory': 8}]}
        """);
  }

  private static String tags(String arn) {
    return text(ecs.call("ListTagsForResource", "{'resourceArn': '%s'}".formatted(arn)));
  }

  private static String text(JsonNode tagged) {
    return tagged
        .path("tags")
        .valueStream()
        .map(tag -> tag.path("key").asString() + "=" + tag.path("value").asString())
        .collect(Collectors.joining(" "));
  }

  private static void tag(String arn, String tags) {
    ecs.call("TagResource", "{'resourceArn': '%s', 'tags': [%s]}".formatted(arn, tags));
  }

  private static JsonNode provider(String name) {
    return ecs.call(
            "CreateCapacityProvider",
            """
            {'name': '%s', 'autoScalingGroupProvider':
              {'autoScalingGroupArn': 'group', 'managedDraining': 'ENABLED'}}
            """
                .formatted(name))
        .path("capacityProvider");
  }

  @Test
  void everyKindOfResourceCanBeTaggedAndUntagged() {
    ecs.call("CreateCluster", "{'clusterName': 'tagged'}");
    JsonNode service =
        ecs.call(
            "CreateService",
            "{'serviceName': 'tagged', 'taskDefinition': 'job', 'desiredCount': 0}");
    for (String arn :
        List.of(
            ARN + "cluster/tagged",
            ARN + "task-definition/job:1",
            service.at("/service/serviceArn").asString(),
            provider("tagged").path("capacityProviderArn").asString(),
            ecs.run("{'taskDefinition': 'job'}"),
            instance.arn())) {
      tag(arn, "{'key': 'b', 'value': '1'}, {'key': 'a'}, {'key': 'rack'}");
      tag(arn, "{'key': 'b', 'value': 'größer 2'}");
      ecs.call("UntagResource", "{'resourceArn': '%s', 'tagKeys': ['rack']}".formatted(arn));
      assertThat(tags(arn)).as(arn).isEqualTo("a= b=größer 2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          cluster/default     | {'key': 'AWS:x'}               | reserved prefix
          cluster/default     | {'value': 'x'}                 | key should not be null
          cluster/default     | {'key': 'a'}, {'key': 'a'}     | given twice
          cluster/default     | {'key': 'a', 'value': '<b>'}   | not '<b>'
          cluster/none        | {'key': 'a'}                   | ResourceNotFoundException
          task/default/none   | {'key': 'a'}                   | ResourceNotFoundException
          task-definition/job | {'key': 'a'}                   | names no revision
          bucket/b            | {'key': 'a'}                   | not the ARN of a resource
          """)
  void badTagsAreRefused(String resource, String tags, String error) {
    assertThat(
            ecs.error(
                "TagResource",
                "{'resourceArn': '%s', 'tags': [%s]}".formatted(ARN + resource, tags)))
        .startsWith("400")
        .contains(error);
  }

  @Test
  void theLimitCountsTheTagsThatAResourceHas() {
    ecs.call("CreateCluster", "{'clusterName': 'full', 'tags': [{'key': 'first'}]}");
    String fifty =
        IntStream.range(0, 50)
            .mapToObj("{'key': 'k%d'}"::formatted)
            .collect(Collectors.joining(","));
    assertThat(
            ecs.error(
                "TagResource",
                "{'resourceArn': '%scluster/full', 'tags': [%s]}".formatted(ARN, fifty)))
        .endsWith("at most 50 tags, not 51.");
  }

  @Test
  void aTaskGetsPropagatedAndManagedTagsAndTheyEndWithIt() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'heir', 'containerDefinitions': [{'name': 'main', 'image': 'i', 'memory': 8}]}
        """);
    tag(
        ARN + "task-definition/heir:1",
        "{'key': 'team', 'value': 'a'}, {'key': 'x', 'value': '1'}");
    String task =
        ecs.run(
            """
            {'taskDefinition': 'heir', 'propagateTags': 'TASK_DEFINITION',
             'enableECSManagedTags': true, 'tags': [{'key': 'x', 'value': '2'}]}
            """);
    String describe = "{'tasks': ['%s'], 'include': [%s]}";
    assertThat(text(ecs.call("DescribeTasks", describe.formatted(task, "'TAGS'")).at("/tasks/0")))
        .isEqualTo("aws:ecs:clusterName=default team=a x=2");
    assertThat(text(ecs.call("DescribeTasks", describe.formatted(task, "")).at("/tasks/0")))
        .isEmpty();
    ecs.call("SubmitTaskStateChange", "{'task': '%s', 'status': 'STOPPED'}".formatted(task));
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "test")) {
      ResourceName name =
          new ResourceName(Realm.Kind.TASK, "default", Realm.name(Realm.Kind.TASK, task));
      assertThat(store.current().tags(name)).hasSize(3);
      assertThat(store.forget(new Moment(Long.MAX_VALUE))).isPositive();
      assertThat(store.current().tags(name)).isEmpty();
    }
    assertThat(tags(ARN + "task-definition/heir:1")).isEqualTo("team=a x=1");
  }

  @Test
  void aClusterKeepsWhatAnUpdateDoesNotNameAndBeginsAnewAfterItsDeletion() {
    String create =
        """
        {'clusterName': 'set', 'tags': [{'key': 'a'}],
         'serviceConnectDefaults': {'namespace': 'n'},
         'configuration': {'executeCommandConfiguration': {'logging': 'NONE'}}}
        """;
    ecs.call("CreateCluster", create);
    ecs.call("CreateCluster", create);
    assertThat(ecs.error("CreateCluster", create.replace("NONE", "DEFAULT")))
        .contains("exists with other settings");
    ecs.call(
        "UpdateClusterSettings",
        "{'cluster':'set','settings':[{'name': 'containerInsights', 'value': 'enabled'}]}");
    ecs.call("UpdateCluster", "{'cluster': 'set', 'serviceConnectDefaults': {'namespace': ''}}");
    String describe = "{'clusters': ['set'], 'include': ['TAGS', 'SETTINGS', 'CONFIGURATIONS']}";
    assertThat(ecs.call("DescribeClusters", describe).toString())
        .contains("enabled", "NONE", "\"key\":\"a\"")
        .doesNotContain("namespace");
    assertThat(ecs.call("DescribeClusters", "{'clusters': ['set']}").toString())
        .doesNotContain("enabled", "NONE", "key");
    ecs.call("DeleteCluster", "{'cluster': 'set'}");
    ecs.call("CreateCluster", "{'clusterName': 'set'}");
    assertThat(ecs.call("DescribeClusters", describe).toString())
        .doesNotContain("enabled", "NONE", "key");
  }

  @Test
  void anAccountSettingOverridesItsDefaultUntilItIsDeleted() {
    String setting = "{'name': 'awsvpcTrunking', 'value': '%s'}";
    String list = "{'name': 'awsvpcTrunking', 'effectiveSettings': %s, 'maxResults': 0}";
    assertThat(ecs.call("ListAccountSettings", list.formatted(false)).path("settings")).isEmpty();
    ecs.call("PutAccountSetting", setting.formatted("disabled"));
    ecs.call("PutAccountSettingDefault", setting.formatted("enabled"));
    assertThat(
            ecs.call("ListAccountSettings", list.formatted(true))
                .at("/settings/0/value")
                .asString())
        .isEqualTo("disabled");
    ecs.call("DeleteAccountSetting", "{'name': 'awsvpcTrunking'}");
    assertThat(
            ecs.call("ListAccountSettings", list.formatted(true))
                .at("/settings/0/value")
                .asString())
        .isEqualTo("enabled");
    assertThat(ecs.error("PutAccountSetting", setting.formatted("yes"))).contains("not 'yes'");
    assertThat(ecs.error("ListAccountSettings", "{'principalArn': 'arn:aws:iam::1:user/u'}"))
        .contains("whole account");
  }

  @Test
  void aRepeatedCreateCapacityProviderLeavesTheTags() {
    String create =
        "{'name': 'again', 'autoScalingGroupProvider': {'autoScalingGroupArn': 'g'}, 'tags': [%s]}";
    ecs.call("CreateCapacityProvider", create.formatted("{'key': 'team', 'value': 'a'}"));
    assertThat(
            ecs.error("CreateCapacityProvider", create.formatted("{'key': 'team', 'value': 'b'}")))
        .contains("exists already");
    assertThat(ecs.call("CreateCapacityProvider", create.formatted("")).findValuesAsString("value"))
        .containsExactly("a");
  }

  @Test
  void tasksReportTheDefaultProviderWhichCannotBeDeletedWhileAClusterHasIt() {
    provider("fleet");
    String put =
        """
        {'cluster': 'default', 'capacityProviders': [%s],
         'defaultCapacityProviderStrategy': [%s]}
        """;
    assertThat(ecs.error("PutClusterCapacityProviders", put.formatted("'none'", "")))
        .contains("none does not exist");
    ecs.call(
        "PutClusterCapacityProviders", put.formatted("'fleet'", "{'capacityProvider': 'fleet'}"));
    assertThat(
            ecs.call("RunTask", "{'taskDefinition': 'job'}")
                .at("/tasks/0/capacityProviderName")
                .asString())
        .isEqualTo("fleet");
    assertThat(
            ecs.error(
                "RunTask",
                "{'taskDefinition': 'job',"
                    + " 'capacityProviderStrategy': [{'capacityProvider': 'x'}]}"))
        .contains("x is not one of");
    ecs.call(
        "UpdateCapacityProvider",
        "{'name': 'fleet', 'autoScalingGroupProvider': {'managedDraining': 'DISABLED'}}");
    assertThat(ecs.call("DescribeCapacityProviders", "{'cluster': 'default'}").toString())
        .contains("group", "DISABLED", "UPDATE_COMPLETE")
        .doesNotContain("FARGATE");
    assertThat(ecs.error("DeleteCapacityProvider", "{'capacityProvider': 'fleet'}"))
        .contains("ResourceInUseException");
    ecs.call("PutClusterCapacityProviders", put.formatted("", ""));
    ecs.call("DeleteCapacityProvider", "{'capacityProvider': 'fleet'}");
    assertThat(
            ecs.call("DescribeCapacityProviders", "{'capacityProviders': ['fleet']}")
                .at("/failures/0/reason")
                .asString())
        .isEqualTo("MISSING");
  }
}
