package dev.ordinal.server.rpc.place;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.placer.fit.Gang;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import dev.ordinal.placer.request.Template;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.access.TransactionNeeds;
import dev.ordinal.server.error.Errors;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rights that a call needs when it arrives. Its placement is checked again like any
 * transaction, but waiting already reveals what is free, and the store commits the reservations
 * itself.
 */
final class CallRights {
  private CallRights() {}

  static List<RequiredRight> ofMachines(List<Key> prefixes) {
    return prefixes.stream().map(prefix -> under(Right.ALLOCATE, prefix)).toList();
  }

  static TransactionNeeds of(Request request, List<Key> prefixes) {
    List<Alternative> writes = request.tasks().stream().map(Task::writes).toList();
    Group all = new Group(List.of(), List.of(), List.of(), writes);
    TransactionNeeds needs =
        TransactionNeeds.of(
            new Transaction(Origin.NONE, null, Mode.KEYS, Policy.ALL, List.of(all), List.of()));
    List<RequiredRight> rights = needs.needs();
    request.reservationKeys().forEach(row -> rights.add(RequiredRight.of(Right.WRITE, row)));
    for (Task task : request.tasks()) {
      Template prefix = task.row().prefix();
      rights.add(RequiredRight.of(prefix == null ? Right.WRITE : Right.ALLOCATE, task.key()));
      if (prefix != null) {
        prefix.roots(prefixes).forEach(root -> rights.add(under(Right.WRITE, root)));
      }
      if (task.row().tenure() instanceof Tenure.Leased(long lease)) {
        needs.leases().add(lease);
      }
    }
    for (Needs kind : Gang.of(prefixes, request).kinds()) {
      kind.shared()
          .forEach(ask ->
              ask.candidates().forEach(pool -> rights.add(RequiredRight.of(Right.ALLOCATE, pool))));
      kind.templates()
          .flatMap(each -> each.roots(prefixes).stream())
          .distinct()
          .forEach(root -> rights.add(under(Right.ALLOCATE, root)));
    }
    return needs;
  }

  /** The prefixes and keys of all pools and names that {@code request} may take. */
  static Stream<Key> pools(Request request, List<Key> prefixes) {
    Gang gang = Gang.of(prefixes, request);
    return Stream.of(
            prefixes.stream(),
            gang.shared().stream().flatMap(ask -> ask.candidates().stream()),
            gang.kinds().stream()
                .flatMap(Needs::templates)
                .flatMap(each -> each.roots(prefixes).stream()))
        .flatMap(Function.identity());
  }

  /** Throws if a reservation of {@code request} could write one of the store's own keys. */
  static void requireNoStoreKeys(Request request, List<Key> prefixes) {
    if (request.waits().reservations() == null) {
      return;
    }
    boolean writesOne = request.reservationKeys().stream().anyMatch(Reserved.ALL::contains);
    for (Needs kind : Gang.of(prefixes, request).kinds()) {
      writesOne |=
          kind.shared().stream()
              .filter(Ask::isName)
              .flatMap(ask -> ask.candidates().stream())
              .anyMatch(Reserved.ALL::contains);
      for (Ask<Template> ask : kind.local().stream().filter(Ask::isName).toList()) {
        if (ask.candidates().stream()
            .flatMap(each -> each.roots(prefixes).stream())
            .anyMatch(root -> KeyRange.under(root).overlaps(Reserved.ALL))) {
          throw new IllegalArgumentException(
              "%s could be one of the store's own keys; begin it with a prefix such as port/"
                  .formatted(ask));
        }
      }
    }
    if (writesOne) {
      throw Errors.storeKeys();
    }
  }

  private static RequiredRight under(Right right, Key prefix) {
    return new RequiredRight(right, KeyRange.under(prefix));
  }
}
