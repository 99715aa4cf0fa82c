package dev.ordinal.scheduler.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceQueryTest {
  private static final Machine SMALL =
      Machine.with(
              "ecs.instance-type=t2.small", "ecs.availability-zone=us-east-1a", "stack=prod", "ssd")
          .running("service:production", "database");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "attribute:ecs.instance-type matches t2.*",
        "attribute:ecs.availability-zone matches us-east-1.*",
        "attribute:ecs.availability-zone == us-east-1a",
        "attributes:ecs.instance-type matches t2.* and\nattribute:ecs.availability-zone =="
            + " us-east-1a",
        "(attribute:ecs.instance-type in [t2.small, t2.medium]\nor attribute:ecs.instance-type"
            + " matches g2.*) and attribute:ecs.availability-zone != us-east-1d",
        "(attribute:ecs.instance-type == t2.small or attribute:ecs.instance-type == t2.medium)"
            + " and attribute:ecs.availability-zone != us-east-1d",
        "attribute:stack == prod",
        "attribute:stack==prod",
        "attribute:stack equals 'prod' && attribute:ssd exists",
        "task:group == service:production",
        "runningTasksCount == 2",
        "agentVersion < 1.14.5",
        "agentVersion >= 1.9",
        "registeredAt < 2018-02-13",
        "registeredAt == 2018-02-12T13:00:00+01:00",
        "ec2InstanceId in ['i-abcd1234', 'i-wxyx7890']",
        "agentConnected == true",
        "not(attribute:gpu exists)",
        "attribute:gpu !exists",
        "!attribute:gpu exists",
        "attribute:ssd == ''",
        "NOT attribute:stack == test AND runningTasksCount greater_than 1"
      })
  void holdsForASmallMachineInProduction(String query) {
    assertThat(InstanceQuery.parse(query).matches(SMALL)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "attribute:ecs.instance-type =~ g2.*",
        "attribute:ecs.instance-type =~ t2",
        "attribute:stack != prod",
        "attribute:stack !in [prod, test]",
        "attribute:Stack == prod",
        "not(task:group == database)",
        "agentConnected == false",
        "attribute:ecs.instance-type !~ t2.*",
        "registeredAt > 2018-02-12T12:00:00Z",
        "attribute:stack == prod and attribute:stack == test or attribute:stack == dev"
      })
  void doesNotHoldForIt(String query) {
    assertThat(InstanceQuery.parse(query).matches(SMALL)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"attribute:gpu != k80", "attribute:gpu !in [k80]", "attribute:gpu !~ k.*"})
  void whatAnInstanceLacksDiffersFromNothing(String query) {
    assertThat(InstanceQuery.parse(query).matches(SMALL)).isFalse();
    assertThat(InstanceQuery.parse(query).matches(Machine.with("gpu=m60"))).isTrue();
  }

  @Test
  void numbersCompareAsNumbersAndOtherTextsByLetters() {
    assertThat(InstanceQuery.parse("attribute:disks > 9").matches(Machine.with("disks=10")))
        .isTrue();
    assertThat(InstanceQuery.parse("attribute:rack > r2").matches(Machine.with("rack=r10")))
        .isFalse();
  }

  @ParameterizedTest
  @CsvFileSource(resources = "malformed-queries.txt", delimiter = '|', numLinesToSkip = 1)
  void whatIsNoQueryIsToldWhereAndWhy(String text, String message) {
    assertThatThrownBy(() -> InstanceQuery.parse(text))
        .isInstanceOf(MalformedQueryException.class)
        .hasMessage(message);
  }

  @Test
  void noExpressionTakesForever() {
    String endless = "attribute:x =~ '.*" + "(|)".repeat(40) + "x'";
    assertThat(InstanceQuery.parse(endless).matches(Machine.with("x=" + "a".repeat(100))))
        .isFalse();
    assertThatThrownBy(() -> InstanceQuery.parse("(".repeat(1_000)))
        .hasMessage("an expression is at most 50 levels deep");
    assertThatThrownBy(() -> InstanceQuery.parse("a".repeat(2_001)))
        .hasMessage("an expression has at most 2000 characters, this one 2001");
  }
}
