package dev.ordinal.extension;

import dev.ordinal.cli.extension.ClusterExtension;
import dev.ordinal.cli.extension.RightOptions;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.Console;
import dev.ordinal.console.ConsoleMain;
import dev.ordinal.demo.engine.SchedulerGroup;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.Schedulers;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.local.LocalConsole;
import java.util.List;
import picocli.CommandLine;

/** The service that the store's command line loads if the cluster manager is installed. */
public final class ManagerExtension implements ClusterExtension {
  @Override
  public List<String> commands() {
    return List.of(
        "cloud",
        "manager",
        "agent",
        "cluster",
        "scheduler",
        "batch",
        "blox",
        "ecs-cli",
        "node",
        "replay");
  }

  @Override
  public RightOptions rightOptions() {
    return new ClusterRightOptions();
  }

  @Override
  public LocalConsole console(List<String> store, int port) {
    return Console.local(store, port);
  }

  @Override
  public CommandLine consoleCommand() {
    return ConsoleMain.line();
  }

  @Override
  public Schedulers schedulers(
      OrdinalClient client,
      PlacementWorkload workload,
      List<SchedulerSettings> settings,
      boolean isWatched) {
    SchedulerGroup group = new SchedulerGroup(client, new EcsRecords(workload), settings);
    if (isWatched) {
      group.showInConsole();
    }
    return group;
  }
}
