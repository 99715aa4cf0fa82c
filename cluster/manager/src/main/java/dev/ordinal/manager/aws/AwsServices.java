package dev.ordinal.manager.aws;

import dev.ordinal.common.TaskIdentity;
import dev.ordinal.http.ErrorText;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the few operations that programs for ECS need, and refuses all others by name. */
public final class AwsServices {
  private static final Logger LOG = LoggerFactory.getLogger(AwsServices.class);

  private final ApiContext site;
  private final RequestLog log;
  private final SortedMap<String, Operation> operations = new TreeMap<>();

  private record Operation(
      AwsProtocol protocol, BiFunction<AwsCall, Rights, Map<String, ?>> body) {}

  /** Creates the services of one manager. */
  public AwsServices(ApiContext site, RequestLog log) {
    this.log = log;
    this.site = site;
    Ec2Calls ec2 = new Ec2Calls(site.store());
    SqsCalls sqs = new SqsCalls(new EventQueues(site), site.realm());
    forReaders("ec2:DescribeInstances", AwsProtocol.EC2, ec2::instances);
    forReaders("ec2:DescribeNetworkInterfaces", AwsProtocol.EC2, ec2::interfaces);
    forReaders("ec2:DescribeVpcs", AwsProtocol.EC2, (call, _) -> DefaultNetwork.vpcs(call));
    forReaders("ec2:DescribeSubnets", AwsProtocol.EC2, (call, _) -> DefaultNetwork.subnets(call));
    forReaders("sqs:GetQueueUrl", AwsProtocol.JSON, sqs::url);
    forReaders("sqs:ReceiveMessage", AwsProtocol.JSON, sqs::receive);
    forReaders("sqs:CreateQueue", AwsProtocol.JSON, sqs::url);
    forReaders("sqs:GetQueueAttributes", AwsProtocol.JSON, sqs::attributes);
    forReaders("sqs:DeleteQueue", AwsProtocol.JSON, sqs::deleteQueue);
    Map.of(
            "sqs:DeleteMessage",
            SqsCalls.Action.DELETE,
            "sqs:ChangeMessageVisibility",
            SqsCalls.Action.HIDE)
        .forEach((name, action) -> {
          forReaders(name, AwsProtocol.JSON, (call, rights) -> sqs.single(action, call, rights));
          forReaders(
              name + "Batch", AwsProtocol.JSON, (call, rights) -> sqs.batch(action, call, rights));
        });
    forReaders("secretsmanager:ListSecrets", AwsProtocol.JSON, (call, _) -> taggedSecrets(call));
    operations.put(
        "sts:GetCallerIdentity", new Operation(AwsProtocol.QUERY, (_, rights) -> identity(rights)));
    addCloudMap();
    new ScalingCalls(site)
        .operations()
        .forEach(
            (name, body) -> forReaders("application-autoscaling:" + name, AwsProtocol.JSON, body));
  }

  private void addCloudMap() {
    for (String name : new CloudMapCalls(site, Rights.ALL).names()) {
      operations.put(
          "servicediscovery:" + name,
          new Operation(
              AwsProtocol.JSON, (call, rights) -> new CloudMapCalls(site, rights).answer(call)));
    }
  }

  private void forReaders(
      String name, AwsProtocol protocol, BiFunction<AwsCall, Rights, Map<String, ?>> body) {
    operations.put(
        name,
        new Operation(
            protocol,
            (call, rights) -> {
              rights.requireSome(ClusterRight.READ_CLUSTER);
              return body.apply(call, rights);
            }));
  }

  /** The names of the served operations, such as {@code ec2:DescribeVpcs}. */
  public List<String> names() {
    return List.copyOf(operations.keySet());
  }

  /**
   * Returns the answer or the error.
   *
   * @param caller checks the signature. Only served operations ask it: S3 signs in another way, and
   *     its users would learn of a wrong signature instead of the missing service.
   */
  public AwsReply answer(AwsCall call, Supplier<Rights> caller) {
    String id = site.store().host().randomUuid().toString();
    AwsProtocol protocol = call.protocol();
    try {
      Operation operation = find(call);
      Rights rights = caller.get();
      return protocol.answer(
          call.operation(),
          log.serve(
              new RequestLog.Request(id, call.name(), call.body()),
              rights,
              () -> operation.body().apply(call, rights)),
          id);
    } catch (AwsException refusal) {
      return protocol.error(400, refusal.code(), ErrorText.of(refusal.getMessage()), id);
    } catch (EcsException error) {
      int status = error.isOfTheService() ? 500 : 400;
      return protocol.error(status, error.kind().wireName(), ErrorText.of(error.getMessage()), id);
    } catch (RuntimeException fault) {
      LOG.atError()
          .addKeyValue("operation", call.name())
          .addKeyValue("request", id)
          .setCause(fault)
          .log("a request failed");
      return protocol.error(500, "InternalFailure", "Request %s failed.".formatted(id), id);
    }
  }

  private Operation find(AwsCall call) {
    Operation operation = operations.get(call.name());
    if (operation == null) {
      List<String> others =
          names().stream().filter(name -> name.startsWith(call.service() + ":")).toList();
      throw new AwsException(
          "UnsupportedOperation",
          "Ordinal does not offer %s. Of that service it has %s. See docs/containers/programs.md.",
          call.name(),
          others.isEmpty() ? "no operation" : String.join(", ", others));
    } else if (operation.protocol() != call.protocol()) {
      throw new AwsException(
          "UnsupportedOperation",
          "Ordinal offers %s only in the protocol %s, not %s. Use a current SDK.",
          call.name(),
          operation.protocol(),
          call.protocol());
    }
    return operation;
  }

  private Map<String, ?> identity(Rights rights) {
    String account = site.realm().account();
    String user = rights.equals(Rights.ALL) ? "anonymous" : rights.identity();
    return Map.of(
        "Account",
        account,
        "UserId",
        user,
        "Arn",
        TaskIdentity.subjectOf(user)
            .map(subject -> StsCalls.assumedRole(site.realm(), subject))
            .orElse("arn:aws:iam::%s:user/%s".formatted(account, user)));
  }

  /** Ordinal's secrets have no tags, so a search by tag finds none. */
  private static Map<String, ?> taggedSecrets(AwsCall call) {
    JsonFields fields = new JsonFields(call, List.of("Filters", "MaxResults"));
    if (fields
        .list("Filters")
        .noneMatch(each -> each.path("Key").asString("").startsWith("tag-"))) {
      throw AwsException.invalid(
          "Ordinal offers %s only with a filter by tag. Use 'ordinal cluster secret list'.",
          call.name());
    }
    return Map.of("SecretList", List.of());
  }
}
