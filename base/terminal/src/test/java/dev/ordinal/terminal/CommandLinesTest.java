package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

class CommandLinesTest {
  private final Program program = new Program();
  private final StringWriter said = new StringWriter();
  private final CommandLine line =
      CommandLines.of(
              program,
              failure -> failure instanceof IOException ? OptionalInt.of(5) : OptionalInt.empty())
          .setErr(new PrintWriter(said));

  @TempDir private Path folder;

  @Command(name = "program")
  static final class Program implements Callable<Integer> {
    @Parameters private List<String> words = new ArrayList<>();

    @Option(names = "--key", preprocessor = FromFile.class)
    private Map<String, String> keys = Map.of();

    @Option(names = "--count")
    private int count;

    @Option(names = "--order")
    private long order;

    private Callable<Integer> work = () -> 0;

    @Override
    public Integer call() throws Exception {
      return work.call();
    }

    @Command(name = "method")
    public int method() throws Exception {
      return work.call();
    }
  }

  @Test
  void wholeNumbersAreTakenUpToTheirLimits() {
    assertThat(line.execute("--count=-2147483648", "--order=9223372036854775807")).isZero();
    assertThat(program.count).isEqualTo(Integer.MIN_VALUE);
    assertThat(program.order).isEqualTo(Long.MAX_VALUE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--count | 10,000 | must be a whole number in digits only",
        "--order | 10k | must be a whole number in digits only"
      })
  void aWrongNumberIsRefusedInPlainWords(String option, String word, String why) {
    assertThat(line.execute(option + "=" + word)).isEqualTo(2);
    assertThat(said.toString()).contains(option, "'" + word + "' " + why);
  }

  @Test
  void aWordThatNamesAFileIsTakenAsItWasTyped() throws IOException {
    String word = "@" + file("other words");
    assertThat(line.execute(word, "@@twice")).isZero();
    assertThat(program.words).containsExactly(word, "@@twice");
  }

  @ParameterizedTest
  @ValueSource(strings = {"id=secret", "\uFEFFid=secret\r\n", "# of the manager\n  id=secret  \n"})
  void anOptionThatPromisesItIsReadFromAFile(String content) throws IOException {
    assertThat(line.execute("--key", "@" + file(content), "word")).isZero();
    assertThat(program.keys).containsExactly(Map.entry("id", "secret"));
    assertThat(program.words).containsExactly("word");
  }

  @Test
  void aFileThatIsNotThereIsNamed() {
    assertThat(line.execute("--key", "@" + folder.resolve("none"))).isEqualTo(2);
    assertThat(said()).contains("there is no file " + folder.resolve("none"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--x\u001b[2J\ncommitted", "--\u202efdp"})
  void whatWasTypedIsQuotedInOneLineOfText(String word) {
    assertThat(line.execute(word)).isEqualTo(2);
    assertThat(said()).startsWith("program: ").doesNotContain(word).contains("\\x");
  }

  @Test
  void aFailureThatPeopleCanMendIsOneLine() {
    program.work =
        () -> {
          throw new NoSuchFileException("a\nb");
        };
    assertThat(line.execute()).isEqualTo(5);
    assertThat(said()).isEqualTo("program: there is no file a\\x0ab");
  }

  @Test
  void aFaultOfTheProgramKeepsItsStoryAndItsTextStaysText() {
    program.work =
        () -> {
          throw new IllegalStateException("a\u001b[2J", new IllegalStateException("b\u001b[2J"));
        };
    assertThat(line.execute()).isEqualTo(70);
    assertThat(said.toString())
        .contains("a\\x1b[2J", "Caused by: java.lang.IllegalStateException: b\\x1b[2J", "\tat ")
        .doesNotContain("\u001b");
  }

  @Test
  void anErrorOfTheMachineIsAFaultToo() {
    program.work =
        () -> {
          throw new StackOverflowError();
        };
    assertThat(line.execute()).isEqualTo(70);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "method"})
  void outOfMemoryHasACodeOfItsOwn(String verb) {
    program.work =
        () -> {
          throw new OutOfMemoryError("Cannot reserve direct buffer memory");
        };
    assertThat(line.execute(verb.isEmpty() ? new String[0] : new String[] {verb})).isEqualTo(137);
    assertThat(said()).contains("out of memory: Cannot reserve");
  }

  @Command(name = "outer")
  static final class Outer {
    private String said = "";

    @Command(name = "inner")
    int inner(
        @Option(names = "--flag") boolean flag,
        @Option(names = "--value") String value,
        @Parameters(arity = "0..*") List<String> words) {
      said = flag + " " + value + " " + words;
      return 0;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "inner --flag --value inner word",
        "--flag inner --value inner word",
        "--value inner --flag inner word",
        "--flag --value=inner inner -- word",
      })
  void optionsMayStandBeforeTheirVerb(String words) {
    Outer outer = new Outer();
    assertThat(CommandLines.of(outer, Failures.NONE_EXPECTED).execute(words.split(" "))).isZero();
    assertThat(outer.said).isEqualTo("true inner [word]");
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("file"), content);
  }

  /** The one line that was said. */
  private String said() {
    assertThat(said.toString().lines()).hasSize(1);
    return said.toString().strip();
  }
}
