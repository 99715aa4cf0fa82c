package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.MountRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.diagnosis.QuarantineWords;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.PathFault;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what is wrong with the hosts, the network and the file systems of a cluster's connected
 * machines.
 */
public record MachineFindings(Catalog catalog, String cluster) {
  private static final int SENTENCES_MAX = 5;
  private static final int DEFECTS_MAX = 10;

  /** A path between two instances, by their IDs. */
  public record BrokenPath(String from, String to, PathFault fault) {}

  /** Returns the instances that run Ordinal's agent, by ID. */
  public List<InstanceState> machines() {
    return catalog.instanceStates(cluster).stream()
        .filter(each ->
            each.instance().isRegistered()
                && each.agentConnected()
                && each.instance().has(Capabilities.TASK_NETWORK))
        .toList();
  }

  /** Returns the broken paths from a machine. A path to a disconnected one does not count. */
  public List<BrokenPath> brokenPaths(InstanceState from) {
    return report(from).brokenPaths().entrySet().stream()
        .filter(each ->
            each.getKey().matches("[\\w-]{1,64}") && catalog.isConnected(cluster, each.getKey()))
        .map(each -> new BrokenPath(from.id(), each.getKey(), each.getValue()))
        .toList();
  }

  /** Why a machine with Docker lacks the network, if the cluster has one. */
  public Optional<String> networkProblem(InstanceState machine) {
    return FeatureRows.network(catalog, cluster)
        .filter(network -> network.isOpen() && Capabilities.runsContainers(machine.instance()))
        .flatMap(_ -> inability(machine).or(() -> Optional.ofNullable(report(machine).problem())));
  }

  /** Why a machine cannot provide a file system. */
  public Optional<String> mountProblem(InstanceState machine, FileSource source) {
    MachineReport report = report(machine);
    return report.mounts().contains(source.fingerprint())
        ? Optional.empty()
        : inability(machine)
            .or(() ->
                Optional.of(
                    report
                        .failedMounts()
                        .getOrDefault(source.fingerprint(), "it is still checking")));
  }

  private static Optional<String> inability(InstanceState machine) {
    return Optional.of("it needs an agent with --docker")
        .filter(_ -> !machine.instance().has(Capabilities.DIRECTORY));
  }

  /** Describes the machines without the network, and the broken paths that have a concerned end. */
  public List<String> aboutNetwork(Predicate<String> isConcerned) {
    List<String> sentences = new ArrayList<>();
    FeatureRows.network(catalog, cluster)
        .ifPresent(network ->
            machines()
                .forEach(machine -> {
                  networkProblem(machine)
                      .ifPresent(why ->
                          sentences.add(
                              "Instance %s lacks the cluster's network: %s."
                                  .formatted(name(machine.id()), why)));
                  brokenPaths(machine).stream()
                      .filter(path -> isConcerned.test(path.from()) || isConcerned.test(path.to()))
                      .forEach(path -> sentences.add(describe(path, network)));
                }));
    return sentences;
  }

  private String describe(BrokenPath path, ClusterNetwork network) {
    return "The path from instance %s to %s is broken: %s"
        .formatted(name(path.from()), name(path.to()), path.fault().explain(network));
  }

  /** Describes the machines that cannot provide a file system, or that it has no source. */
  public List<String> aboutFileSystem(String id) {
    FileSource source = FeatureRows.of(catalog, cluster).fileSystems().get(id);
    if (source == null) {
      return machines().stream().allMatch(each -> each.instance().has(ImageNeed.STAND_IN))
          ? List.of()
          : List.of(ClusterFeatures.warning(id));
    }
    return machines().stream()
        .flatMap(machine ->
            mountProblem(machine, source).stream()
                .map(why ->
                    "Instance %s cannot provide the file system %s: %s."
                        .formatted(name(machine.id()), id, why)))
        .toList();
  }

