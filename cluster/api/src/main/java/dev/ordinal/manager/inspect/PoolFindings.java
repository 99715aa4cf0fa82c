package dev.ordinal.manager.inspect;

import com.google.common.base.Suppliers;
import dev.ordinal.engine.capacity.DemandPacking;
import dev.ordinal.engine.capacity.Member;
import dev.ordinal.engine.capacity.PoolView;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what the machine pools of a cluster do about work that lacks capacity. It packs all that
 * work once, so use one object for many questions.
 */
public final class PoolFindings {
  private final Catalog seen;
  private final String cluster;
  private final Supplier<List<PoolView>> pools;
  private final Supplier<DemandPacking> packed;

  public PoolFindings(Catalog seen, String cluster) {
    this.seen = seen;
    this.cluster = cluster;
    PoolViews views = new PoolViews(seen, cluster);
    this.pools = Suppliers.memoize(views::stored);
    this.packed =
        Suppliers.memoize(
            () -> DemandPacking.of(views.demand(), pools.get(), seen.documents().now()));
  }

  /** Diagnoses the pool of a capacity provider. */
  Diagnosis diagnose(String provider, Moment now) {
    return PoolReport.all(seen, cluster).stream()
        .filter(each -> each.provider().equals(provider))
        .findAny()
        .map(report -> report.diagnosis(now))
        .orElseGet(() ->
            Diagnosis.of(
                Diagnosis.Cause.NO_INSTANCES,
                "The provider %s has no pool in this cluster.".formatted(provider),
                "It needs the file providers/%s.conf on each server.".formatted(provider),
                "If that file sets 'cluster', it must name this one.",
                "'ordinal node status' shows mistakes in that file."));
  }

  /** Returns whether some work of an owner waits for a machine that a pool is going to add. */
  public boolean isHelped(String owner) {
    return !MachinePoolRows.of(seen, cluster).isEmpty() && !packed.get().awaitedBy(owner).isEmpty();
  }

  /** Adds the pools' answer to the diagnosis of an owner that waits for this reason. */
  Diagnosis addTo(Diagnosis found, String owner, @Nullable WaitReason reason) {
    boolean lacksRoom =
        reason instanceof WaitReason.NoPlace
            || reason instanceof WaitReason.NeverFits
            || reason instanceof WaitReason.Behind;
    if (reason == null || !lacksRoom || MachinePoolRows.of(seen, cluster).isEmpty()) {
      return found;
    }
    DemandPacking packing = packed.get();
    List<String> awaited = packing.awaitedBy(owner);
    List<String> sentences = new ArrayList<>(found.sentences());
    if (!awaited.isEmpty()) {
      // These would advise the user to add an instance.
      sentences.removeAll(WaitWords.sentences(reason));
      pools.get().stream()
          .filter(pool -> awaited.contains(pool.provider()))
          .forEach(pool -> sentences.addAll(awaiting(pool)));
    }
    packing
        .refusalsOf(owner)
        .forEach((provider, why) ->
            sentences.add(
                "The provider %s creates no %smachine for it: %s."
                    .formatted(provider, awaited.isEmpty() ? "" : "further ", why)));
    return new Diagnosis(
        awaited.isEmpty() ? found.cause() : Diagnosis.Cause.NO_ROOM, sentences, found.output());
  }

  private List<String> awaiting(PoolView pool) {
    List<String> booting =
        pool.members().stream()
            .map(Member::machine)
            .filter(each -> each.phase() == PoolMachine.Phase.BOOTING)
            .map(PoolMachine::name)
            .toList();
    String first =
        "It waits for a new machine of the provider %s.%s"
            .formatted(
                pool.provider(),
                booting.isEmpty() ? "" : " Booting: %s.".formatted(Phrases.some(booting)));
    return Stream.concat(Stream.of(first), PoolReport.hindrances(seen, pool).stream()).toList();
  }
}
