package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.fields.FieldTable.Field;
import dev.ordinal.manager.fields.FieldTable.Kind;
import dev.ordinal.manager.fields.FieldTable.Owner;
import dev.ordinal.manager.fields.FieldTable.Row;
import dev.ordinal.manager.fields.FieldTable.Support;
import dev.ordinal.testkit.SimulatedCluster;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.services.ecs.EcsClient;
import software.amazon.awssdk.services.ecs.model.EcsRequest;

/** The table of fields agrees with the SDK's service model, with the code, and with the manual. */
class FieldTableTest {
  private static final Path PAGE = Path.of("..", "..", "docs", "containers", "compatibility.md");
  private static final String GENERATED = "<!-- generated: everything below -->\n";

  private final List<String> problems = new ArrayList<>();

  @Test
  void everyOperationAndFieldOfTheServiceModelWorksIsKeptOrIsRefused() throws Exception {
    SortedMap<String, SdkPojo> requests = new TreeMap<>();
    for (Method method : EcsClient.class.getMethods()) {
      Class<?> type = method.getParameterCount() == 1 ? method.getParameterTypes()[0] : void.class;
      if (EcsRequest.class.isAssignableFrom(type)) {
        String name = type.getSimpleName().replaceFirst("Request$", "");
        requests.put(name, (SdkPojo) type.getMethod("builder").invoke(null));
      }
    }
    assertThat(named(Kind.OPERATION, Kind.REPORT, Kind.UNSUPPORTED))
        .containsExactlyElementsOf(requests.keySet());
    named(Kind.OPERATION, Kind.REPORT)
        .forEach(name -> compare(owner(name), Objects.requireNonNull(requests.get(name))));
    assertThat(problems).isEmpty();
  }

  private void compare(Owner owner, SdkPojo model) {
    SortedMap<String, Field> left = new TreeMap<>(owner.fields());
    for (SdkField<?> modelled : model.sdkFields()) {
      String path = owner.name() + "." + modelled.locationName();
      Field field = left.remove(modelled.locationName());
      SdkPojo inner = objectIn(modelled);
      if (field == null) {
        problems.add(path + " has no row");
      } else if (field.support() == Support.WORKS && (inner == null) != (field.object() == null)) {
        problems.add(path + " must name an object exactly if it holds one");
      } else if (inner != null && field.object() != null) {
        compare(owner(field.object()), inner);
      }
    }
    left.values().stream()
        .filter(field -> field.support() != Support.EXTRA)
        .forEach(field -> problems.add(owner.name() + "." + field.name() + " is not in the model"));
  }

  private static @Nullable SdkPojo objectIn(SdkField<?> field) {
    ListTrait list = field.getTrait(ListTrait.class);
    if (list != null) {
      return objectIn(list.memberFieldInfo());
    }
    return field.constructor() == null ? null : field.constructor().get();
  }

  @Test
  void everyFieldThatWorksOrIsKeptIsBoundToARecord() {
    SortedMap<String, Class<?>> types;
    try (SimulatedCluster cluster = SimulatedCluster.start()) {
      types =
          new EcsApi(new ApiContext(cluster.store(), cluster.realm(), cluster::now, 1))
              .requestTypes();
    }
    assertThat(types.keySet()).containsExactlyElementsOf(named(Kind.OPERATION, Kind.REPORT));
    types.forEach((name, type) -> compare(owner(name), type));
    assertThat(problems).isEmpty();
  }

  private void compare(Owner owner, Class<?> type) {
    Map<String, Class<?>> components = components(type);
    for (Field field : owner.fields().values()) {
      Class<?> bound = components.get(field.name());
      if (bound == null && List.of(Support.WORKS, Support.KEPT).contains(field.support())) {
        problems.add(owner.name() + "." + field.name());
      } else if (bound != null && field.object() != null) {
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

  @Test
  void everyRefusalSaysWhy() {
    assertThat(FieldTable.ECS.rows())
        .filteredOn(row -> row.support() == Support.REFUSED)
        .allMatch(row -> !row.note().isEmpty());
  }

  @Test
  void theManualShowsTheTable() throws IOException {
    String present = Files.readString(PAGE);
    assertThat(present).contains(GENERATED);
    StringBuilder page = new StringBuilder(present.substring(0, present.indexOf(GENERATED)));
    page.append(GENERATED);
    String section = "";
    for (Row row : FieldTable.ECS.rows()) {
      if (!row.section().equals(section)) {
        section = row.section();
        page.append("\n## " + section + "\n\n");
        page.append("| operation or object | fields | support | note |\n|---|---|---|---|\n");
      }
      page.append(line(row));
    }
    if (System.getProperty("ordinal.regenerate") != null) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE)
        .as("%s is stale; run this test with -Dordinal.regenerate", PAGE)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(page.toString());
  }

  private static String line(Row row) {
    String support = row.support().name().toLowerCase(Locale.ROOT);
    return "| %s | %s | %s | %s |\n"
        .formatted(
            String.join(", ", row.owners()),
            row.fields().isEmpty()
                ? "the whole operation"
                : row.fields().stream()
                    .map(field -> "`" + field.name() + "`")
                    .collect(Collectors.joining(" ")),
            row.support() == Support.REFUSED ? "**" + support + "**" : support,
            row.note());
  }

  private static Owner owner(String name) {
    return Objects.requireNonNull(FieldTable.ECS.owners().get(name), name);
  }

  private static List<String> named(Kind... kinds) {
    return FieldTable.ECS.owners().values().stream()
        .filter(owner -> Stream.of(kinds).anyMatch(owner.kind()::equals))
        .map(Owner::name)
        .toList();
  }
}
