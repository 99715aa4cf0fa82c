package dev.ordinal.ecscli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a project's files are found and combined. Runs without Docker Compose. */
class ComposeProjectTest {
  private static final String WEB = "services: {web: {image: any}}";

  @Test
  void theNameComesFromVariablesThenTheFileThenTheFolder() {
    assertThat(new Site().project().name()).isEqualTo("site");
    Site site = Site.of("name: Shop-${TAG}\n" + WEB);
    assertThat(site.project().name()).isEqualTo("shop-127");
    assertThat(site.project().replacedName()).contains("site");
    assertThat(site.file(".env", "COMPOSE_PROJECT_NAME=env").project().name()).isEqualTo("env");
    assertThat(site.variable("COMPOSE_PROJECT_NAME", "shell").project().name()).isEqualTo("shell");
  }

  @Test
  void anOverrideFileIsReadUnlessFilesAreNamed() {
    Site site =
        Site.of(WEB)
            .file("docker-compose.override.yml", "services: {web: {image: override}}")
            .file("sub/last.yml", "services: {web: {image: last, volumes: ['./a:/a']}}");
    assertThat(site.container().image()).isEqualTo("override");
    assertThat(site.project("compose.yaml").read().definition().containerDefinitions())
        .extracting(ContainerDefinition::image)
        .containsExactly("any");
    Definition both = site.project("compose.yaml", "sub/last.yml").read().definition();
    assertThat(both.volumes())
        .containsExactly(new Volume("volume-0", new Volume.Host("/srv/site/a")));
    assertThat(site.file(".env", "COMPOSE_FILE=compose.yaml:sub/last.yml").read().definition())
        .isEqualTo(both);
  }

  @Test
  void ofTwoUsualFilesThatOfEarlierReleasesIsUsedAndNamed() {
    Site site = Site.of(WEB).file("docker-compose.yml", "services: {web: {image: old}}");
    assertThat(site.container().image()).isEqualTo("old");
    assertThat(site.read().notes()).singleElement().asString().contains("using docker-compose.yml");
    assertThatThrownBy(new Site()::read).hasMessageContaining("/srv/site has none of");
  }

  @Test
  void numbersAndHashesStayAsWritten() {
    assertThat(
            Site.withKeys("environment: {A: 1.10, B: 1234e56, C: 0123, D: 2001-01-01}")
                .environment())
        .isEqualTo(Map.of("A", "1.10", "B", "1234e56", "C", "0123", "D", "2001-01-01"));
  }

  @Test
  void dotEnvFillsInWhatTheShellLacksAndUnsetVariablesAreNamed() {
    Site site =
        Site.withKeys("environment: ['A=${TAG} ${PW} ${NONE:-${PW}} ${MISSING}']")
            .file(".env", "TAG=file\nPW='se$ret'");
    assertThat(site.environment()).containsOnly(entry("A", "1.27 se$ret se$ret "));
    assertThat(site.read().notes()).singleElement().asString().endsWith("are empty: MISSING");
  }

  @Test
  void noMessageHasAPartOfAPassword() {
    Site site = Site.withKeys("env_file: a.env");
    assertThat(site.file("a.env", "PW=pa$word9").read().notes())
        .singleElement()
        .asString()
        .contains("PW in /srv/site/a.env", "single quotes")
        .doesNotContain("word9");
    assertThatThrownBy(site.file("a.env", "PW=pa${word 9}")::read)
        .hasMessageContaining("a.env: line 1")
        .hasMessageNotContaining("word");
  }

  @Test
  void profilesSelectServices() {
    Site site = Site.of("services: {web: {image: any, profiles: [a, b]}}");
    assertThatThrownBy(site::read).hasMessageContaining("choose one with --profile");
    assertThat(site.variable("COMPOSE_PROFILES", "c,b").container().name()).isEqualTo("web");
  }

  @Test
  void aMistakeNamesItsFileAndLineButNoValue() {
    assertThatThrownBy(Site.of(WEB).file(".env", "A=1\n\nPW=\"secret\n")::read)
        .hasMessage("/srv/site/.env: line 3: the quote \" is not closed");
    assertThatThrownBy(Site.of(WEB).file(".env", "MY NAME=1")::read)
        .hasMessageContaining("line 1: expected NAME=VALUE");
    assertThatThrownBy(Site.withKeys("env_file: none.env")::read)
        .hasMessage("env_file of service web: there is no file /srv/site/none.env");
    assertThatThrownBy(Site.withKeys("image: again")::read)
        .hasMessage("/srv/site/compose.yaml: line 4 repeats the key image");
    assertThatThrownBy(Site.of("services:\n\tweb: {image: any}")::read)
        .hasMessageContainingAll("line 2", "has a tab");
  }

  @Test
  void whatWouldGrowWithoutEndIsRefused() {
    assertThatThrownBy(Site.withKeys("extends: web")::read).hasMessageContaining("in a cycle");
    assertThatThrownBy(Site.withKeys("extends: {file: compose.yaml, service: web}")::read)
        .hasMessageContaining("in a cycle");
    assertThatThrownBy(Site.of("include: [compose.yaml]")::read).hasMessageContaining("in a cycle");
    assertThatThrownBy(Site.withKeys("ports: [1-65535]")::read).hasMessageContaining("1000 ports");
    assertThatThrownBy(Site.withKeys("user: " + "${A:-".repeat(99) + "}".repeat(99))::read)
        .hasMessageContaining("nested 32 deep");
    assertThatThrownBy(Site.of(WEB).file(".env", "A=a\n" + "A=$A$A\n".repeat(99))::read)
        .hasMessageContaining("expand to at most");
  }

  @Test
  void tabsSeparateAsSpacesDo() {
    for (String keys :
        List.of(
            "user:\tme",
            "user: me\t",
            "user: 'me'\t# c",
            "user: me\ndns:\t\n  - a",
            "user: me\ndns: [a,\tb]")) {
      assertThat(Site.withKeys(keys).container().user()).as(keys).isEqualTo("me");
    }
  }

  @Test
  void longValuesNeedNoDeepStack() {
    Site site =
        Site.withKeys("command: echo \"" + "\\\"a".repeat(50_000) + "😀\"")
            .file(".env", "# a comment\n".repeat(50_000));
    assertThat(site.container().command()).hasSize(2);
  }
}
