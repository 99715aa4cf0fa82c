package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.fields.FieldTable.Field;
import dev.ordinal.manager.fields.FieldTable.Kind;
import dev.ordinal.manager.fields.FieldTable.Owner;
import dev.ordinal.manager.fields.FieldTable.Row;
import dev.ordinal.manager.fields.FieldTable.Support;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.testkit.SimulatedCluster;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The table of the fields of ECS agrees with the code. */
class FieldBindingTest {
  private final List<String> problems = new ArrayList<>();

  @Test
  void everyFieldThatWorksOrIsKeptIsBoundToARecord() {
    SortedMap<String, Class<?>> types;
    try (SimulatedCluster cluster = SimulatedCluster.start()) {
      types =
          new EcsApi(new ApiContext(cluster.store(), cluster.realm(), cluster::now, 1))
              .requestTypes();
    }
    assertThat(types.keySet())
        .containsExactlyElementsOf(
            FieldTable.ECS.owners().values().stream()
                .filter(each -> each.kind() == Kind.OPERATION || each.kind() == Kind.REPORT)
                .map(Owner::name)
                .toList());
    types.forEach((name, type) -> compare(owner(name), type));
    assertThat(problems).isEmpty();
  }

  private void compare(Owner owner, Class<?> type) {
    Map<String, Class<?>> components = components(type);
    for (Field field : owner.fields().values()) {
      Class<?> bound = components.get(field.name());
      if (bound == null && List.of(Support.WORKS, Support.KEPT).contains(field.support())) {
        problems.add(owner.name() + "." + field.name());
      } else if (bound != null && bound != Kept.class && field.object() != null) {
        compare(owner(field.object()), bound);
      }
    }
  }

  /** The types of a record's components, or of their elements, by their names in JSON. */
  private static Map<String, Class<?>> components(Class<?> type) {
    Map<String, Class<?>> components = new TreeMap<>();
    for (RecordComponent each : type.getRecordComponents()) {
      if (each.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        components.putAll(components(each.getType()));
      } else if (each.getGenericType() instanceof ParameterizedType list) {
        components.put(each.getName(), (Class<?>) list.getActualTypeArguments()[0]);
      } else {
        components.put(each.getName(), each.getType());
      }
    }
    return components;
  }

  @Test
  void onlyTheSignatureOfAmazonsAgentIsIgnored() {
    assertThat(FieldTable.ECS.rows())
        .filteredOn(row -> row.support() == Support.IGNORED)
        .flatMap(Row::fields)
        .map(Field::name)
        .containsExactly("instanceIdentityDocumentSignature");
  }

  private static Owner owner(String name) {
    return Objects.requireNonNull(FieldTable.ECS.owners().get(name), name);
  }
}
