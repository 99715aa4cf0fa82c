package dev.ordinal.cli.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.cli.WrongTypes;
import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowLinesTest {
  /** In UTF-16, U+010A and U+0A01 have the byte of a line feed. */
  private static final String TEXT =
      "\r\n{\"key\": \"\u010a\u0a01\", \"value\": {\"base64\": \"/wA=\"}}\r\n \n"
          + "{\"key\": {\"text\": \"c\"}, \"counter\": {\"value\": 1, \"low\": 0, \"high\": 2}}";

  private static List<RowLines.Line> read(byte[] file) throws IOException {
    List<RowLines.Line> lines = new ArrayList<>();
    RowLines.read("f", new ByteArrayInputStream(file), key -> key, lines::add);
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void filesAreReadAsEditorsSaveThem(Charset charset) throws IOException {
    boolean needsMark = !charset.equals(StandardCharsets.UTF_8);
    for (String mark : needsMark ? List.of("\ufeff") : List.of("", "\ufeff")) {
      assertThat(read((mark + TEXT).getBytes(charset)))
          .containsExactly(
              new RowLines.Line(
                  Key.of("\u010a\u0a01"),
                  Stored.of(Value.of(new byte[] {-1, 0})),
                  false,
                  OptionalLong.empty()),
              new RowLines.Line(
                  Key.of("c"), Stored.of(new Counter(1, 0, 2)), false, OptionalLong.empty()));
      assertThat(read(mark.getBytes(charset))).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "a=1|invalid JSON at column",
        "{'key':'a','value':'1'} {}|invalid JSON",
        "{'key':'a','key':'b','value':'1'}|invalid JSON",
        "[]|must be a JSON object",
        "{'key':'a'}|one of value, counter and pool",
        "{'key':'a','value':'','pool':{'capacity':{}}}|one of value, counter and pool",
        "{'key':'a','pool':{}}|'capacity' must be a JSON object",
        "{'key':'a','pool':{'capacity':{'cpu':-1}}}|cpu must not be negative",
        "{'key':'a','pool':{'capacity':{'cpu':0.5}}}|'cpu' as a whole number",
        "{'key':'a','pool':{'capacity':{},'closed':1}}|true or false",
        "{'key':'a','pool':{'capacity':{}},'allocations':[]}|only a line with a value",
        "{'key':'a','value':'','allocations':{}}|a list of at most 32",
        "{'key':'a','value':'','allocations':[{'amounts':{}}]}|the pool must be a string",
        "{'key':'a','value':'1','ttl':5}|no field 'ttl'",
        "{'key':'a','value':'',"
            + "'allocations':[{'pool':'n','amounts':{'c':1},'kind':'reservation'}]}|must end",
        "{'key':'a','value':'',"
            + "'allocations':[{'pool':'n','amounts':{'c':1},'kind':'name'}]}|have amounts",
        "{'key':'a','value':'','allocations':[{'pool':'n','kind':'forced'}]}|'kind' must be",
        "{'key':'a','value':'','ttlMillis':0}|at least 1",
        "{'key':'a','value':'','ttlMillis':1,'expires':false}|cannot have",
        "{'key':'a','pool':{'capacity':{}},'expires':true}|only a line with a value",
        "{'key':'a','pool':{'capacity':{},'reserved':{'c':1}}}|must include 'reserved'",
        "{'key':'a','pool':{'capacity':{'c':1},'exclusive':true}}|is a name",
        "{'key':'a','value':1}|the value must be a string",
        "{'key':'','value':'1'}|key",
        "{'key':'a','value':'\\ud800'}|half of a surrogate pair",
        "{'key':{'base64':'?'},'value':'1'}|the key is not valid Base64",
        "{'key':'a','counter':{'value':1.5,'low':0,'high':2}}|'value' as a whole number",
        "{'key':'a','counter':{'value':3,'low':0,'high':2}}|3",
        "{'key':'a','value':'lease 7, lock 0123456789abcdef'}|is a held lock",
        "{'key':'ordinal.access/x','value':''}|cannot be imported",
        "{'key':'\u00fc','value':''}|not text in UTF-8"
      })
  void aWrongLineIsRefusedWithItsNumber(String line, String cause) {
    byte[] file = ("\n\n" + line.replace('\'', '"')).getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> read(file))
        .hasMessageStartingWith("f line 3: ")
        .hasMessageContaining(cause);
  }

  @Test
  void onlyAHundredInvalidLinesAreListed() {
    assertThatThrownBy(() -> read("x\n".repeat(500).getBytes(StandardCharsets.UTF_8)))
        .isInstanceOfSatisfying(
            RowLines.InvalidLines.class,
            invalid ->
                assertThat(invalid.problems())
                    .hasSize(101)
                    .last()
                    .asString()
                    .contains("not checked"));
  }

  @Test
  void aPoolThatTheStoreWouldRefuseIsFoundBeforeAnImport() throws IOException {
    String text = "{\"key\":\"%s\",\"pool\":{\"capacity\":{\"n\":1}}}".formatted("k".repeat(2046));
    RowLines.Line line = read(text.getBytes(StandardCharsets.UTF_8)).getFirst();

    assertThatThrownBy(() -> PoolLimits.check(line)).hasMessageContaining("2,048");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'key':'a','counter':{'value':1,'low':0,'high':2},'modifiedAt':1}",
        "{'key':'a','value':'','expires':true,"
            + "'allocations':[{'pool':'n','amounts':{'c':1},'kind':'reservation'}]}",
        "{'key':'a','pool':{'capacity':{'c':1},'used':{'c':1},'reserved':{'c':1},'allocations':1,"
            + "'closed':true,'overcommitted':false,'exclusive':false}}"
      })
  void everyWrongTypeInEveryFieldIsRefused(String line) throws IOException {
    assertThat(read(line.replace('\'', '"').getBytes(StandardCharsets.UTF_8))).hasSize(1);
    for (WrongTypes.Variant wrong : WrongTypes.of(line)) {
      assertThatThrownBy(() -> read(wrong.json().getBytes(StandardCharsets.UTF_8)), "%s", wrong)
          .hasMessageContaining("is " + wrong.value());
    }
  }

  @Test
  void aLineWithoutAnEndIsRefused() {
    assertThatThrownBy(() -> read(new byte[14 << 20]))
        .hasMessageContaining("line 1: a line has at most");
  }

  @Test
  void aDamagedFileIsReadOrRefusedWithALineNumber() {
    long seed = Long.getLong("ordinal.seed", 1);
    Random random = new Random(seed);
    for (int i = 0; i < 2000; i++) {
      byte[] file = TEXT.getBytes(i % 4 == 0 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
      file[random.nextInt(file.length)] = file[random.nextInt(file.length)];
      try {
        assertThat(read(file)).as("-Dordinal.seed=%d", seed).hasSize(2);
      } catch (IOException refusal) {
        assertThat(refusal.getMessage()).as("-Dordinal.seed=%d", seed).startsWith("f line ");
      }
    }
  }
}
