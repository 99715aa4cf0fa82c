package dev.ordinal.manager.inspect;

import dev.ordinal.engine.preemption.Objections;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ServiceProviders;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.diagnosis.QuarantineWords;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what reservations, preemption and quarantines mean for something that lacks capacity. */
public record ReservationFindings(Catalog catalog, String cluster, PoolFindings pools) {
  /** {@code cluster instances} shows the others. */
  private static final int QUARANTINES_MAX = 3;

  public ReservationFindings(Catalog catalog, String cluster) {
    this(catalog, cluster, new PoolFindings(catalog, cluster));
  }

  /** The diagnosis of a reason, with these findings. */
  public Diagnosis diagnose(String owner, WaitReason reason) {
    return diagnose(owner, reason, all -> all.toReservationOf(owner));
  }

  /** The same for an owner whose request is known. */
  public Diagnosis diagnose(
      String owner, WaitReason reason, Function<Objections, List<Objection>> rules) {
    return addTo(Diagnosis.of(reason), owner, reason, rules);
  }

  Diagnosis addTo(Diagnosis found, Service service, @Nullable WaitReason reason) {
    return addTo(
        found,
        service.group(),
        reason,
        rules -> nextTask(service).map(rules::to).orElse(List.of()));
  }

  private Optional<PreemptionRequest> nextTask(Service service) {
    ManagedService managed = ServiceRecords.joined(catalog, service);
    String deployment = managed.revision().id();
    List<String> providers =
        new ServiceProviders(catalog, managed).next(deployment, 1).getFirst().providers();
    return ServiceRecords.definition(catalog, service, service.taskDefinition())
        .map(definition ->
            TaskTemplate.of(
                    cluster,
                    definition,
                    ServiceProviders.rules(
                        catalog,
                        service,
                        ServiceDemand.of(service, definition),
                        deployment,
                        providers),
                    null)
                .with(ServiceRecords.entitlement(catalog, service)))
        .map(tasks ->
            new PreemptionRequest(service.group(), tasks, 1, false, Where.BEST, _ -> true));
  }

  /** Adds nothing unless tasks lack capacity, are at a ceiling, or keep failing. */
  private Diagnosis addTo(
      Diagnosis found,
      String owner,
      @Nullable WaitReason reason,
      Function<Objections, List<Objection>> rules) {
    if (reason instanceof WaitReason.AtCeiling) {
      List<String> sentences = new ArrayList<>(found.sentences());
      sentences.addAll(Objection.sentences(rules.apply(new Objections(catalog, cluster))));
      return new Diagnosis(found.cause(), sentences, found.output());
    }
    Diagnosis all = pools.addTo(withReservations(found, owner, reason, rules), owner, reason);
    return reason instanceof WaitReason.NoPlace || reason instanceof WaitReason.Failing
        ? withQuarantines(all)
        : all;
  }

  private Diagnosis withQuarantines(Diagnosis found) {
    Moment now = catalog.documents().now();
    Stream<String> quarantines =
        catalog
            .instanceStatesFrom(cluster, "")
            .flatMap(state -> QuarantineWords.of(state.id(), state.instance(), now).stream())
            .limit(QUARANTINES_MAX);
    return new Diagnosis(
        found.cause(),
        Stream.concat(found.sentences().stream(), quarantines).toList(),
        found.output());
  }

  private Diagnosis withReservations(
      Diagnosis found,
      String owner,
      @Nullable WaitReason reason,
      Function<Objections, List<Objection>> rules) {
    if (!(reason instanceof WaitReason.NoPlace || reason instanceof WaitReason.Stopping)
        || Diagnosis.of(reason).cause() != Diagnosis.Cause.NO_ROOM) {
      return found;
    }
    List<Reservation> all =
        ReservationRows.in(catalog, cluster).all().stream()
            .filter(each -> !each.slots().isEmpty())
            .toList();
    List<Reservation> own = all.stream().filter(each -> each.owner().equals(owner)).toList();
    List<String> sentences = new ArrayList<>(found.sentences());
    long victims = stoppingVictims(own);
    if (victims > 0) {
      if (reason instanceof WaitReason.Stopping) {
        sentences.removeAll(WaitWords.sentences(reason));
      }
      sentences.add("It waits for %s to stop.".formatted(Phrases.count(victims, "preempted task")));
    } else if (reason instanceof WaitReason.NoPlace) {
      sentences.addAll(withoutVictims(own, rules));
    }
    List<String> others =
        all.stream()
            .map(Reservation::owner)
            .filter(each -> !each.equals(owner))
            .distinct()
            .toList();
    if (!others.isEmpty()) {
      sentences.add("Capacity is reserved for %s.".formatted(Phrases.some(others)));
    }
    return new Diagnosis(found.cause(), sentences, found.output());
  }

  private long stoppingVictims(List<Reservation> own) {
    return own.stream()
        .flatMap(each -> each.victims().stream())
        .distinct()
        .flatMap(victim -> catalog.task(cluster, victim.task()).stream())
        .filter(task -> !task.value().progress().isStopped())
        .count();
  }

  private List<String> withoutVictims(
      List<Reservation> own, Function<Objections, List<Objection>> rules) {
    if (own.stream().anyMatch(each -> each.purpose() == Reservation.Purpose.PREEMPTION)) {
      return List.of("It has reserved the capacity of stopping tasks.");
    }
    List<String> sentences = new ArrayList<>();
    if (own.stream().anyMatch(Reservation::waits)) {
      sentences.add("It has reserved room, and waits for running tasks to end.");
      own.stream()
          .flatMap(each -> Stream.ofNullable(each.estimate()))
          .forEach(each -> sentences.add(WaitWords.estimate(each.start())));
    }
    if (Sharing.policy(catalog, cluster).preemption()) {
      sentences.add("Preemption is on, but has made no room.");
      sentences.addAll(Objection.sentences(rules.apply(new Objections(catalog, cluster))));
      sentences.add("See 'ordinal cluster shares'.");
    }
    return Collections.unmodifiableList(sentences);
  }
}
