package dev.ordinal.client.internal.placer;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.ordinal.client.Key;
import java.util.List;

/** The machines that a task allows. Equal lists are one object, because many calls share them. */
public final class MachineList {
  private static final Interner<MachineList> KNOWN = Interners.newWeakInterner();

  private final List<Key> keys;
  private final int hash;

  private MachineList(List<Key> keys) {
    this.keys = List.copyOf(keys);
    this.hash = keys.hashCode();
  }

  public static MachineList of(List<Key> keys) {
    return KNOWN.intern(new MachineList(keys));
  }

  public List<Key> keys() {
    return keys;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MachineList list && hash == list.hash && keys.equals(list.keys);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
