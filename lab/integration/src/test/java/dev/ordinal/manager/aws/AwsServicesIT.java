package dev.ordinal.manager.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.testing.AwsClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The calls beside ECS, at two managers of one store. {@code LeastRightsIT} has their rights. */
class AwsServicesIT {
  @TempDir private static Path folder;
  private static TestManager first;
  private static Manager second;
  private static Http http;
  private static EcsClient ecs;
  private static AwsClient aws;
  private static AwsClient other;

  @BeforeAll
  static void start() {
    first = TestManager.start(folder);
    second = first.another();
    http = new Http();
    ecs = new EcsClient(first.port());
    aws = new AwsClient(http, first.port(), "any", "any");
    other = new AwsClient(http, second.port(), "any", "any");
    ecs.call("CreateCluster", "{}");
  }

  @AfterAll
  static void stop() {
    http.close();
    second.close();
    first.close();
  }

  @Test
  void anInstanceIsFoundByTheIdThatEcsShows() throws Exception {
    JsonNode instance =
        register("'attributes': [{'name': 'ordinal.address', 'value': '10.0.0.7'}],");
    String id = instance.path("ec2InstanceId").asString();
    JsonNode arn = instance.path("containerInstanceArn");

    assertThat(id).matches("i-[0-9a-f]{17}");
    assertThat(
            ecs.call("ListContainerInstances", "{'filter': 'ec2InstanceId == %s'}".formatted(id))
                .path("containerInstanceArns"))
        .containsExactly(arn);
    assertThat(aws.call("ec2:DescribeInstances", "InstanceId.1=" + id))
        .contains("<privateIpAddress>10.0.0.7<", "<name>running<");
    ecs.call("DeregisterContainerInstance", "{'containerInstance': %s}".formatted(arn));
    assertThat(aws.call("ec2:DescribeInstances", "InstanceId.1=" + id)).contains("terminated");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ec2:DescribeVpcs | Filter.1.Name=is-default&Filter.1.Value.1=true | <isDefault>true<
          ec2:DescribeVpcs | Filter.1.Name=isDefault&Filter.1.Value.1=false | <vpcSet></vpcSet>
          ec2:DescribeVpcs | VpcId.1=a%3Cb | <vpcId>a&lt;b<
          ec2:DescribeVpcs | VpcId.1=%zz | not URL-encoded
          ec2:DescribeVpcs | DryRun=true | has no parameter DryRun
          ec2:DescribeSubnets | Filter.1.Name=vpc-id&Filter.1.Value.1=vpc-7 | <vpcId>vpc-7<
          ec2:DescribeInstances | Filter.1.Name=tag:a | has no filter 'tag:a'
          ec2:DescribeInstances | InstanceId.1=i-1 | <Code>InvalidInstanceID.NotFound<
          ec2:DescribeNetworkInterfaces | NetworkInterfaceId.1=a/b | InterfaceID.NotFound
          ec2:DescribeNetworkInterfaces | `` | needs a NetworkInterfaceId
          ec2:RunInstances | `` | <Response><Errors><Error><Code>UnsupportedOperation<
          iam:ListRoles | `` | <ErrorResponse><Error><Code>UnsupportedOperation<
          sts:GetCallerIdentity | `` | <Account>012345678910<
          sqs:SendMessage | {} | does not offer sqs:SendMessage
          sqs:GetQueueUrl | QueueName=a | only in the protocol JSON
          sqs:GetQueueUrl | {'QueueName': 'a/b'} | not 'a/b'
          sqs:GetQueueUrl | { | SerializationException
          sqs:ReceiveMessage | {'QueueUrl': 'none'} | QueueDoesNotExist
          sqs:ReceiveMessage | {'MaxNumberOfMessages': 11} | from 1 to 10, not 11
          sqs:DeleteMessage | {'QueueUrl': 'a', 'ReceiptHandle': 'b'} | ReceiptHandleIsInvalid
          secretsmanager:ListSecrets | {'Filters': [{'Key': 'tag-key'}]} | "SecretList":[]
          secretsmanager:ListSecrets | {} | only with a filter by tag
          logs:CreateLogGroup | {'logGroupName': 'a'} | {}
          """)
  void aCallIsAnsweredOrRefusedInItsProtocol(String name, String parameters, String part)
      throws Exception {
    assertThat(aws.call(name, parameters)).contains(part);
  }

  @Test
  void receiversAtTwoManagersGetEachEventOfATransactionOnce() throws Exception {
    List<String> arns = Stream.generate(AwsServicesIT::newInstance).limit(8).toList();
    open("shared");
    ecs.call(
        "UpdateContainerInstancesState",
        "{'status': 'DRAINING', 'containerInstances': ['%s']}".formatted(String.join("','", arns)));

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<JsonNode>> received = new ArrayList<>();
      for (int i = 0; i < arns.size(); i++) {
        AwsClient client = i % 2 == 0 ? aws : other;
        received.add(threads.submit(() -> receive(client, "shared", 3_600)));
      }

      assertThat(received)
          .extracting(each -> subject(each.get()))
          .containsExactlyInAnyOrderElementsOf(arns);
    }
  }

  @Test
  void aMessageReturnsUntilItIsDeleted() throws Exception {
    open("again");
    String earlier = newInstance();
    String later = newInstance();

    assertThat(subject(receive(aws, "again", 0))).isEqualTo(earlier);
    JsonNode repeated = receive(other, "again", 0);
    assertThat(subject(repeated)).isEqualTo(earlier);
    aws.call(
        "sqs:DeleteMessage",
        "{'QueueUrl': 'again', 'ReceiptHandle': %s}".formatted(repeated.path("ReceiptHandle")));
    assertThat(subject(receive(other, "again", 0))).isEqualTo(later);
  }

  @Test
  void aMessageThatIsNeverDeletedBlocksNoOther() throws Exception {
    open("stuck");
    newInstance();
    receive(aws, "stuck", 0);
    String later = newInstance();
    String request = "{'QueueUrl': 'stuck', 'VisibilityTimeout': 0, 'MaxNumberOfMessages': 2}";
    await()
        .untilAsserted(() -> assertThat(aws.call("sqs:ReceiveMessage", request)).contains(later));
  }

  @Test
  void aQueueContinuesAfterEventsThatTheStoreHasDropped() throws Exception {
    open("late");
    newInstance();
    receive(aws, "late", 0);
    newInstance();
    try (OrdinalClient client = OrdinalClient.builder(first.storeAddresses()).build()) {
      var _ =
          client
              .admin()
              .retention()
              .moveFloor(client.admin().retention().status().range().current());
    }
    String kept = newInstance();

    assertThat(subject(receive(aws, "late", 0))).isEqualTo(kept);
  }

  @Test
  void aKeyHasABoundedNumberOfQueuesOfItsOwn() throws Exception {
    try (Manager guarded = first.another(Map.of("ann", "secret"))) {
      AwsClient ann = new AwsClient(http, guarded.port(), "ann", "secret");
      for (int i = 0; i < EventQueues.QUEUES_MAX; i++) {
        assertThat(ann.call("sqs:GetQueueUrl", "{'QueueName': 'q" + i + "'}")).contains("/q" + i);
      }

      assertThat(ann.call("sqs:GetQueueUrl", "{'QueueName': 'more'}")).contains("OverLimit");
      assertThat(ann.call("sqs:GetQueueUrl", "{'QueueName': 'q0'}")).contains("/q0");
      assertThat(aws.call("sqs:ReceiveMessage", "{'QueueUrl': 'q0'}")).contains("DoesNotExist");
    }
  }

  private static void open(String queue) throws Exception {
    assertThat(aws.call("sqs:GetQueueUrl", "{'QueueName': '%s'}".formatted(queue)))
        .contains("/012345678910/" + queue);
  }

  private static JsonNode receive(AwsClient client, String queue, int hiddenSeconds) {
    String request = "{'QueueUrl': '%s', 'VisibilityTimeout': %d}".formatted(queue, hiddenSeconds);
    return await()
        .until(
            () -> EcsClient.json(client.call("sqs:ReceiveMessage", request)),
            answer -> !answer.isEmpty())
        .requiredAt("/Messages/0");
  }

  private static String subject(JsonNode message) {
    return EcsClient.json(message.path("Body").asString()).at("/resources/0").asString();
  }

  private static String newInstance() {
    return register("").path("containerInstanceArn").asString();
  }

  private static JsonNode register(String fields) {
    String request =
        "{%s 'totalResources': [{'name': 'CPU', 'integerValue': 1024}]}".formatted(fields);
    return ecs.call("RegisterContainerInstance", request).path("containerInstance");
  }

  @Test
  void anOrdinaryConsumerHasItsCalls() throws Exception {
    open("usual");
    newInstance();
    String entries = "{'QueueUrl': 'usual', 'Entries': [{'Id': 'a', 'ReceiptHandle': %s%s}]}";
    JsonNode handle = receive(aws, "usual", 600).path("ReceiptHandle");
    String show = entries.formatted(handle, ", 'VisibilityTimeout': 0");
    aws.call("sqs:ChangeMessageVisibilityBatch", show);
    String request = "{'QueueUrl': 'usual', 'AttributeNames': ['All'], 'VisibilityTimeout': 0}";
    await()
        .untilAsserted(() ->
            assertThat(aws.call("sqs:ReceiveMessage", request))
                .contains("ReceiveCount\":\"2", "SentTimestamp"));
    String later = newInstance();
    await()
        .untilAsserted(() -> assertThat(aws.call("sqs:ReceiveMessage", request)).contains(later));
    aws.call("sqs:DeleteMessageBatch", entries.formatted(handle, ""));
    assertThat(aws.call("sqs:ChangeMessageVisibilityBatch", show)).contains("MessageNotInflight");
    assertThat(
            aws.call("sqs:GetQueueAttributes", "{'QueueUrl': 'usual', 'AttributeNames': ['All']}"))
        .contains(":usual");
    aws.call("sqs:DeleteQueue", "{'QueueUrl': 'usual'}");
    assertThat(aws.call("sqs:ReceiveMessage", request)).contains("DoesNotExist");
  }

  @Test
  void cloudMapKeepsNamesUniqueAndDeletesOnlyWhatIsUnused() throws Exception {
    String create = "{'Name': 'shop.local', 'Vpc': 'v', 'CreatorRequestId': '%s'}";
    JsonNode operation = cloudMap("CreatePrivateDnsNamespace", create.formatted("a"));
    JsonNode space =
        cloudMap("GetOperation", operation.toString()).at("/Operation/Targets/NAMESPACE");
    JsonNode service =
        cloudMap("CreateService", "{'Name': 'db', 'NamespaceId': %s}".formatted(space))
            .at("/Service/Id");

    assertThat(cloudMap("CreatePrivateDnsNamespace", create.formatted("a"))).isEqualTo(operation);
    assertThat(cloudMap("CreatePrivateDnsNamespace", create.formatted("b")).toString())
        .contains("NamespaceAlreadyExists");
    assertThat(cloudMap("DeleteNamespace", "{'Id': %s}".formatted(space)).toString())
        .contains("ResourceInUse");
    cloudMap("DeleteService", "{'Id': %s}".formatted(service));
    cloudMap("DeleteNamespace", "{'Id': %s}".formatted(space));
    assertThat(cloudMap("GetNamespace", "{'Id': %s}".formatted(space)).toString())
        .contains("NamespaceNotFound");
  }

  private static JsonNode cloudMap(String operation, String body) throws Exception {
    return JsonMapper.shared().readTree(aws.call("servicediscovery:" + operation, body));
  }
}
