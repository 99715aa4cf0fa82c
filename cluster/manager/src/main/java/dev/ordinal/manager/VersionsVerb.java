package dev.ordinal.manager;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.AnyClusterOption;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.terminal.Table;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster versions}. */
@Command(
    name = "versions",
    sortOptions = false,
    description = "Shows the feature level of all clusters, and the release of each manager.")
final class VersionsVerb extends ClusterVerb {
  @Option(
      names = "--remove",
      paramLabel = "HOST:PORT",
      description = "Forget a separate manager that is gone for good.")
  private @Nullable String gone;

  @Mixin private AnyClusterOption cluster = new AnyClusterOption();
  @Mixin private JsonOption json = new JsonOption();

  private record Result(String level, List<ManagerVersion> managers) {}

  @Override
  protected int run(VerbContext context) {
    cluster.check(context);
    String address = gone;
    context.rights().requireAll(address != null);
    if (address != null) {
      ManagerVersion _ = context.store().change(draft -> Versions.remove(draft, address));
    }
    Catalog seen = context.store().current();
    Result result = new Result(Versions.level(seen).number(), Versions.all(seen));
    json.printOr(result, () -> print(result));
    Versions.unsupported(seen).ifPresent(old -> err().println(old.upgradePath()));
    return 0;
  }

  private void print(Result result) {
    Table table = new Table("manager", "server", "release");
    result
        .managers()
        .forEach(each ->
            table.row(each.address(), Objects.toString(each.server(), "-"), each.release()));
    out().printf("feature level %s%n%n%s%n", result.level(), table.text().stripTrailing());
  }
}
