package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Translates the merged files of a project, and its ECS parameters, into one task. */
final class TaskReader {
  private final String project;
  private final List<String> notes;
  private final Section file;
  private final Section parametersFile;
  private final Section parameters;
  private final Map<String, Section> services = new LinkedHashMap<>();
  private final Volumes volumes;

  /**
   * @param model the result of {@link ModelLoader}
   * @param ecsParams the content of {@code ecs-params.yml}
   * @param notes those that the result starts with
   */
  TaskReader(String project, ObjectNode model, ObjectNode ecsParams, List<String> notes) {
    this.project = project;
    this.notes = new ArrayList<>(notes);
    file = Section.of(model, "", this.notes);
    parametersFile = Section.of(ecsParams, "the ECS parameters", this.notes);
    parameters = parametersFile.section("task_definition");
    model
        .path("services")
        .forEachEntry((name, service) ->
            services.put(name, Section.of(Forms.map(service), "service " + name, this.notes)));
    volumes = new Volumes(project, file, parameters);
  }

  ComposeTask read(Optional<String> taskRoleArn) {
    file.accept("version", "name", "services");
    if (!parametersFile.text("version").orElse("1").matches("1(\\.0)?")) {
      throw parametersFile.wrong("version", "only version 1 exists");
    }
    Fields task = new Fields();
    task.put("family", project);
    Optional<String> mode =
        parameters.text("ecs_network_mode").or(() -> common("network_mode", "host", "none"));
    task.set("networkMode", mode);
    task.set("pidMode", parameters.text("pid_mode").or(() -> common("pid", "host")));
    task.set("ipcMode", parameters.text("ipc_mode").or(() -> common("ipc", "host", "none")));
    task.set("taskRoleArn", parameters.text("task_role_arn"));
    task.set("taskRoleArn", taskRoleArn);
    task.set("executionRoleArn", parameters.text("task_execution_role"));
    Section size = parameters.section("task_size");
    Optional<Integer> memory = size.get("mem_limit", TaskReader::taskMemory);
    task.set("cpu", size.get("cpu_limit", TaskReader::taskCpu).map(String::valueOf));
    task.set("memory", memory.map(String::valueOf));
    List<ContainerDefinition> containers = containers(mode.orElse("bridge"), memory);
    noteRestarts(containers);
    task.put("containerDefinitions", containers);
    task.put("volumes", volumes.all());
    task.put("placementConstraints", rules(parameters, "placement_constraints", "expression"));
    SortedMap<String, Object> run =
        parametersFile.keys().isEmpty()
            ? new TreeMap<>()
            : runParameters(parametersFile.section("run_params"));
    List<String> ignored =
        Stream.of(List.of(file), services.values(), List.of(parametersFile))
            .flatMap(sections -> sections.stream().flatMap(Section::ignored))
            .distinct()
            .toList();
    return new ComposeTask(
        task.as(Definition.class), run, ignored, notes.stream().distinct().toList());
  }

  /** A setting of the whole task, which has its effect only if all services agree on it. */
  private Optional<String> common(String key, String... supported) {
    List<JsonNode> values = services.values().stream().map(each -> each.peek(key)).toList();
    Optional<String> common =
        Stream.of(supported)
            .filter(value -> values.stream().allMatch(StringNode.valueOf(value)::equals))
            .findFirst();
    common.ifPresent(_ -> services.values().forEach(service -> service.accept(key)));
    return common;
  }

  /** Here a number without a unit means MiB. */
  private static int taskMemory(JsonNode size) {
    return Forms.text(size).matches("\\d+") ? Amounts.integer(size) : Amounts.mib(size);
  }

  private static int taskCpu(JsonNode size) {
    String cores = Forms.text(size).replaceFirst("(?i) ?vcpu$", "");
    return cores.equals(size.asString())
        ? Amounts.integer(size)
        : Amounts.cpuUnits(StringNode.valueOf(cores));
  }

  private List<ContainerDefinition> containers(String networkMode, Optional<Integer> taskMemory) {
    Dependencies dependencies = new Dependencies(services, parameters.section("services"));
    List<ContainerDefinition> containers = new ArrayList<>();
    services.forEach((name, service) -> {
      Section own = parameters.section("services").section(name);
      Fields container = new Fields();
      Fields linux = new Fields();
      new ProgramKeys(service, own, container).read(project, name);
      int memory = new ResourceKeys(service, own, container, linux).read(taskMemory);
      new NetworkKeys(service, networkMode, container).read(name, services.size() > 1);
      new MountKeys(service, volumes, container, linux).read(memory);
      new KernelKeys(service, own, container, linux).read();
      container.set("healthCheck", HealthChecks.of(service, own));
      dependencies.read(name, container);
      container.set("linuxParameters", linux);
      containers.add(container.as(ContainerDefinition.class));
    });
    return containers;
  }

  private void noteRestarts(List<ContainerDefinition> containers) {
    List<String> names =
        containers.stream()
            .filter(each -> each.restartPolicy() != null)
            .map(ContainerDefinition::name)
            .toList();
    if (!names.isEmpty()) {
      notes.add(
          "restart of %s: a container that ends in its first %d seconds is not restarted"
              .formatted(String.join(", ", names), ProgramKeys.RESTART_PERIOD_SECONDS));
    }
  }

  /** Empty lists of rules are included, so that an update removes the rules of a service. */
  private static SortedMap<String, Object> runParameters(Section run) {
    Section given = run.section("network_configuration").section("awsvpc_configuration");
    Fields awsvpc = new Fields();
    awsvpc.set("subnets", given.list("subnets"));
    awsvpc.set("securityGroups", given.list("security_groups"));
    awsvpc.set("assignPublicIp", given.text("assign_public_ip"));
    Fields network = new Fields();
    network.set("awsvpcConfiguration", awsvpc);
    Fields request = new Fields();
    request.set("networkConfiguration", network);
    Section placement = run.section("task_placement");
    request.put("placementStrategy", rules(placement, "strategy", "field"));
    request.put("placementConstraints", rules(placement, "constraints", "expression"));
    return request.asMap();
  }

  /** Reads placement rules, each with a type and an optional {@code argument}. */
  private static List<SortedMap<String, Object>> rules(Section of, String key, String argument) {
    return of.sections(key).stream()
        .map(given -> {
          Fields rule = new Fields();
          rule.put("type", given.required("type"));
          rule.set(argument, given.text(argument));
          return rule.asMap();
        })
        .toList();
  }
}
