package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageTest {
  private record Asked(Integer maxResults, @Nullable String nextToken) implements Page.Asked {}

  @ParameterizedTest
  @CsvSource({"1, 100, 2", "7, 2, 5", "40, 1, 10", "3, 5, 1000"})
  void thePagesOfASearchAreBoundedAndMissNothing(int every, int size, int readMax) {
    List<String> all = IntStream.range(100, 200).mapToObj(Integer::toString).toList();
    Predicate<String> wanted = item -> Integer.parseInt(item) % every == 0;
    List<String> found = new ArrayList<>();
    Asked asked = new Asked(size, null);
    int pages = 0;
    do {
      String after = asked.after();
      List<String> read = new ArrayList<>();
      Stream<String> rest = all.stream().filter(item -> item.compareTo(after) >= 0).peek(read::add);
      Page<String> page = Page.searching(rest, wanted, readMax, item -> item, asked);
      assertThat(read).hasSizeLessThanOrEqualTo(readMax + 1);
      assertThat(++pages).isLessThanOrEqualTo(all.size());
      found.addAll(page.items());
      asked = new Asked(size, page.nextToken());
    } while (asked.nextToken() != null);
    assertThat(found).isEqualTo(all.stream().filter(wanted).toList());
  }
}