  /** Describes the machines that keep files which new tasks of a file system do not see. */
  public List<String> aboutLocalFiles(String id) {
    String volume = FileSource.localVolume(id);
    return machines().stream()
        .flatMap(machine ->
            Stream.ofNullable(report(machine).failedMounts().get(volume))
                .map(folder ->
                    ("Instance %s has files of %s in %s, which new tasks do not see. Copy them to"
                            + " the file system, and run 'docker volume rm %s' there.")
                        .formatted(name(machine.id()), id, folder, volume)))
        .toList();
  }

  /** Adds what concerns the selected tasks, or the next ones of their service. */
  Diagnosis addTo(Diagnosis diagnosis, TaskSelection found) {
    List<Task> live = found.tasks().stream().filter(task -> !task.progress().isStopped()).toList();
    Set<String> hosts = live.stream().map(Task::instanceId).collect(Collectors.toSet());
    Stream<String> next =
        found.kind() == TaskSelection.Kind.SERVICE
            ? catalog.service(cluster, found.name()).map(Service::taskDefinition).stream()
            : Stream.empty();
    List<String> sentences = new ArrayList<>(aboutNetwork(hosts::contains));
    Stream.concat(next, live.stream().map(Task::taskDefinitionArn))
        .distinct()
        .flatMap(arn -> catalog.definition(arn).stream())
        .flatMap(Provided::fileSystemsOf)
        .distinct()
        .forEach(id -> {
          sentences.addAll(aboutLocalFiles(id));
          sentences.addAll(aboutFileSystem(id));
        });
    if (sentences.size() > SENTENCES_MAX) {
      sentences.subList(SENTENCES_MAX, sentences.size()).clear();
      sentences.add("'ordinal cluster network' and 'ordinal cluster file-system' show more.");
    }
    sentences.addAll(aboutHosts(found.tasks()));
    aboutGpus(found.tasks())
        .filter(each -> !diagnosis.sentences().contains(each))
        .forEach(sentences::add);
    return sentences.isEmpty() ? diagnosis : diagnosis.despite(sentences);
  }

  /** Describes the quarantines of the GPUs that these tasks have, or had. */
  private Stream<String> aboutGpus(List<Task> tasks) {
    Moment now = catalog.documents().now();
    return tasks.stream()
        .filter(task -> !task.gpuIds().isEmpty())
        .flatMap(task ->
            catalog.registered(cluster, task.instanceId()).stream()
                .flatMap(instance -> instance.quarantines().stream())
                .filter(each -> each.excludesGpu() && task.gpuIds().contains(each.gpu()))
                .map(each -> QuarantineWords.of(task.instanceId(), each, now)))
        .distinct()
        .limit(SENTENCES_MAX);
  }

  /** Names each defect of the machines of these tasks once, with the first machine that has it. */
  private List<String> aboutHosts(List<Task> tasks) {
    Map<String, List<String>> hostsByDefect = new LinkedHashMap<>();
    for (String id :
        tasks.stream().filter(Task::isPlaced).map(Task::instanceId).distinct().toList()) {
      catalog.registered(cluster, id).stream()
          .flatMap(each -> each.condition().defects().stream())
          .forEach(defect -> hostsByDefect.computeIfAbsent(defect, _ -> new ArrayList<>()).add(id));
    }
    return hostsByDefect.entrySet().stream()
        .limit(DEFECTS_MAX)
        .map(each ->
            "On instance %s%s, %s."
                .formatted(
                    name(each.getValue().getFirst()),
                    each.getValue().size() > 1
                        ? " and " + (each.getValue().size() - 1) + " more"
                        : "",
                    each.getKey()))
        .toList();
  }

  private MachineReport report(InstanceState machine) {
    return new MountRows(catalog, cluster).report(machine.id());
  }

  private String name(String instance) {
    return Phrases.shortId(instance)
        + catalog
            .instance(cluster, instance)
            .flatMap(ContainerInstance::address)
            .map(address -> " (" + address + ")")
            .orElse("");
  }
}
