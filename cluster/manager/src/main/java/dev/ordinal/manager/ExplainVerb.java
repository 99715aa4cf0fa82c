package dev.ordinal.manager;

import dev.ordinal.engine.planning.PlacementExplanation;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.program.JsonOption;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster explain}: says for each instance whether a task fits, or why not. */
@Command(
    name = "explain",
    description = "Says for each container instance whether a task fits, or why not.")
final class ExplainVerb extends StoreVerb {
  @Parameters(paramLabel = "DEFINITION", description = "FAMILY, FAMILY:REVISION or an ARN.")
  private String definition = "";

  @Option(
      names = "--member-of",
      paramLabel = "EXPRESSION",
      description = "An additional constraint in the cluster query language.")
  private List<String> expressions = List.of();

  @Option(
      names = "--share",
      paramLabel = "NAME",
      description = "The team whose limits apply, for a member of several.")
  private String share = Entitlement.DEFAULT_SHARE;

  @Mixin private JsonOption json = new JsonOption();

  private record Line(String instance, String reason, @Nullable String detail) {}

  @Override
  void requireMore(Rights rights, String cluster) {
    rights.require(ClusterRight.READ_FAMILY, DefinitionRights.family(definition));
    if (!share.equals(Entitlement.DEFAULT_SHARE) && !caller().isOfTeam()) {
      throw new IllegalArgumentException("--share is only for members of teams; leave it out");
    }
  }

  @Override
  int run(ClusterStore clusters, String cluster) {
    List<PlacementConstraint> constraints =
        expressions.stream().map(each -> new PlacementConstraint("memberOf", each)).toList();
    Catalog seen = clusters.latest();
    TaskDefinition sized =
        Confinement.apply(
            Confinements.addTo(List.of(new Tag(Entitlement.SHARE_TAG, share)), seen, caller()),
            seen.usableDefinition(definition));
    PlacementExplanation found =
        PlacementExplanation.of(
            seen,
            cluster,
            Sandboxes.apply(seen, cluster, caller().shareOf(share), sized),
            constraints);
    if (json.isOn()) {
      found
          .reasons()
          .forEach((id, reason) -> json.print(new Line(id, reason, found.details().get(id))));
      return 0;
    }
    for (Map.Entry<String, String> each : found.reasons().entrySet()) {
      String detail = found.details().get(each.getKey());
      String more = detail == null ? "" : " (" + detail + ")";
      out().printf("%s  %s%s%n", each.getKey(), each.getValue(), more);
    }
    out().printf("%d instances:%n", found.reasons().size());
    found.counts().forEach((reason, count) -> out().printf("%6d  %s%n", count, reason));
    return 0;
  }
}
