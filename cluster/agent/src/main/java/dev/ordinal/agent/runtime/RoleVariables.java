package dev.ordinal.agent.runtime;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.terminal.StoreOptions;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The variables by which the SDKs of AWS and the clients of Ordinal find the token of a task, and
 * where to use it. They never redirect a container that has credentials or addresses of its own.
 *
 * @param folder has the task's files, as the container sees it
 * @param store the addresses of the replicas
 * @param hasAuthorities whether the folder has a file with them
 */
record RoleVariables(
    PayloadMessage.OfTask task,
    String folder,
    URI manager,
    List<String> store,
    boolean hasAuthorities) {
  private static final String ENDPOINT = "AWS_ENDPOINT_URL";
  private static final String ROLE_ARN = "AWS_ROLE_ARN";
  private static final String REGION = "AWS_REGION";
  private static final String DEFAULT_REGION = "AWS_DEFAULT_REGION";

  /** The services of AWS that a manager serves. Calls of others, such as S3, must not go there. */
  private static final List<String> SERVICES =
      List.of(
          "APPLICATION_AUTO_SCALING",
          "BATCH",
          "CLOUDWATCH_LOGS",
          "EC2",
          "ECS",
          "SECRETS_MANAGER",
          "SERVICEDISCOVERY",
          "SQS",
          "STS");

  /** Returns those to add to a container that has the variables {@code own}. */
  SortedMap<String, String> beside(Map<String, String> own) {
    SortedMap<String, String> added = new TreeMap<>();
    if (Stream.of(
            AwsEnvironment.ACCESS_KEY,
            AwsEnvironment.PROFILE,
            AwsEnvironment.WEB_TOKEN_FILE,
            "AWS_SHARED_CREDENTIALS_FILE")
        .noneMatch(own::containsKey)) {
      addForManagers(own, added);
    }
    if (!own.containsKey("ORDINAL_TLS_CERT") && !own.containsKey(StoreOptions.VARIABLE)) {
      addForStore(added);
    }
    added.keySet().removeAll(own.keySet());
    return added;
  }

  private void addForManagers(Map<String, String> own, Map<String, String> added) {
    Realm realm = Realm.of(task.arn()).orElseThrow();
    added.put(AwsEnvironment.WEB_TOKEN_FILE, file(RoleFiles.TOKEN));
    added.put(AwsEnvironment.ROLE_TOKEN_FILE, file(RoleFiles.TOKEN));
    added.put(
        ROLE_ARN, "arn:aws:iam::%s:role/%s".formatted(realm.account(), task.role().orElseThrow()));
    added.put("AWS_ROLE_SESSION_NAME", ContainerSettings.id(task.arn()));
    String region = own.getOrDefault(REGION, own.getOrDefault(DEFAULT_REGION, realm.region()));
    added.put(REGION, region);
    added.put(DEFAULT_REGION, region);
    if (!own.containsKey(ENDPOINT)) {
      SERVICES.forEach(service -> added.put(ENDPOINT + "_" + service, manager.toString()));
    }
    if (hasAuthorities && own.getOrDefault(ENDPOINT, manager.toString()).startsWith("https:")) {
      added.put("AWS_CA_BUNDLE", file(RoleFiles.AUTHORITIES));
    }
    // The role may have rights on clusters alone, which only a manager understands.
    added.put(AwsEnvironment.STORE, String.join(",", store));
  }

  private void addForStore(Map<String, String> added) {
    // A client with a token fails every call that would carry it over a network in plaintext.
    if (hasAuthorities || store.stream().allMatch(RoleVariables::isLoopback)) {
      added.put("ORDINAL_TOKEN_FILE", file(RoleFiles.TOKEN));
    }
    added.put(StoreOptions.VARIABLE, String.join(",", store));
    if (hasAuthorities) {
      added.put("ORDINAL_TLS_CA", file(RoleFiles.AUTHORITIES));
    }
  }

  private static boolean isLoopback(String address) {
    String host = HostAndPort.fromString(address).getHost();
    return host.equals("localhost")
        || (InetAddresses.isInetAddress(host) && InetAddresses.forString(host).isLoopbackAddress());
  }

  private String file(String name) {
    return folder + "/" + name;
  }
}
