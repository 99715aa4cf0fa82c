package dev.ordinal.ecscli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.Dependency;
import dev.ordinal.manager.model.ContainerDefinition.HealthCheck;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class ComposeTaskTest {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  private static ComposeTask read(String text) {
    return Site.of(text).read();
  }

  private static ContainerDefinition container(String keys) {
    return Site.withKeys(keys)
        .file("web.env", "# a comment\nCOLOUR=green\nFROM=/srv/site/web.env")
        .container();
  }

  private static String json(Object value) {
    return MAPPER.writeValueAsString(value).replace('"', '\'');
  }

  /** In the words of ECS, without what everybody has; ' stands for ". */
  private static void assertContainer(String keys, String expected) {
    String usual = "'name': 'web', 'image': 'any'";
    String alias =
        expected.contains("dockerLabels")
            ? ""
            : ", 'dockerLabels': {'ordinal.network-aliases': 'web'}";
    String json = "{%s%s, %s}".formatted(usual, alias, expected).replace('\'', '"');
    assertThat(container(keys)).isEqualTo(MAPPER.readValue(json, ContainerDefinition.class));
  }

  @Test
  void aServiceIsAContainerOfTheTask() {
    ComposeTask file =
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
    assertThat(file.ignored()).isEmpty();
    assertThat(json(file.definition()))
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
        'dockerLabels': {'team': 'site', 'ordinal.network-aliases': 'web,web1'},
        'memoryReservation': 32
        """);
  }

  @Test
  void versionThreeHasResourcesUnderDeployAndWhatMeansNothingIsNamed() {
    ComposeTask file =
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
    assertThat(file.ignored())
        .containsExactly("networks", "build of service web", "deploy.replicas of service web");
    assertThat(file.definition().containerDefinitions())
        .extracting(
            ContainerDefinition::cpu,
            ContainerDefinition::memory,
            ContainerDefinition::memoryReservation)
        .containsExactly(tuple(512, 128, 64));
  }

  @Test
  void servicesHaveNamesAndPortsHaveAddresses() {
    String definition =
        json(
            read("""
            services:
              db.main:
                image: any
                container_name: postgres
                networks: {back: {aliases: [sql]}}
                ports: ["127.0.0.1:5432:5432", "[::1]::53/udp", "0.0.0.0:80:80"]
              web: {image: any, links: [db.main]}
            """)
                .definition());
    assertThat(definition)
        .contains("'name':'db-main'", "'links':['db-main:db.main']")
        .contains("'ordinal.network-aliases':'db.main,postgres,sql'")
        .contains("'ordinal.network-aliases':'web'")
        .contains("'ordinal.host-addresses':'5432/tcp=127.0.0.1,53/udp=::1'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "restart: on-failure | restart: always | false",
        "restart: on-failure:3 | restart: on-failure, ports: [80] | false",
        "restart: on-failure | restart: on-failure | true",
        "restart: on-failure, healthcheck: {test: ok} | restart: always | true"
      })
  void aJobThatRestartsOnFailureEndsAlone(String first, String second, boolean isEssential) {
    ComposeTask task =
        read("services: {a: {image: any, %s}, b: {image: any, %s}}".formatted(first, second));
    assertThat(task.definition().containerDefinitions())
        .extracting(ContainerDefinition::essential)
        .containsExactly(isEssential, true);
  }

  @Test
  void aServiceThatOthersWaitToCompleteIsNotEssential() {
    ComposeTask task =
        read(
            """
            services:
              web:
                image: any
                depends_on:
                  db: {condition: service_healthy}
                  migrate: {condition: service_completed_successfully}
                  cache: {condition: service_healthy}
                  debug: {required: false}
              db: {image: any, healthcheck: {test: pg_isready}}
              migrate: {image: any, depends_on: [db]}
              cache: {image: any}
              debug: {image: any, profiles: [debug]}
            """);
    List<ContainerDefinition> containers = task.definition().containerDefinitions();
    assertThat(containers)
        .extracting(ContainerDefinition::essential)
        .containsExactly(true, true, false, true);
    assertThat(containers.getFirst().dependsOn())
        .containsExactly(
            new Dependency("db", "HEALTHY"),
            new Dependency("migrate", "SUCCESS"),
            new Dependency("cache", "START"));
    assertThat(task.notes()).singleElement().asString().contains("only for the start of cache");
    assertThatThrownBy(() -> container("depends_on: [nobody]"))
        .hasMessageContaining("depends_on.nobody of service web: there is no such service");
  }

  @Test
  void aHealthCheckIsFittedToEcsAndKeepsItsPatience() {
    Site site = Site.withKeys("healthcheck: {test: [CMD, ok], interval: 2s, retries: 60}");
    assertThat(site.container().healthCheck())
        .isEqualTo(new HealthCheck(List.of("CMD", "ok"), 5, 30, 10, 70));
    assertThat(site.read().notes()).singleElement().asString().contains("start_period 70s");
    assertThat(container("healthcheck: {test: ok, disable: true}").healthCheck()).isNull();
  }

  @Test
  void kernelSettingsRestartsAndLimitsReachTheContainer() {
    assertContainer(
        """
        restart: on-failure
        stop_grace_period: 1m30s
        init: yes
        cap_add: [NET_ADMIN]
        shm_size: 1gb
        mem_limit: 64m
        memswap_limit: 96m
        devices: ["/dev/a:/dev/b:r"]
        sysctls: [net.core.somaxconn=1024]
        tmpfs: ["/run:size=8m,noexec"]
        volumes: [{type: tmpfs, target: /tmp, tmpfs: {mode: 01777}}]
        logging: {options: {max-size: 10m}}
        deploy: {resources: {reservations: {devices: [{count: 2, capabilities: [gpu]}]}}}
        """,
        """
        'memory': 64, 'stopTimeout': 90,
        'restartPolicy': {'enabled': true, 'ignoredExitCodes': [0], 'restartAttemptPeriod': 60},
        'systemControls': [{'namespace': 'net.core.somaxconn', 'value': '1024'}],
        'logConfiguration': {'logDriver': 'json-file', 'options': {'max-size': '10m'}},
        'resourceRequirements': [{'type': 'GPU', 'value': '2'}],
        'linuxParameters': {
          'initProcessEnabled': true, 'capabilities': {'add': ['NET_ADMIN']},
          'sharedMemorySize': 1024, 'maxSwap': 32,
          'devices': [{'hostPath': '/dev/a', 'containerPath': '/dev/b', 'permissions': ['read']}],
          'tmpfs': [{'containerPath': '/tmp', 'size': 64, 'mountOptions': ['mode=1777']},
                    {'containerPath': '/run', 'size': 8, 'mountOptions': ['noexec']}]}
        """);
  }

  @Test
  void volumesKeepTheirDriversAndSecretsAreFiles() {
    ComposeTask task =
        read(
            """
            services:
              web: {image: any, volumes: ["store:/store"], secrets: [key]}
            volumes:
              store: {driver_opts: {device: /srv/elsewhere}}
            secrets:
              key: {file: ./key.txt}
            """);
    assertThat(task.ignored()).isEmpty();
    assertThat(json(task.definition()))
        .contains("{'name':'site_store','dockerVolumeConfiguration':{'scope':'shared',")
        .contains("'autoprovision':true", "'driverOpts':{'device':'/srv/elsewhere'}")
        .contains("'containerPath':'/run/secrets/key','readOnly':true", "'/srv/site/key.txt'");
  }

  @Test
  void keysWithoutEffectAreNamedAtAnyDepth() {
    ComposeTask task =
        read(
            """
            services:
              web:
                image: any
                network_mode: host
                volumes: ["./a:/a:ro,z", {type: bind, source: b, target: /b, bind: {selinux: Z}}]
                healthcheck: {test: ok, start_interval: 1s}
                deploy: {resources: {limits: {pids: 1}}}
                x-mine: 1
              db: {image: any, networks: {back: {ipv4_address: 10.0.0.2}}}
            """);
    assertThat(task.ignored())
        .containsExactly(
            "network_mode of service web",
            "volumes.options of service web",
            "volumes.bind of service web",
            "healthcheck.start_interval of service web",
            "deploy.resources.limits.pids of service web",
            "networks.back.ipv4_address of service db");
  }

  @Test
  void ecsParametersAddToTheComposeFileAndOverrideIt() {
    ComposeTask task =
        Site.withKeys("mem_limit: 64m\nports: ['80']\nvolumes: ['data:/data']")
            .file(
                "ecs-params.yml",
                """
                version: 1
                task_definition:
                  ecs_network_mode: awsvpc
                  task_size: {cpu_limit: 256, mem_limit: 0.5GB}
                  efs_volumes: [{name: data, filesystem_id: fs-1}]
                  services:
                    web: {mem_limit: 128m, secrets: [{name: KEY, value_from: "key-${TAG}"}]}
                    gone: {essential: false}
                run_params:
                  network_configuration: {awsvpc_configuration: {subnets: [a]}}
                  task_placement: {strategy: [{type: binpack, field: memory}]}
                """)
            .read();
    assertThat(json(task.definition()))
        .contains("'networkMode':'awsvpc'", "'cpu':'256','memory':'512'", "'memory':128")
        .contains("'valueFrom':'key-1.27'", "'fileSystemId':'fs-1'", "'hostPort':80");
    assertThat(json(task.runParameters()))
        .isEqualTo(
            "{'networkConfiguration':{'awsvpcConfiguration':{'subnets':['a']}},"
                + "'placementConstraints':[],"
                + "'placementStrategy':[{'field':'memory','type':'binpack'}]}");
    assertThat(task.ignored())
        .containsExactly("task_definition.services.gone of the ECS parameters");
  }

  @Test
  void whatDiffersFromDockerComposeHasANote() {
    ComposeTask task =
        read(
            """
            services:
              web:
                image: any
                restart: always
                ports: ["9090:80", "127.0.0.1:8080:80"]
                volumes: ["typo:/a", "outside:/b"]
            volumes: {outside: {external: true}}
            """);
    assertThat(task.notes())
        .containsExactly(
            "ports of service web: all mappings of 80/tcp use the address 127.0.0.1",
            "volumes.typo: it is not declared; using the volume site_typo",
            "volumes.outside.external: an instance that lacks outside creates it, empty",
            "restart of web: a container that ends in its first 60 seconds is not restarted");
    assertThat(json(task.definition()))
        .contains("'hostPort':9090", "'hostPort':8080", "80/tcp=127");
  }

  @Test
  void limitsThatEcsLacksAreNamedAndReserveNothing() {
    Site site = Site.withKeys("cpus: 4\nmemswap_limit: 256m");
    assertThat(site.read().ignored())
        .containsExactly("cpus of service web", "memswap_limit of service web");
    assertThat(site.container().cpu()).isZero();
    assertThat(site.container().linuxParameters()).isNull();
  }

  @Test
  void zeroInAHealthCheckMeansTheDefault() {
    assertThat(container("healthcheck: {test: [CMD, ok], timeout: 0s, retries: 0}").healthCheck())
        .isEqualTo(new HealthCheck(List.of("CMD", "ok"), 30, 30, 3, 0));
  }

  @Test
  void aSecretReplacesTheVariableOfItsName() {
    String secret = "task_definition: {services: {web: {secrets: [{name: A, value_from: a}]}}}";
    assertThat(
            Site.withKeys("environment: [A=1, B=2]").file("ecs-params.yml", secret).environment())
        .containsOnlyKeys("B");
  }

  @Test
  void whatIsWrongIsSaidWithItsPlace() {
    assertThatThrownBy(() -> container("ports: [http]"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("ports of service web: a port is [[ADDRESS:]HOST:]CONTAINER[/udp]");
    assertThatThrownBy(() -> container("mem_limit: much"))
        .hasMessageContaining("mem_limit of service web");
    assertThatThrownBy(() -> container("ports: '80:80'"))
        .hasMessageContaining("ports of service web: must be a list");
    assertThatThrownBy(() -> container("hostname: ${NEEDED:?say which}"))
        .hasMessageContaining("the variable NEEDED is needed: say which");
    assertThatThrownBy(() -> container("hostname: ${A B}")).hasMessageContaining("${NAME}");
    assertThatThrownBy(() -> container("command: echo 'a")).hasMessageContaining("a quote");
    assertThatThrownBy(() -> read("services: {web: {user: me}}"))
        .hasMessageContaining("image of service web: it is missing");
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
