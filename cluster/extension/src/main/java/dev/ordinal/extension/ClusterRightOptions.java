package dev.ordinal.extension;

import dev.ordinal.cli.extension.RightOptions;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.program.StoredRights;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The rights that cluster managers enforce: a picocli mixin. */
final class ClusterRightOptions implements RightOptions {
  @Option(
      names = "--read-cluster",
      paramLabel = "CLUSTER",
      description = "May describe and list what is in the cluster, and read its logs.")
  private List<String> readCluster = List.of();

  @Option(
      names = "--write-cluster",
      paramLabel = "CLUSTER",
      description = "May read and change the cluster, its services, tasks and instances.")
  private List<String> writeCluster = List.of();

  @Option(
      names = "--exec",
      paramLabel = "CLUSTER",
      description = "May run commands in the tasks of the cluster.")
  private List<String> exec = List.of();

  @Option(
      names = "--agent",
      paramLabel = "CLUSTER",
      description = "May be the agent of one instance of the cluster.")
  private List<String> agent = List.of();

  @Option(
      names = "--read-family",
      paramLabel = "FAMILY",
      description = "May read and run these task definitions.")
  private List<String> readFamily = List.of();

  @Option(
      names = "--write-family",
      paramLabel = "FAMILY",
      description = "May also register and delete these task definitions.")
  private List<String> writeFamily = List.of();

  @Option(
      names = "--use-secret",
      paramLabel = "NAME",
      description = "May give tasks the secret. CLUSTER, FAMILY and NAME may end with '*'.")
  private List<String> useSecret = List.of();

  @Option(
      names = "--use-role",
      paramLabel = "NAME",
      description = "May start and enter tasks whose taskRoleArn has this name.")
  private List<String> useRole = List.of();

  @Option(
      names = "--use-share",
      paramLabel = "NAME",
      description = "May start tasks that count towards this share.")
  private List<String> useShare = List.of();

  @Option(
      names = "--use-precedence",
      paramLabel = "LEVEL",
      description = "May start tasks with a precedence up to this one.")
  private List<String> usePrecedence = List.of();

  @Option(
      names = "--schedule",
      paramLabel = "CLUSTER/NAME",
      description = "May be this custom scheduler: start, suspend and move the jobs that name it.")
  private List<String> schedule = List.of();

  @Option(
      names = "--team",
      paramLabel = "CLUSTER/SHARE",
      description = "May add work to this share, and change and read only the work there.")
  private List<String> team = List.of();

  @Option(
      names = "--use-host",
      paramLabel = "CLUSTER",
      description = "A team may run privileged containers and plain processes, and use host paths.")
  private List<String> useHost = List.of();

  @Option(
      names = "--use-file-system",
      paramLabel = "ID",
      description = "A team may mount this file system.")
  private List<String> useFileSystem = List.of();

  @Option(
      names = "--use-namespace",
      paramLabel = "NAME",
      description = "A team may join this namespace of Cloud Map, and add services to it.")
  private List<String> useNamespace = List.of();

  @Override
  public void check(AccessControl access, List<AccessRule> added) {
    StoredRights.refuseIdentityOnClusters(added);
    StoredRights.refuseSubmittingTeam(access, added);
  }

  @Override
  public List<String> warnings(AccessControl access, String role) {
    return team.isEmpty() ? List.of() : StoredRights.voiding(access).ofRole(role);
  }

  @Override
  public List<AccessRule> grantsTo(String role) {
    List<AccessRule> grants = new ArrayList<>();
    for (ClusterRight right : ClusterRight.values()) {
      AccessRule.Right stored = right.needsWrite() ? AccessRule.Right.WRITE : AccessRule.Right.READ;
      for (String pattern : patterns(right)) {
        grants.add(new AccessRule.Grant(role, stored, Key.of(right.prefix(pattern))));
      }
    }
    return grants;
  }

  private List<String> patterns(ClusterRight right) {
    return switch (right) {
      case READ_CLUSTER -> readCluster;
      case WRITE_CLUSTER -> writeCluster;
      case EXEC -> exec;
      case AGENT -> agent;
      case READ_FAMILY -> readFamily;
      case WRITE_FAMILY -> writeFamily;
      case USE_SECRET -> useSecret;
      case USE_ROLE -> useRole;
      case USE_SHARE -> useShare;
      case USE_PRECEDENCE -> usePrecedence;
      case SCHEDULE -> schedule;
      case TEAM -> team;
      case USE_HOST -> useHost;
      case USE_FILE_SYSTEM -> useFileSystem;
      case USE_NAMESPACE -> useNamespace;
    };
  }
}
