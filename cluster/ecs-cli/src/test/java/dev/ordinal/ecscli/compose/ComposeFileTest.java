package dev.ordinal.ecscli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ComposeFileTest {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();
  private static final ComposeContext AROUND =
      new ComposeContext(
          "/srv/site",
          new TreeMap<>(Map.of("TAG", "1.27", "HOME", "/home/zoe")),
          file -> List.of("# of " + file, "COLOUR=green", "FROM=" + file));

  private static ComposeFile read(String text) {
    return ComposeFile.read("site", text, AROUND);
  }

  private static ContainerDefinition container(String keys) {
    return read("services:\n  web:\n    image: any\n" + keys.indent(4))
        .definition()
        .containerDefinitions()
        .getFirst();
  }

  /** In the words of ECS, without what everybody has; ' stands for ". */
  private static void assertContainer(String keys, String expected) {
    assertThat(container(keys))
        .isEqualTo(
            MAPPER.readValue(
                "{'name': 'web', 'image': 'any', %s}".formatted(expected).replace('\'', '"'),
                ContainerDefinition.class));
  }

  @Test
  void aServiceIsAContainerOfTheTask() {
    ComposeFile file =
        read(
            """
            version: '2'
            services:
              web:
                image: nginx:${TAG}
                ports: ["80:80", "8080", "127.0.0.1:53:53/udp"]
                links: [cache]
                volumes: ["./pages:/pages:ro", "shared:/shared", "/scratch"]
                mem_limit: 64m
                cpu_shares: 100
              cache:
                image: redis
                volumes: ["shared:/data"]
            volumes:
              shared: {}
            """);
    assertThat(file.unused()).isEmpty();
    assertThat(MAPPER.writeValueAsString(file.definition()).replace('"', '\''))
        .contains("'family':'site'")
        .contains("'image':'nginx:1.27'", "'cpu':100,'memory':64,'links':['cache']")
        .contains("{'containerPort':80,'hostPort':80,'protocol':'tcp'}")
        .contains("{'containerPort':8080,'hostPort':0,'protocol':'tcp'}")
        .contains("{'containerPort':53,'hostPort':53,'protocol':'udp'}")
        .contains("{'sourceVolume':'volume-0','containerPath':'/pages','readOnly':true}")
        .contains("{'sourceVolume':'shared','containerPath':'/data','readOnly':false}")
        .contains(
            "'volumes':[{'name':'volume-0','host':{'sourcePath':'/srv/site/pages'}},"
                + "{'name':'shared','host':{'sourcePath':'site_shared'}},{'name':'volume-2'}]");
  }

  @Test
  void aNamedVolumeOutlivesTheTaskByANameThatOnlyItsProjectHas() {
    List<Volume> volumes =
        read("""
        services:
          web:
            image: any
            volumes:
              - data:/data
              - {type: volume, source: named, target: /named}
              - old:/old
              - older:/older
              - ~/pages:/pages
        volumes:
          data:
          named: {name: "its-${TAG}"}
          old: {external: true}
          older: {external: {name: oldest}}
        """)
            .definition()
            .volumes();
    assertThat(volumes)
        .extracting(volume -> Objects.requireNonNull(volume.host()).sourcePath())
        .containsExactly("site_data", "its-1.27", "old", "oldest", "/home/zoe/pages");
  }

  @Test
  void commandsAreListsOrLinesOfAShell() {
    assertContainer(
        """
        command: sh -c "echo \\"a b\\"; sleep 1" 'it is' plain\\ text
        entrypoint: [/bin/env, -i]
        mem_limit: 1g
        """,
        """
        'memory': 1024, 'entryPoint': ['/bin/env', '-i'],
        'command': ['sh', '-c', 'echo \\"a b\\"; sleep 1', 'it is', 'plain text']
        """);
  }

  @Test
  void variablesComeFromFilesTheServiceAndTheCaller() {
    assertContainer(
        """
        env_file: web.env
        environment: [COLOUR=blue, HOME, NOT_SET, "PRICE=$$5 ${NONE:-or} ${NONE}"]
        """,
        """
        'memory': 512, 'environment': [
          {'name': 'COLOUR', 'value': 'blue'}, {'name': 'FROM', 'value': '/srv/site/web.env'},
          {'name': 'HOME', 'value': '/home/zoe'}, {'name': 'PRICE', 'value': '$5 or '}]
        """);
    assertContainer(
        "environment: {DEBUG: 1, HOME: }",
        """
        'memory': 512, 'environment': [
          {'name': 'DEBUG', 'value': '1'}, {'name': 'HOME', 'value': '/home/zoe'}]
        """);
  }

  @Test
  void whatDockerIsToldIsToldHere() {
    assertContainer(
        """
        hostname: web1
        user: "1000"
        working_dir: /srv
        privileged: true
        read_only: true
        dns: 10.0.0.2
        extra_hosts: ["db:10.0.0.7"]
        volumes_from: ["cache:ro"]
        ulimits: {nofile: {soft: 10, hard: 20}, nproc: 30}
        logging: {driver: syslog, options: {tag: web}}
        labels: [team=site]
        mem_reservation: 33554432
        """,
        """
        'hostname': 'web1', 'user': '1000', 'workingDirectory': '/srv', 'privileged': true,
        'readonlyRootFilesystem': true, 'dnsServers': ['10.0.0.2'],
        'extraHosts': [{'hostname': 'db', 'ipAddress': '10.0.0.7'}],
        'volumesFrom': [{'sourceContainer': 'cache', 'readOnly': true}],
        'ulimits': [{'name': 'nofile', 'softLimit': 10, 'hardLimit': 20},
                    {'name': 'nproc', 'softLimit': 30, 'hardLimit': 30}],
        'logConfiguration': {'logDriver': 'syslog', 'options': {'tag': 'web'}},
        'dockerLabels': {'team': 'site'}, 'memoryReservation': 32
        """);
  }

  @Test
  void versionThreeHasResourcesUnderDeployAndWhatMeansNothingIsNamed() {
    ComposeFile file =
        read(
            """
            version: "3.8"
            x-usual: &usual
              image: any
            services:
              web:
                <<: *usual
                build: .
                deploy:
                  replicas: 3
                  resources:
                    limits: {cpus: "0.5", memory: 128M}
                    reservations: {memory: 64M}
            networks: {front: }
            """);
    assertThat(file.unused()).containsExactly("networks", "build of web", "deploy.replicas of web");
    assertThat(file.definition().containerDefinitions())
        .extracting(
            ContainerDefinition::cpu,
            ContainerDefinition::memory,
            ContainerDefinition::memoryReservation)
        .containsExactly(tuple(512, 128, 64));
  }

  @Test
  void whatIsWrongIsSaidWithItsPlace() {
    assertThatThrownBy(() -> container("ports: [http]"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("ports of service web: a port is [HOST:]CONTAINER[/udp]");
    assertThatThrownBy(() -> container("mem_limit: much"))
        .hasMessageContaining("mem_limit of service web");
    assertThatThrownBy(() -> container("ports: '80:80'"))
        .hasMessageContaining("ports of service web: must be a list");
    assertThatThrownBy(() -> container("hostname: ${NEEDED:?say which}"))
        .hasMessageContaining("the variable NEEDED is needed: say which");
    assertThatThrownBy(() -> container("hostname: ${A:-${B}}")).hasMessageContaining("${NAME}");
    assertThatThrownBy(() -> container("command: echo 'a")).hasMessageContaining("a quote");
    assertThatThrownBy(() -> read("services: {web: {build: .}}"))
        .hasMessageContaining("service web needs an image");
    assertThatThrownBy(() -> read("web: {image: any}")).hasMessageContaining("'services'");
    assertThatThrownBy(() -> read("services: [")).hasMessageContaining("valid YAML");
    assertThatThrownBy(() -> read("version: 3\nservices:\u00a0\n  web: {image: any}"))
        .hasMessageContaining("line 2 has a no-break space");
  }

  @Test
  void anAnchorIsUsedAsOftenAsOneLikes() {
    StringBuilder file = new StringBuilder("x-e: &e {A: b}\nservices:\n");
    for (int i = 0; i < 60; i++) {
      file.append("  s%d: {image: any, environment: *e}\n".formatted(i));
    }
    assertThat(read(file.toString()).definition().containerDefinitions())
        .hasSize(60)
        .allMatch(each -> each.environment().size() == 1);
  }

  /** Each would end the program: by its stack, by its memory, or never. */
  @Test
  void whatHasNoEndIsRefused() {
    String many = "x: &a0 [a, a, a, a, a, a, a, a, a, a]\n";
    StringBuilder laughs = new StringBuilder(many);
    for (int i = 1; i < 10; i++) {
      laughs.append("x%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ", ").repeat(10)));
    }
    assertThatThrownBy(() -> read("[".repeat(100_000))).hasMessageContaining("nested 100 deep");
    assertThatThrownBy(() -> read(laughs.toString())).hasMessageContaining("at most 1000000");
    assertThatThrownBy(() -> read("a: &a [*a]")).hasMessageContaining("nested 100 deep");
  }
}
