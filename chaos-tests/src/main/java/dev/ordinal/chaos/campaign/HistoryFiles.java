package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.ListHistoryText;
import dev.ordinal.chaos.history.RegisterCall;
import dev.ordinal.chaos.history.RegisterJudge;
import dev.ordinal.chaos.history.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Writes a history in the formats of other checkers (chaos-tests/README.md). */
final class HistoryFiles {

  private HistoryFiles() {}

  /**
   * A line of {@code registers.jsonl}.
   *
   * @param ended null without an answer
   * @param refused whether it never happened, because the store refused it
   */
  private record Line(
      String register,
      int client,
      long began,
      @Nullable Long ended,
      String call,
      @Nullable String expected,
      @Nullable String value,
      boolean refused) {
    static Line of(String register, RegisterCall call) {
      Span span = call.span();
      return new Line(
          register,
          span.client(),
          span.began(),
          span.ended() == Span.NEVER ? null : span.ended(),
          call.anything() ? "write" : "swap",
          call.expected(),
          call.next(),
          call.refused());
    }
  }

  /** {@code NAME.lists.edn} and {@code NAME.registers.jsonl}. */
  static void write(Path folder, String name, History history) throws IOException {
    Files.write(folder.resolve(name + ".lists.edn"), ListHistoryText.lines(history));
    List<String> lines = new ArrayList<>();
    RegisterJudge.calls(history)
        .forEach((register, calls) ->
            calls.forEach(call ->
                lines.add(JsonMapper.shared().writeValueAsString(Line.of(register, call)))));
    Files.write(folder.resolve(name + ".registers.jsonl"), lines);
  }
}
