package dev.ordinal.node.registry;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.common.MachineRows;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Records of one kind, as JSON in the store. */
record Rows<T>(String kind, Class<T> type) {
  Optional<T> get(ReadView view, String name) {
    return view.get(key(name)).map(this::decode);
  }

  List<T> all(ReadView view) {
    return under(view, "");
  }

  /** The records whose names start with {@code prefix}. */
  List<T> under(ReadView view, String prefix) {
    return view.scan(KeyRange.prefix(key(prefix))).map(this::decode).toList();
  }

  void put(TransactionView view, String name, T value) {
    put(view, name, value, Tenure.forever());
  }

  void put(TransactionView view, String name, T value, Tenure tenure) {
    view.operation(
        Operation.put(key(name), Value.of(JsonMapper.shared().writeValueAsString(value)), tenure));
  }

  void delete(TransactionView view, String name) {
    view.delete(key(name));
  }

  private Key key(String name) {
    return Key.of(MachineRows.PREFIX + kind + "/" + name);
  }

  private T decode(Row row) {
    try {
      return JsonMapper.shared().readValue(row.value().text(), type);
    } catch (JacksonException e) {
      throw EcsException.client(
          "the row %s is damaged; revert or delete it: %s",
          row.key().text(), e.getOriginalMessage());
    }
  }

  /** Runs {@code change} as one transaction. */
  static void update(OrdinalClient client, Consumer<TransactionView> change) {
    boolean _ =
        client
            .transact(view -> {
              change.accept(view);
              return true;
            })
            .orThrow();
  }
}
