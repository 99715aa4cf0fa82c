package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A review can name anything, but only names that Kubernetes allows may become keys. */
class ChargeTest {
  @ParameterizedTest
  @CsvSource({
    "shop, web-1.a, 0f-3c, n1.example, true",
    "shop, web, 0f-3c, '', true",
    "shop, a/b, 0f-3c, n1, false",
    "'', web, 0f-3c, n1, false",
    "shop, web, 0f/3c, n1, false",
    "shop, web, '', n1, false",
    "shop, web, 0f-3c, n1/x, false",
    "shop, .., 0f-3c, n1, false"
  })
  void eachNameMustBeOnePartOfAKey(
      String namespace, String name, String uid, String node, boolean isValid) {
    var charge = new Charge(new PodName(namespace, name), uid, node, Amounts.NONE, Charge.SETTLED);
    assertThat(charge.isValid()).isEqualTo(isValid);
  }
}
