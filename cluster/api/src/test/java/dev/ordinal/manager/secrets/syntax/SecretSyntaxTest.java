package dev.ordinal.manager.secrets.syntax;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** References and environment files, as people write them. */
class SecretSyntaxTest {
  private static final String MANAGER = "arn:aws:secretsmanager:eu-west-1:1:secret:";

  @ParameterizedTest
  @CsvSource({
    "db, db,",
    "/prod/db, prod/db,",
    "arn:aws:ssm:eu-west-1:1:parameter/prod/db, prod/db,",
    "arn:aws-cn:ssm:cn-north-1:1:parameter//prod/db, prod/db,",
    "arn:aws:s3:::bucket/app.env, bucket/app.env,",
    MANAGER + "prod/db, prod/db,",
    MANAGER + "prod/db-AbC123, prod/db,",
    MANAGER + "prod/db-AbC123:password::, prod/db, password",
    MANAGER + "prod/db-AbC123::AWSCURRENT:, prod/db,"
  })
  void aReferenceFallsBackToItsPlainName(String text, String name, @Nullable String jsonKey) {
    SecretReference reference = SecretReference.parse(text);
    assertThat(reference.names()).endsWith(name);
    assertThat(reference.jsonKey()).isEqualTo(jsonKey);
  }

  @ParameterizedTest
  @ValueSource(strings = {"db-reader", "db-Reader", "db-prod01", "db-202401"})
  void theWholeArnComesFirstAndAWordIsNotTakenForARandomSuffix(String name) {
    assertThat(SecretReference.parse(MANAGER + name + ":user::").names())
        .containsExactly(MANAGER + name, name);
  }

  @ParameterizedTest
  @CsvSource({
    "/, must not be empty",
    "arn:aws:iam::1:role/x, is not the ARN of a parameter",
    "arn:, is not the ARN of a parameter",
    MANAGER + "db-AbC123::AWSPREVIOUS:, names a version",
    MANAGER + "db-AbC123:::9d4cb84b, names a version"
  })
  void aReferenceThatNothingCanMatchIsRefused(String text, String why) {
    assertThatThrownBy(() -> SecretReference.parse(text)).hasMessageContaining(why);
  }

  @Test
  void anyTextIsParsedOrRefused() {
    List<String> parts =
        List.of(
            MANAGER, "arn:", "aws:", "s3:", "ssm:", ":", "/", "parameter", "-AbC123", "é", "\n");
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String text =
          random.ints(random.nextInt(9), 0, parts.size()).mapToObj(parts::get).collect(joining());
      try {
        SecretReference reference = SecretReference.parse(text);
        assertThat(SecretReference.parse(reference.name()).name())
            .as(text)
            .isEqualTo(reference.name());
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal).as(text).hasMessageContaining("secret");
      }
    }
  }

  @Test
  void anEnvironmentFileKeepsQuotesBlanksAndEqualsSigns() {
    assertThat(EnvironmentFile.parse("# title\r\n\r\nA=1\r\n  B=\"x y\" \nC=a=b#c\nD=\nA=2"))
        .isEqualTo(Map.of("A", "2", "B", "\"x y\" ", "C", "a=b#c", "D", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2", "=hunter2", "export A=hunter2", "A = hunter2"})
  void aMalformedLineIsNamedByItsNumberAlone(String line) {
    assertThatThrownBy(() -> EnvironmentFile.parse("A=1\n" + line))
        .hasMessageStartingWith("line 2 ")
        .hasMessageNotContaining("hunter2");
  }
}
