package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.SharedVolume;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import java.util.List;

/** Records who uses the shared Docker volumes, and checks all kinds of new work against that. */
@Internal
public final class VolumeRows {
  /** By cluster and name. */
  public static final Shelf<SharedVolume> SHELF = new Shelf<>("volumes", SharedVolume.class);

  /** The use of further volumes is not recorded. */
  public static final int VOLUMES_MAX = 10_000;

  private VolumeRows() {}

  public static SharedVolume of(Catalog seen, String cluster, String name) {
    return seen.on(SHELF.in(cluster), name).orElseGet(() -> SharedVolume.unused(name));
  }

  /** Counts the records of all clusters. */
  public static long count(Catalog seen) {
    return SHELF.names(seen, "").count();
  }

  /** See {@link SharedVolume#check}. */
  public static void check(Catalog seen, String cluster, VolumeUse use, List<VolumeUse> replaced) {
    use.volumes().forEach(name -> of(seen, cluster, name).check(use, replaced));
  }

  /** Returns the use of each deployment of a service that has these tags, the newest first. */
  public static List<VolumeUse> uses(Catalog seen, Service service, List<Tag> tags) {
    return service.deployments().stream()
        .flatMap(each -> seen.definition(each.taskDefinition()).stream())
        .filter(definition -> !VolumeUse.volumesOf(definition).isEmpty())
        .map(definition ->
            VolumeUse.of(
                Entitlement.of(service).with(tags).share(),
                Confinement.in(tags).isPresent(),
                definition))
        .toList();
  }

  /** Records a use if it is new. A full store records nothing, so that tasks still start. */
  public static void note(Clusters store, String cluster, VolumeUse use) {
    for (String name : use.volumes()) {
      Catalog seen = store.latest();
      SharedVolume known = of(seen, cluster, name);
      if (known.usedBy(use).equals(known)
          || (known.equals(SharedVolume.unused(name)) && count(seen) >= VOLUMES_MAX)) {
        continue;
      }
      try {
        boolean _ =
            store.change(draft -> {
              draft.put(SHELF.in(cluster), name, of(draft, cluster, name).usedBy(use));
              return true;
            });
      } catch (EcsException failure) {
        if (!StoreErrors.isFull(failure)) {
          throw failure;
        }
      }
    }
  }
}
