package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.kubernetes.plan.Observation.ClaimState;
import dev.ordinal.kubernetes.plan.Subject.ClaimName;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Admissions and corrections for the devices of Dynamic Resource Allocation, by the same rules as
 * for nodes. A device has a pool for one claim, which exists while the device is in use. A claim
 * has a row for each device, whose value is the newest version of the claim to which an admitted
 * allocation may still apply.
 */
public record Devices(Ledger ledger) {
  private static final Amounts ONE = Amounts.of("claims", 1);

  /** A device of {@code wanted} that another claim holds. */
  public Optional<DeviceName> taken(ClaimState wanted) {
    return wanted.devices().stream()
        .filter(device -> ledger.pool(device).filter(pool -> !pool.fits(ONE)).isPresent())
        .filter(device -> ledger.view().get(key(wanted, device)).isEmpty())
        .findFirst();
  }

  /** Commits only if all devices are free. {@code wanted} has the version that it replaces. */
  public Transaction admission(ClaimState wanted) {
    Transaction.Builder transaction = transaction(wanted.subject());
    for (DeviceName device : wanted.devices()) {
      long earlier = ledger.view().get(key(wanted, device)).map(Devices::basis).orElse(0L);
      write(wanted, device, Math.max(earlier, wanted.version()), false)
          .forEach(transaction::operation);
    }
    return transaction.build();
  }

  /** See {@link Correction}. */
  Optional<Transaction> correction(ClaimName name, Optional<ClaimState> now, Ledger.Moment lapsed) {
    List<Operation> changes = new ArrayList<>();
    for (Row row : ledger.view().scan(KeyRange.prefix(ledger.rowsOf(name))).toList()) {
      Optional<ClaimState> owner = now.filter(claim -> row.key().text().startsWith(rowsOf(claim)));
      boolean isOpen = owner.filter(claim -> claim.version() <= basis(row)).isPresent();
      boolean isDue = owner.filter(claim -> holds(claim, row.key())).isPresent();
      if (!isDue && (!isOpen || ledger.precedes(row, lapsed))) {
        changes.add(Operation.delete(row.key()));
      }
    }
    now.ifPresent(claim ->
        claim.devices().stream()
            .filter(device -> ledger.view().get(key(claim, device)).isEmpty())
            .forEach(device -> changes.addAll(write(claim, device, 0, true))));
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    Transaction.Builder transaction = transaction(name);
    changes.forEach(transaction::operation);
    return Optional.of(transaction.build());
  }

  /** Removes the pool of a device that is not in use. */
  Optional<Transaction> correction(DeviceName device) {
    Key key = ledger.poolKey(device);
    return ledger
        .pool(device)
        .filter(pool -> pool.allocations() == 0)
        .map(_ -> ledger.transaction().read(key).delete(key).build());
  }

  private Transaction.Builder transaction(ClaimName name) {
    return ledger.transaction().read(KeyRange.prefix(ledger.rowsOf(name)));
  }

  private List<Operation> write(ClaimState claim, DeviceName device, long basis, boolean isForced) {
    Key pool = ledger.poolKey(device);
    Demand demand = Demand.of(ONE, pool);
    Value value = Value.of(Long.toString(basis));
    Operation allocate =
        Operation.allocate(key(claim, device), value, isForced ? demand.forced() : demand);
    return ledger.pool(device).isPresent()
        ? List.of(allocate)
        : List.of(Operation.createPool(pool, ONE), allocate);
  }

  private boolean holds(ClaimState claim, Key row) {
    return claim.devices().stream().anyMatch(device -> key(claim, device).equals(row));
  }

  private String rowsOf(ClaimState claim) {
    return ledger.rowsOf(claim.subject()) + claim.uid() + "/";
  }

  private Key key(ClaimState claim, DeviceName device) {
    return Key.of(rowsOf(claim) + device.name());
  }

  private static long basis(Row row) {
    String value = row.value().text();
    return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : 0;
  }
}
