package dev.ordinal.manager;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Booleans;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.directory.FeatureUpkeep;
import dev.ordinal.manager.inspect.MachineFindings;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster file-system}. */
@Command(
    name = "file-system",
    sortOptions = false,
    description = "Shows or sets where the machines find the file systems of EFS volumes.")
final class FileSystemVerb extends ShowOrChangeVerb {
  @Parameters(arity = "0..1", paramLabel = "ID", description = "A fileSystemId. Default: show all.")
  private @Nullable String id;

  @Option(
      names = "--nfs",
      paramLabel = "SERVER:/PATH",
      description = "The export that Docker mounts.")
  private @Nullable String export;

  @Option(
      names = "--options",
      paramLabel = "LIST",
      description = "The options of that mount. Default: nfsvers=4.1,hard.")
  private @Nullable String options;

  @Option(
      names = "--path",
      paramLabel = "DIR",
      description = "The folder at which each machine has mounted it.")
  private @Nullable String path;

  @Option(names = "--remove", description = "Forget its source. No file is deleted.")
  private boolean removes;

  @Mixin private JsonOption json = new JsonOption();

  private record Line(String id, FileSource source, int instances, List<String> problems) {}

  @Override
  boolean changes() {
    return export != null || path != null || removes;
  }

  @Override
  int run(ClusterStore store, String cluster) {
    String named = id;
    Preconditions.checkArgument(
        Booleans.countTrue(export != null, path != null, removes) <= (named == null ? 0 : 1),
        "give an ID, and one of --nfs, --path and --remove");
    Preconditions.checkArgument(options == null || export != null, "--options needs --nfs");
    if (named != null
        && source() == null
        && !FeatureRows.of(store.latest(), cluster).fileSystems().containsKey(named)) {
      throw EcsException.client(
          "The cluster %s has no file system %s. Add it with --nfs or --path.", cluster, named);
    } else if (named != null && changes()) {
      store.update(draft ->
          draft.put(
              FeatureRows.CLUSTERS, cluster, FeatureRows.of(draft, cluster).with(named, source())));
      // The next task must already avoid the machines that have not found it.
      new FeatureUpkeep(store, cluster).run();
    }
    if (changes() && !json.isOn()) {
      out()
          .println(
              Printable.line(
                  removes
                      ? "removed " + named
                      : "new tasks find %s at %s, on the instances that have it"
                          .formatted(named, source())));
    } else {
      print(new MachineFindings(store.latest(), cluster));
    }
    return 0;
  }

  private @Nullable FileSource source() {
    if (export != null) {
      return FileSource.nfs(export, Objects.requireNonNullElse(options, "nfsvers=4.1,hard"));
    }
    return path == null ? null : FileSource.mounted(path);
  }

  private void print(MachineFindings findings) {
    int machines = findings.machines().size();
    List<Line> lines = new ArrayList<>();
    FeatureRows.of(findings.catalog(), findings.cluster())
        .fileSystems()
        .forEach((name, source) -> {
          if (id == null || id.equals(name)) {
            List<String> problems = new ArrayList<>(findings.aboutFileSystem(name));
            int providing = machines - problems.size();
            problems.addAll(findings.aboutLocalFiles(name));
            lines.add(new Line(name, source, providing, problems));
          }
        });
    if (json.isOn()) {
      lines.forEach(json::print);
      return;
    }
    Table table = new Table("file system", "source", "instances");
    lines.forEach(each ->
        table.row(each.id(), each.source(), "%d of %d".formatted(each.instances(), machines)));
    out().println(table.text().stripTrailing());
    lines.stream()
        .flatMap(each -> each.problems().stream())
        .map(Printable::line)
        .forEach(out()::println);
  }
}
