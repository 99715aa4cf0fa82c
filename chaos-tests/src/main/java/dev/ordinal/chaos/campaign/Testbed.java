package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.container.ContainerCluster;
import dev.ordinal.chaos.container.ContainerFaults;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.chaos.load.ClientDriver;
import dev.ordinal.local.Launcher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where replicas run, and the faults that are possible there. */
sealed interface Testbed {
  Faults faults();

  /** Starts a new store for {@code scenario}, with all its files in {@code folder}. */
  ChaosCluster start(Scenario scenario, Path folder) throws InterruptedException;

  /** The command-line arguments that select it; empty for the default. */
  String words();

  /** The same, but for replicas that have {@code bug}, whose classes are in {@code patch}. */
  Testbed with(PlantedBug bug, Path patch);

  private static String words(List<String> serverOptions) {
    return serverOptions.isEmpty() ? "" : "--server-options " + String.join(",", serverOptions);
  }

  /**
   * Processes of this machine.
   *
   * @param serverOptions what replicas are told beside who they are
   * @param etcd whether the clients use etcd's API
   * @param driver the program of the clients; null: they use Java
   */
  record Processes(List<String> serverOptions, boolean etcd, @Nullable ClientDriver driver)
      implements Testbed {
    public Processes {
      serverOptions = List.copyOf(serverOptions);
    }

    @Override
    public String words() {
      String clients = driver == null ? "" : driver.words() + " ";
      return ((etcd ? "--etcd " : clients) + Testbed.words(serverOptions)).strip();
    }

    /** The replicas inherit the patch from the process of the run. */
    @Override
    public Testbed with(PlantedBug bug, Path patch) {
      return new Processes(bug.serverOptions(), etcd, driver);
    }

    @Override
    public Faults faults() {
      return etcd ? Faults.withEtcdClients() : Faults.ofProcesses();
    }

    /** Their disks can be made to fail. */
    @Override
    public ChaosCluster start(Scenario scenario, Path folder) throws InterruptedException {
      // The user's own options come last, so they win.
      String options =
          scenario.processors().jvmOption()
              + " "
              + System.getenv().getOrDefault(Processors.VARIABLE, "");
      List<String> words = new ArrayList<>(List.of("env", Processors.VARIABLE + "=" + options));
      words.addAll(Launcher.ofThisProgram().words());
      words.add("faulty");
      Launcher launcher = new Launcher(words, serverOptions);
      return etcd
          ? ProcessCluster.startWithEtcd(launcher, scenario.nodes(), folder)
          : ProcessCluster.start(launcher, scenario.nodes(), folder);
    }
  }

  /**
   * Containers.
   *
   * @param image what they are made of
   * @param otherImage another version, if versions are to be mixed
   * @param serverOptions what replicas are told beside who they are
   */
  record Containers(String image, @Nullable String otherImage, List<String> serverOptions)
      implements Testbed {
    public Containers {
      serverOptions = List.copyOf(serverOptions);
    }

    @Override
    public Faults faults() {
      List<Fault> faults = new ArrayList<>(ContainerFaults.all());
      if (otherImage != null) {
        faults.add(ContainerFaults.versions(otherImage));
      }
      return Faults.with(faults);
    }

    @Override
    public String words() {
      return Stream.of(
              "--image " + image,
              otherImage == null ? "" : "--other-image " + otherImage,
              Testbed.words(serverOptions))
          .filter(part -> !part.isEmpty())
          .collect(Collectors.joining(" "));
    }

    @Override
    public Testbed with(PlantedBug bug, Path patch) {
      return new Containers(PlantedImage.build(image, patch), null, bug.serverOptions());
    }

    @Override
    public ChaosCluster start(Scenario scenario, Path folder) {
      return ContainerCluster.start(
          image, serverOptions, scenario.processors(), scenario.nodes(), folder);
    }
  }
}
