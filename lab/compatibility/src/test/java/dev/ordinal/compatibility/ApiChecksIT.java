package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Value;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Internal;
import java.time.chrono.IsoEra;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checks of the Java API see what they should. */
class ApiChecksIT {
  @Test
  void aShapeHasComponentsSubtypesOrConstants() {
    assertThat(PatternShape.of(OrderId.class).components()).containsExactly("long value");
    assertThat(PatternShape.of(Content.class).cases())
        .containsExactly(Counter.class.getName(), Value.class.getName());
    assertThat(PatternShape.of(IsoEra.class).cases()).containsExactly("BCE", "CE");
  }

  @Test
  void theApiIncludesWhatDocumentedSignaturesExpose() throws Exception {
    assertThat(ExposedTypes.of(Release.last()))
        .contains("dev.ordinal.kit.Policy", "dev.ordinal.client.AccessRule$Grant")
        .contains("dev.ordinal.manager.catalog.Catalog", "dev.ordinal.manager.model.Service")
        .doesNotContain("dev.ordinal.client.StoreClient", "dev.ordinal.server.ServerMain");
  }

  /** Exposes one type in each way. */
  public interface Sample {
    Key promised();

    @Internal
    Value ofAnInternalMethod();

    Backoff ofAnInternalPackage();

    /** An internal type. */
    @Internal
    interface Hidden {}
  }

  @Test
  void whatIsMarkedInternalIsNoPartOfTheApi() {
    assertThat(ExposedTypes.of(List.of(Sample.class)))
        .contains(Sample.class.getName(), Key.class.getName())
        .doesNotContain(
            Value.class.getName(), Backoff.class.getName(), Sample.Hidden.class.getName());
  }
}
