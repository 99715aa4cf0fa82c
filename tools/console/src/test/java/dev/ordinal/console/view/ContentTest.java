package dev.ordinal.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.console.view.Comparison.Field;
import dev.ordinal.proto.store.v1.Allocation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What pages show of a row, and of the difference between two. */
class ContentTest {
  private static final Key KEY = Key.of("k");

  @Test
  void aLongValueIsCutAndSaysSo() {
    ShownContent shown = ShownContent.of(row("x".repeat(1_000)), ShownContent.BRIEF);

    assertThat(shown.text()).isEqualTo("x".repeat(ShownContent.BRIEF));
    assertThat(shown.bytes()).isEqualTo(1_000);
    assertThat(shown.cut()).isTrue();
  }

  @Test
  void textKeepsItsLinesButNothingInvisible() {
    assertThat(whole(row("one\r\n  two\n\tthree \\x0a\033")).text())
        .isEqualTo("one\n  two\n\tthree \\x5cx0a\\x1b");
  }

  @Test
  void aReservationIsNoUse() {
    ShownPool shown =
        shownPool("cpu=14000/8000 memory=5/9223372036854775807 allocations=2 reserved:cpu:8000");

    assertThat(shown.dimensions())
        .containsExactly(
            new ShownPool.Dimension("cpu", "6000", "8000", "0", "8000"),
            new ShownPool.Dimension("memory", "5", "0", null, null));
    assertThat(shown.reserved()).isTrue();
    assertThat(shown.overcommitted()).isFalse();
  }

  @Test
  void aPoolShowsItsLabelsWithoutSecrets() {
    assertThat(shownPool("cpu=0/1 allocations=0 label:token:hunter2 label:zone:a").labels())
        .isEqualTo(Map.of("token", "(hidden)", "zone", "a"));
  }

  @Test
  void aPoolChangesFieldByField() {
    assertThat(
            fields(
                pool("cpu=1/4 memory=0/8 allocations=1 label:zone:a"),
                pool("cpu=6/4 memory=0/8 allocations=3 reserved:cpu:4 label:zone:b closed")))
        .containsExactly(
            new Field("cpu in use", "1", "2"),
            new Field("cpu reserved", null, "4"),
            new Field("allocations", "1", "3"),
            new Field("state", "open", "closed"),
            new Field("label zone", "a", "b"));
  }

  @Test
  void aMoveIsAChangeAndSoIsTheEndOfAReservation() {
    assertThat(Comparison.differ(holding("a", false), holding("b", false))).isTrue();
    assertThat(fields(holding("a", false), holding("b", false)))
        .containsExactly(new Field("(allocations)", "a: cpu=1", "b: cpu=1"));
    assertThat(fields(holding("a", true), holding("a", false)))
        .containsExactly(new Field("(allocations)", "a: cpu=1 (reserved)", "a: cpu=1"));
  }

  @Test
  void everyDifferenceOfTwoValuesHasAField() {
    List<Row> all =
        List.of(
                "{}",
                "[]",
                "{ }",
                "{'a':1}",
                "{'a':'1'}",
                "{'a':1.0}",
                "{'a':1.00}",
                "{'a':{}}",
                "{'a':[]}",
                "{'a':null}",
                "{'a':1,'b':2}",
                "{'b':2,'a':1}",
                "{'token':'a'}",
                "{'token':'b'}",
                "password=a",
                "password=b",
                "a\n",
                "a\r\n",
                "",
                "a",
                "{'value':'a'}")
            .stream()
            .map(ContentTest::json)
            .toList();
    for (Row before : all) {
      for (Row after : all) {
        assertThat(fields(before, after).isEmpty())
            .as("%s and %s", before, after)
            .isEqualTo(before.equals(after));
      }
    }
  }

