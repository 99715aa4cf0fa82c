package dev.ordinal.replay.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvTraceTest {
  private static final String HEADER = "name,cpu_milli,memory_mib,num_gpu,gpu_milli";

  private final Path folder;

  CsvTraceTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void aSpreadsheetGivesTimesClassesAndPriorities() throws IOException {
    Trace trace =
        read(
            """
            \uFEFFName;CPU Milli;Memory MiB;Num GPU;GPU Milli;QoS;Priority;\
            Creation Time;Deletion Time\r
            late;1;1;;;LS;;20;\r
            early;1;1;1;500;BE;-3;10;15\r
            """);

    assertThat(trace.tasks())
        .extracting(
            TraceTask::taskClass, TraceTask::priority, TraceTask::arrival, TraceTask::duration)
        .containsExactly(tuple("BE", -3, 10_000L, 5_000L), tuple("LS", 2, 20_000L, Trace.NEVER));
    assertThat(trace.notes()).isEmpty();
  }

  @Test
  void missingTimesAndImpossibleTasksAreNamed() throws IOException {
    Trace trace = read(HEADER + "\nsmall,1,1,0,0\nhuge,1,1,2,1000\n");

    assertThat(trace.tasks()).extracting(TraceTask::name).containsExactly("small");
    assertThat(String.join(" ", trace.notes())).contains("creation_time", "deletion_time", "huge");
  }

  @Test
  void fieldsThatChangeNothingAreCounted() throws IOException {
    Trace trace =
        read(
            HEADER
                + """
                ,gpu_spec,share,creation_time,scheduled_time
                a,1,1,0,500,,x.y,1,1
                b,1,1,1,500,T4|K80,x_y,1,9
                c,1,1,0,0,,,1,
                """);

    assertThat(String.join(" ", trace.notes()))
        .contains(
            "num_gpu is 0: 1, the first being a.",
            "until scheduled_time: 1, the first being b.",
            "as long as they existed: 1, the first being c.",
            "column model: K80.",
            "'x.y' and 'x_y' count as one share");
  }

  @Test
  void anEndBeforeTheArrivalIsRefusedWithItsPlace() {
    assertThatThrownBy(() -> read(HEADER + ",creation_time,deletion_time\na,1,1,0,0,20,19\n"))
        .hasMessageContainingAll("line 2, column deletion_time", "'19'", "from 20");
  }

  @Test
  void spellingsOfAClassAreOneClass() throws IOException {
    assertThat(read(HEADER + ",qos\na,1,1,0,0,LS\nb,1,1,0,0,ls\nc,1,1,0,0,ＬＳ\n").tasks())
        .extracting(TraceTask::taskClass)
        .containsOnly("LS");
  }

  @Test
  void furtherColumnsBecomeTagsAndAttributesOrAreNamed() throws IOException {
    Trace trace =
        CsvTrace.read(
            Files.writeString(
                folder.resolve("nodes.csv"),
                "sn,cpu_milli,memory_mib,gpu,model,rack,ecs.os-type\nn,9,9,1,T4,r1,x"),
            Files.writeString(
                folder.resolve("pods.csv"),
                HEADER
                    + ",Net,Speed t4,speed_K80,note,ordinal:share\n"
                    + "a,1,1,0,0,vgg,\"0,5\",,why?,x"));

    assertThat(trace.instances().getFirst().attributes()).contains(Attribute.of("rack", "r1"));
    assertThat(trace.tasks().getFirst().terms().tags())
        .containsExactly(new Tag("Net", "vgg"), new Tag("speed_T4", "0.5"));
    assertThat(String.join(" ", trace.notes()))
        .contains("out: ecs.os-type.", "out: note, ordinal:share.", "speed_K80 names no model");
    assertThatThrownBy(() -> read(HEADER + ",speed_T4\na,1,1,0,0,0\n"))
        .hasMessageContainingAll("line 2", "from 0.001");
  }

  private Trace read(String pods) throws IOException {
    return CsvTrace.read(
        Files.writeString(
            folder.resolve("nodes.csv"), "sn,cpu_milli,memory_mib,gpu,model\nn,9,9,1,T4"),
        Files.writeString(folder.resolve("pods.csv"), pods));
  }
}
