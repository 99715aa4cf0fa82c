package dev.ordinal.manager.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SandboxRulesTest {
  private static Optional<String> objection(String ofTask, String ofContainer) {
    String json =
        """
        {'taskDefinitionArn':'a','family':'f','revision':1,%s
         'containerDefinitions':[{%s'name':'c','image':'i','cpu':0}]}
        """
            .formatted(ofTask, ofContainer)
            .replace('\'', '"');
    return SandboxRules.objection(
        "exams", Sandbox.USUAL, Times.MILLIS.mapper().readValue(json, TaskDefinition.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'user':'root' | user root
          'user':'0' | user 0
          'user':'00' | user 00
          'user':'4294967296' | user 4294967296
          'user':'app' | user app
          'user':'1000:0' | user 1000:0
          'privileged':true | privileged
          'readonlyRootFilesystem':false | readonlyRootFilesystem
          'linuxParameters':{'capabilities':{'add':['CHOWN']}} | capabilities.add CHOWN
          'linuxParameters':{'devices':[{'hostPath':'/dev/sda'}]} | devices
          'linuxParameters':{'sharedMemorySize':129} | sharedMemorySize above 128 MiB
          'linuxParameters':{'tmpfs':[{'containerPath':'/a','size':129}]} | tmpfs above 128 MiB
          'linuxParameters':{'tmpfs':[{'containerPath':'/a','size':0}]} | tmpfs above 128 MiB
          'linuxParameters':{'maxSwap':1} | maxSwap
          'dockerSecurityOptions':['seccomp=unconfined'] | dockerSecurityOptions
          'portMappings':[{'containerPort':80,'hostPort':0}] | portMappings
          'links':['db'] | links
          'dnsServers':['192.0.2.1'] | dnsServers
          'mountPoints':[{'sourceVolume':'v','containerPath':'/v'}] | mountPoints without readOnly
          'volumesFrom':[{'sourceContainer':'d'}] | volumesFrom
          'ulimits':[{'name':'nproc','softLimit':1,'hardLimit':257}] | ulimits nproc above 256
          'ulimits':[{'name':'core','softLimit':0,'hardLimit':-1}] | ulimits core
          'logConfiguration':{'logDriver':'local','options':{'max-size':'9g'}} | options of log
          'logConfiguration':{'logDriver':'syslog'} | logDriver syslog
          """)
  void aContainerThatAsksForMoreIsRefusedByTheField(String field, String reason) {
    assertThat(objection("", field + ",").orElseThrow()).contains("share exams", "f:1", reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'networkMode':'bridge' | networkMode bridge
          'networkMode':'awsvpc' | networkMode awsvpc
          'networkMode':'host' | networkMode host
          'pidMode':'task' | pidMode task
          'ipcMode':'host' | ipcMode host
          'ephemeralStorage':{'sizeInGiB':21} | ephemeralStorage
          'volumes':[{'name':'v','host':{'sourcePath':'/'}}] | host.sourcePath
          'volumes':[{'name':'v','dockerVolumeConfiguration':{'autoprovision':true}}] | autoprov
          """)
  void aTaskThatAsksForMoreIsRefusedByTheField(String field, String reason) {
    assertThat(objection(field + ",", "").orElseThrow()).contains(reason);
  }

  @Test
  void aDefinitionThatSaysNothingOrAsksForLessPasses() {
    assertThat(objection("", "")).isEmpty();
    assertThat(
            objection(
                "'networkMode':'none',",
                """
                'user':'1000:1000','readonlyRootFilesystem':true,
                'mountPoints':[{'sourceVolume':'v','containerPath':'/v','readOnly':true}],
                'linuxParameters':{'capabilities':{'drop':['ALL']},
                  'tmpfs':[{'containerPath':'/work','size':128}]},
                """))
        .isEmpty();
  }
}
