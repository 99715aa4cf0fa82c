package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Realm;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TaskIdTest {
  /** Copies of a scheduler that disagree would each start the task. */
  @Test
  void theIdOfATaskIsTheSameInEveryLocale() {
    assertThat(idIn(Locale.forLanguageTag("ar-EG-u-nu-arab"))).isEqualTo(idIn(Locale.ROOT));
  }

  private static String idIn(Locale locale) {
    Locale before = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, locale);
    try {
      return new Scheduler.Identity("own", new Realm("us-east-1", "012345678910"), "default")
          .taskId("web", 7);
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, before);
    }
  }
}
