package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.scaling.ScalableTarget;
import java.util.List;
import java.util.Optional;

/** Reads and writes the records of services that scale by themselves. */
@Internal
public final class ScalingRows {
  private static final Shelf<ScalableTarget> SHELF = new Shelf<>("scaling", ScalableTarget.class);

  private ScalingRows() {}

  /** Returns those of all clusters, also if their service is deleted. */
  public static List<ScalableTarget> all(Catalog seen) {
    return seen.all(SHELF);
  }

  public static Optional<ScalableTarget> of(Catalog seen, Service service) {
    return seen.on(SHELF.in(service.clusterName()), service.serviceName())
        .filter(target -> belongsTo(target, service));
  }

  /** Empty if it is deleted. */
  public static Optional<Service> service(Catalog seen, ScalableTarget target) {
    return seen.service(target.identity().cluster(), target.identity().service())
        .filter(service -> belongsTo(target, service));
  }

  private static boolean belongsTo(ScalableTarget target, Service service) {
    return service.isActive() && service.createdAt().equals(target.identity().serviceCreatedAt());
  }

  public static boolean isUnchanged(Catalog seen, ScalableTarget target) {
    return seen.on(SHELF.in(target.identity().cluster()), target.identity().service())
        .equals(Optional.of(target));
  }

  public static void put(Draft draft, ScalableTarget target) {
    draft.put(SHELF.in(target.identity().cluster()), target.identity().service(), target);
  }

  public static void delete(Draft draft, ScalableTarget target) {
    draft.delete(SHELF.in(target.identity().cluster()), target.identity().service());
  }
}
