package dev.ordinal.node.enrol;

import com.google.common.collect.Maps;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.terminal.StoreOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files with which a shell's {@code ordinal} and {@code aws} reach the cluster. */
public record ProfileFolder(Path dir) {

  public ProfileFolder {
    dir = dir.toAbsolutePath().normalize();
  }

  /** The file to source. */
  public Path script() {
    return dir.resolve("env");
  }

  Path certificate() {
    return dir.resolve("client.pem");
  }

  /** Writes all but the certificate. The AWS CLI takes one endpoint, which is this server. */
  void write(NodeFolder server, NodeSettings settings, String identity, String secret) {
    Map<String, String> variables = new LinkedHashMap<>();
    String store =
        server.servers().stream()
            .map(each -> each.address(Port.CLIENTS))
            .collect(Collectors.joining(","));
    variables.put(StoreOptions.VARIABLE, store);
    variables.put("AWS_ENDPOINT_URL", settings.endpoints().url(Port.MANAGER).toString());
    variables.put("AWS_REGION", settings.realm().region());
    variables.put("AWS_DEFAULT_REGION", settings.realm().region());
    variables.put(AwsEnvironment.ACCESS_KEY, identity);
    variables.put(AwsEnvironment.SECRET_KEY, secret);
    if (dir.equals(server.admin())) {
      variables.put("ORDINAL_SECRET_KEY", server.secretKey().toString());
      variables.put("ORDINAL_NODE_DIR", server.dir().toString());
    } else {
      variables.put(AwsEnvironment.STORE, store);
    }
    StringBuilder text = new StringBuilder(preamble());
    variables.forEach((name, value) -> text.append(export(name, value)).append('\n'));
    PrivateFiles.write(dir.resolve("ca.pem"), PrivateFiles.read(server.authority()));
    PrivateFiles.write(script(), text.toString());
  }

  /** Returns {@code environment} without the endpoint, region and key that a profile has set. */
  public static Map<String, String> withoutProfile(Map<String, String> environment) {
    List<String> lines =
        Optional.ofNullable(environment.get("ORDINAL_TLS_CERT"))
            .map(certificate -> Path.of(certificate).getParent())
            .map(folder -> new ProfileFolder(folder).script())
            .filter(script -> Files.isRegularFile(script) && Files.isReadable(script))
            .map(script -> PrivateFiles.read(script).lines().toList())
            .orElse(List.of());
    return Maps.filterEntries(
        environment, each -> !lines.contains(export(each.getKey(), each.getValue())));
  }

  private static String export(String name, String value) {
    return "export " + name + "=" + quoted(value);
  }

  /** Bash and zsh tell a sourced file its path, so there the folder may be moved. */
  private String preamble() {
    return """
    # Sets up ordinal and the AWS CLI in this shell. Use it as: . FILE
    ordinal_profile=%s
    if [ -n "${BASH_VERSION:-}${ZSH_VERSION:-}" ]; then
      ordinal_profile=$(cd -- "$(dirname -- "${BASH_SOURCE:-$0}")" >/dev/null && pwd)
    fi
    unset ORDINAL_TLS_KEY ORDINAL_TLS_CA ORDINAL_TOKEN_FILE ORDINAL_ENDPOINT_STORE
    unset AWS_PROFILE AWS_SESSION_TOKEN AWS_ENDPOINT_URL_ECS
    export ORDINAL_TLS_CERT="$ordinal_profile/client.pem"
    export AWS_CA_BUNDLE="$ordinal_profile/ca.pem"
    unset ordinal_profile
    """
        .formatted(quoted(dir.toString()));
  }

  /** Returns {@code word} as one word of a shell. */
  public static String quoted(String word) {
    return word.matches("[\\w/.,:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
