package dev.ordinal.demo.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CsvTableTest {
  private static final String CLEAN = "name,cpu,note\na,12000,\"1,5|x;y\"\nb,7,\u00fc\n";
  private static final List<String> COLUMNS = List.of("name", "cpu");

  @ParameterizedTest
  @MethodSource("spellings")
  void everySpellingOfATableReadsTheSame(String what, byte[] file) throws IOException {
    assertThat(read(file)).as(what).isEqualTo(read(CLEAN));
  }

  private static Stream<Object[]> spellings() {
    String semicolons = "name;cpu;note\na;12000;\"1,5|x;y\"\nb;7;\u00fc\n";
    String tabs = "name\tcpu\tnote\na\t12000\t1,5|x;y\nb\t7\t\u00fc\n";
    Map<String, byte[]> files = new TreeMap<>();
    files.put("byte order mark", utf8("\uFEFF" + CLEAN));
    files.put("UTF-16 with tabs", ("\uFEFF" + tabs).getBytes(StandardCharsets.UTF_16LE));
    files.put("UTF-16, big end first", ("\uFEFF" + CLEAN).getBytes(StandardCharsets.UTF_16BE));
    files.put("semicolons", utf8(semicolons));
    files.put("tabs", utf8(tabs));
    files.put("declared semicolon", utf8("\uFEFFsep=;\r\n" + semicolons));
    files.put("declared comma", utf8("SEP=,\n" + CLEAN));
    files.put("declared tab", utf8("sep=\t\n" + tabs));
    files.put(
        "another declared separator",
        utf8("sep=|\nname|cpu|note\na|12000|\"1,5|x;y\"\nb|7|\u00fc"));
    files.put("Windows line ends", utf8(CLEAN.replace("\n", "\r\n")));
    files.put(
        "header as people write it",
        utf8(CLEAN.replace("name,cpu,note", " Name ,CPU\u00a0, Note")));
    files.put(
        "blanks around values", utf8(CLEAN.replace("12000", " 12000 ").replace("b,", " b ,")));
    files.put("decimals", utf8(CLEAN.replace("12000", "12000.0").replace("7", "7.00")));
    files.put("scientific", utf8(CLEAN.replace("12000", "1.2000E+04")));
    files.put("wide digits", utf8(CLEAN.replace("7", "\uFF17")));
    files.put("decimal comma", utf8(semicolons.replace("12000", "12000,0")));
    files.put("grouped by blanks", utf8(CLEAN.replace("12000", "12\u202f000")));
    files.put("grouped, with decimals", utf8(semicolons.replace("12000", "12.000,00")));
    files.put("empty rows", utf8(CLEAN.replace("\n", "\n\n,,\n")));
    files.put("title", utf8("Racks of 2026, east\n\n" + CLEAN));
    files.put("title in a spreadsheet", utf8("Racks;;\n;;\n" + semicolons));
    files.put("empty columns at the end", utf8(CLEAN.replace("\n", ",,\n")));
    return files.entrySet().stream().map(file -> new Object[] {file.getKey(), file.getValue()});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"1,000\"     | cpu: '1,000' can mean thousands or decimals; write the number without ','",
        "1.500         | cpu: '1.500' can mean thousands or decimals; write the number without '.'",
        "1.5           | cpu: '1.5' is not allowed; it must be an integer from 0 to 99999",
        "1.2E+04       | cpu: '1.2E+04' is not allowed; it must be an integer from 0 to 99999",
        "\"12,00,000\" | cpu: '12,00,000' is not allowed",
      })
  void aValueThatIsNotClearIsRefusedWithPlaceAndCause(String value, String message) {
    assertThatThrownBy(() -> read("name,cpu,note\na,%s,\n".formatted(value)))
        .isInstanceOf(MalformedCsvException.class)
        .hasMessageStartingWith("t line 2, column " + message);
  }

  @Test
  void aNumberThatFallsApartAtItsCommaIsRefused() {
    assertThatThrownBy(() -> read("name,cpu,note\na,1,000,\n"))
        .isInstanceOf(MalformedCsvException.class)
        .hasMessageStartingWith("t line 2: the row has 4 fields, and the header 3");
  }

  @Test
  void aFileInAnotherEncodingIsRefusedWithItsLine() {
    assertThatThrownBy(() -> read(CLEAN.getBytes(Charset.forName("windows-1252"))))
        .isInstanceOf(MalformedCsvException.class)
        .hasMessageContaining("t line 3")
        .hasMessageContaining("save the file as UTF-8");
  }

  /** The rows behind it would be missing. */
  @Test
  void aQuoteThatIsNotClosedIsRefused() {
    assertThatThrownBy(() -> read("name,cpu,note\na,1,\"x\nb,2,y\nc,3,z\n"))
        .isInstanceOf(MalformedCsvException.class)
        .hasMessage("t line 2: a quote is not closed");
  }

  @Test
  void aRowThatLooksLikeACommentIsRefusedAndACommentIsNot() throws IOException {
    assertThat(
            read("# name,cpu,note\nname,cpu,note\n# the first, one,\n#b,7,x\na,1,\"x\ny\"\n,,\n"))
        .containsExactly("a 1 x\ny");
    assertThatThrownBy(() -> read("name,cpu,note\na,1,\n#2,2,y\n"))
        .isInstanceOf(MalformedCsvException.class)
        .hasMessageStartingWith("t line 3: a line that begins with # is a comment");
  }

  @Test
  void twoColumnsOfOneNameAreRefused() {
    assertThatThrownBy(() -> read("name,cpu,CPU\na,1,2\n"))
        .isInstanceOf(MalformedCsvException.class)
        .hasMessageContaining("t line 1: two columns are called CPU");
  }

  private static List<String> read(String text) throws IOException {
    return read(utf8(text));
  }

  private static List<String> read(byte[] file) throws IOException {
    return CsvTable.read(
        "t",
        file,
        COLUMNS,
        row -> row.text("name") + " " + row.integer("cpu", 0, 99_999) + " " + row.text("note"));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
