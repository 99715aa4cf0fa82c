package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.fields.FieldTable.Field;
import dev.ordinal.manager.fields.FieldTable.Kind;
import dev.ordinal.manager.fields.FieldTable.Owner;
import dev.ordinal.manager.fields.FieldTable.Row;
import dev.ordinal.manager.fields.FieldTable.Support;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.services.batch.BatchClient;
import software.amazon.awssdk.services.ecs.EcsClient;

/** The table of fields agrees with the SDK's service model and with the manual. */
@ParameterizedClass
@MethodSource("apis")
class FieldTableTest {
  private static final Path MANUAL = Path.of("..", "..", "docs", "containers", "compatibility.md");
  private static final String END = "\n<!-- end -->\n";

  private final List<String> problems = new ArrayList<>();
  private final FieldTable table;
  private final Class<?> client;
  private final String begin;

  FieldTableTest(FieldTable table, Class<?> client, String api) {
    this.table = table;
    this.client = client;
    this.begin = "<!-- generated: " + api + " -->\n";
  }

  static Stream<Arguments> apis() {
    return Stream.of(
        Arguments.of(FieldTable.ECS, EcsClient.class, "Amazon ECS"),
        Arguments.of(FieldTable.BATCH, BatchClient.class, "AWS Batch"));
  }

  @Test
  void everyOperationAndFieldOfTheServiceModelWorksIsKeptOrIsRefused() throws Exception {
    SortedMap<String, SdkPojo> requests = new TreeMap<>();
    for (Method method : client.getMethods()) {
      Class<?> type = method.getParameterCount() == 1 ? method.getParameterTypes()[0] : void.class;
      if (SdkRequest.class.isAssignableFrom(type)) {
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
  void everyRefusalSaysWhy() {
    assertThat(table.rows())
        .filteredOn(row -> row.support() == Support.REFUSED)
        .allMatch(row -> !row.note().isEmpty());
  }

  @Test
  void theManualShowsTheTable() throws IOException {
    String present = Files.readString(MANUAL);
    assertThat(present).containsSubsequence(begin, END);
    int start = present.indexOf(begin) + begin.length();
    StringBuilder page = new StringBuilder(present.substring(0, start));
    String section = "";
    for (Row row : table.rows()) {
      if (!row.section().equals(section)) {
        section = row.section();
        page.append("\n### " + section + "\n\n");
        page.append("| operation or object | fields | support | note |\n|---|---|---|---|\n");
      }
      page.append(line(row));
    }
    page.append(present.substring(present.indexOf(END, start)));
    if (System.getProperty("ordinal.regenerate") != null) {
      Files.writeString(MANUAL, page);
    }
    assertThat(MANUAL)
        .as("%s is stale; run this test with -Dordinal.regenerate", MANUAL)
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

  private Owner owner(String name) {
    return Objects.requireNonNull(table.owners().get(name), name);
  }

  private List<String> named(Kind... kinds) {
    return table.owners().values().stream()
        .filter(owner -> Stream.of(kinds).anyMatch(owner.kind()::equals))
        .map(Owner::name)
        .toList();
  }
}
