package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class TableTest {
  @Test
  void wordsStandLeftAndNumbersRight() {
    String text = new Table("NAME", "COUNT").row("a", 5).row("long name", 12_345L).text();
    assertThat(text.lines())
        .containsExactly("NAME        COUNT", "a               5", "long name  12,345");
  }

  @Test
  void aTableWithoutRowsIsItsHeading() {
    assertThat(new Table("NAME", "COUNT").text()).isEqualTo("NAME  COUNT");
  }

  @Test
  void aRowHasACellForEachColumn() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Table("NAME", "COUNT").row("a"))
        .withMessageContaining("1 cells for 2 columns");
  }

  @Test
  void theNextPartOfALongTableKeepsTheColumns() {
    Table table = new Table("NAME", "COUNT").row("long name", 5);
    assertThat(table.text()).isEqualTo("NAME       COUNT%nlong name      5".formatted());
    assertThat(table.row("b", 17).text()).isEqualTo("b             17");
  }

  @Test
  void columnsStandStraightBesideWideLettersAndMarks() {
    Table table = new Table("NAME", "WHO").row("東京", "a").row("e\u0301a", "b");
    assertThat(table.text().lines()).containsExactly("NAME  WHO", "東京  a", "e\u0301a    b");
  }

  @Test
  void aCellWritesNoRowOfItsOwn() {
    assertThat(new Table("NAME").row("a\nb\u001b[2J").text().lines())
        .containsExactly("NAME", "a\\x0ab\\x1b[2J");
  }

  @Test
  void onATerminalTheWidestTextGivesWay() {
    Table table = new Table("KEY", "VALUE", "CHANGED AT").row("node/n1", "ü".repeat(90), 12);
    assertThat(Screen.runForCaller(40, table::text).lines())
        .allMatch(line -> line.length() <= 40)
        .last()
        .asString()
        .startsWith("node/n1  üü")
        .endsWith("ü…          12");
  }

  @Test
  void withoutATerminalNothingIsCut() {
    String value = "v".repeat(90);
    assertThat(new Table("VALUE").row(value).text()).endsWith(value);
  }

  @Test
  void emojiAndFullwidthFormsTakeTwoColumns() {
    Table table = new Table("name", "x");
    table.row("🚀Ａ", "a").row("ー。", "b").row("ｱｲｳｴ", "c").row("🇩🇪", "d");

    assertThat(table.text().lines())
        .containsExactly("name  x", "🚀Ａ  a", "ー。  b", "ｱｲｳｴ  c", "🇩🇪    d");
  }
}
