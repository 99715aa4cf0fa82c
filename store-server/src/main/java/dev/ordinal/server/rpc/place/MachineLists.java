package dev.ordinal.server.rpc.place;

import dev.ordinal.placer.request.Eligible;
import dev.ordinal.proto.store.v1.MachineList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/** The numbered lists of machines that one stream remembers. */
final class MachineLists {
  private static final int LISTS_MAX = 64;

  private final Map<Integer, Eligible> lists = new HashMap<>();
  private final LongConsumer count;

  /** {@code count} gets the changes of its estimated heap size. */
  MachineLists(LongConsumer count) {
    this.count = count;
  }

  /** Keeps {@code list} if it has keys and a number. */
  void remember(MachineList list) {
    int number = list.getNumber();
    if (number < 0 || number > LISTS_MAX) {
      throw new IllegalArgumentException(
          "a list of machines has a number up to %d, but had %s"
              .formatted(LISTS_MAX, Integer.toUnsignedString(number)));
    }
    if (number > 0 && list.getKeysCount() > 0) {
      Eligible machines = decode(list);
      Eligible replaced = lists.put(number, machines);
      count.accept(machines.bytes() - (replaced == null ? 0 : replaced.bytes()));
    }
  }

  Eligible get(MachineList list) {
    if (list.getNumber() == 0 || list.getKeysCount() > 0) {
      return decode(list);
    }
    Eligible known = lists.get(list.getNumber());
    if (known == null) {
      throw new IllegalArgumentException(
          "this stream has no list of machines with the number %d; send its keys"
              .formatted(list.getNumber()));
    }
    return known;
  }

  private static Eligible decode(MachineList list) {
    return Eligible.of(list.getKeysList().stream().map(CallDecoder::key).toList());
  }
}