  @Test
  void aHiddenChangeIsNamedBesideAVisibleOne() {
    assertThat(
            fields(
                json("{'n':1,'token':'a','secret':'c'}"), json("{'n':2,'token':'b','secret':'c'}")))
        .containsExactly(
            new Field("n", "1", "2"), new Field("token", "(hidden)", "(hidden, and different)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "['%s']"})
  void longTextsAreShownWhereTheyDiffer(String form) {
    String same = "€".repeat(300_000);
    Field field = fields(json(form.formatted(same + 1)), json(form.formatted(same + 2))).getFirst();

    assertThat(field.before()).matches("…€+1");
    assertThat(field.after()).matches("…€+2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-----BEGIN PRIVATE KEY----- hunter2",
        "postgres://app:hunter2@db/x",
        "{'url':'postgres://app:hunter2@db/x'}",
        "{'dsn':'host=db password=hunter2'}",
        "['DB_PASSWORD=hunter2']",
        "{'name':'DB_PASSWORD','value':'hunter2'}",
        "{'environment':{'A':'hunter2'}}",
        "{'environment':['A=hunter2']}",
        "{'secrets':{'db':['hunter2']}}",
        "{'tokens':['hunter2']}",
        "tokens=2hunter2",
        "{'password': 'hunter2'"
      })
  void aSecretIsHiddenInItsUsualForms(String text) {
    assertHidden(json(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'healthCheck':{'command':['-a','hunter2']}}",
        "{'dockerLabels':{'a':'hunter2'}}"
      })
  void whatTasksPassToTheirProgramsIsHidden(String text) {
    assertHidden(json(text).withKey(Key.of("ecs/definitions/web/1")));
  }

  private static void assertHidden(Row row) {
    assertThat(whole(row).text()).doesNotContain("hunter2");
    assertThat(whole(row).hides()).isTrue();
    assertThat(Comparison.ofKey(row.key(), null, row).toString()).doesNotContain("hunter2");
  }

  @Test
  void aUsersOrdinaryWordsAreNoSecrets() {
    assertThat(
            List.of(
                json("{'command':['train'],'max_tokens':4096,'options':{'tokenizer':'bpe'}}"),
                row("max_tokens=4096"),
                row("bpe").withKey(Key.of("models/tokenizer"))))
        .noneMatch(row -> whole(row).hides());
  }

  @Test
  void aHugeDocumentMakesASmallDifference() {
    Row huge = row("{\"%s\":[%s0]}".formatted("a".repeat(40_000), "0,".repeat(100_000)));
    Comparison.Entry entry = Comparison.ofKey(KEY, null, huge);
    assertThat(entry.more()).isTrue();
    assertThat(entry.toString()).hasSizeLessThan(4_000);
  }

  private static ShownContent whole(Row row) {
    return ShownContent.of(row, ShownContent.WHOLE);
  }

  private static ShownPool shownPool(String text) {
    return Objects.requireNonNull(whole(pool(text)).pool());
  }

  private static List<Field> fields(Row before, Row after) {
    return Comparison.ofKey(KEY, before, after).fields();
  }

  private static Row row(String value) {
    return Row.of(KEY, Value.of(value), OrderId.of(1));
  }

  /** Single quotes stand for double ones. */
  private static Row json(String value) {
    return row(value.replace('\'', '"'));
  }

  private static Row pool(String text) {
    return RowCodec.row(stored(text).setIsPool(true).build());
  }

  private static Row holding(String pool, boolean reserves) {
    var allocation =
        Allocation.newBuilder()
            .setPool(ByteString.copyFromUtf8(pool))
            .setAmounts("cpu=1")
            .setKind(reserves ? Allocation.Kind.RESERVATION : Allocation.Kind.ORDINARY);
    return RowCodec.row(stored("[1]").addAllocations(allocation).build());
  }

  private static dev.ordinal.proto.store.v1.Row.Builder stored(String value) {
    return dev.ordinal.proto.store.v1.Row.newBuilder()
        .setKey(ByteString.copyFromUtf8("k"))
        .setValue(ByteString.copyFromUtf8(value));
  }
}
