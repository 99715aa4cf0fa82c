package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.scheduler.chain.Topology;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobFileTest {
  private static Map<String, JobRequest> read(String text, Charset charset) throws IOException {
    return JobFile.read(
        "jobs.jsonl", new ByteArrayInputStream(text.replace('\'', '"').getBytes(charset)), "lab");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aFileIsReadAsEditorsSaveIt(Charset charset) throws IOException {
    String text =
        "\uFEFF{'name':'b','definition':'d','gpus':2.0}\r\n\r\n"
            + "{'name':'a','definition':'d','command':['x'],'count':2,'gang':true,'priority':3,"
            + "'share':'s','retries':4,'deadline':5,'cpu':6,'memory':7,'gpus':0.25,"
            + "'distinctInstance':true,'sameAttribute':'rack',"
            + "'gpuModels':['T4'],'strategy':'random','env':{'É':1.10}}";
    TaskSettings all =
        new TaskSettings(
            6,
            7,
            "0.25",
            List.of("T4"),
            "random",
            new TreeMap<>(Map.of("É", "1.10")),
            new Topology(true, "rack"));
    TaskSettings gpus = new TaskSettings(null, null, "2", null, null, null);
    assertThat(read(text, charset))
        .containsExactly(
            Map.entry("b", JobRequest.builder("lab", "d").settings(gpus).build()),
            Map.entry(
                "a",
                JobRequest.builder("lab", "d")
                    .command(List.of("x"))
                    .count(2)
                    .gang(true)
                    .priority(3)
                    .share("s")
                    .retries(4)
                    .deadlineSeconds(5)
                    .settings(all)
                    .build()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          b,d | each line must be one JSON object
          {'name':'a','definition':'d'} | an earlier job is named a too
          {'name':'b'} | the field 'definition' is missing
          {'name':'b','definition':'d','sameAttribute':'rack'} | only a gang can ask for the same
          {'name':'b','definition':'d','gang':true,'sameAttribute':'a=b'} | An attribute's name
          {'name':'b','cpus':1} | there is no field 'cpus'
          {'name':'b','definition':'d','cpu':1.5} | the field 'cpu' must be a whole number
          {'name':'b','command':[null]} | the field 'command' must be a list of strings
          {'name':true,'image':'i'} | the field 'name' must be a string, but has true
          {'name':'b','image':7} | the field 'image' must be a string, but has 7
          {'name':'b','image':'i','command':['sleep',5]} | the field 'command' must be a list
          {'name':'b','image':'i','count':''} | the field 'count' must be a whole number
          {'name':'b','image':'i','priority':'3'} | the field 'priority' must be a whole number
          {'name':'b','image':'i','deadline':''} | the field 'deadline' must be a whole number
          {'name':'b','image':'i','timeLimit':''} | the field 'timeLimit' must be a whole number
          {'name':'b','image':'i','gang':1} | the field 'gang' must be true or false, but has 1
          {'name':'b','image':'i','gang':''} | the field 'gang' must be true or false
          {'name':'b','image':'i','after':''} | the field 'after' must be a list
          {'name':'b','image':'i','scheduler':true} | the field 'scheduler' must be a string
          {'name':'b','image':'i','env':{'A':true}} | the field 'env' must be an object
          {'name':'b','image':'i','env':{},'environment':{}} | give the field 'env' or 'environment'
          {'name':'b','name':'c'} | the JSON is not valid
          {'name':'b','definition':'d','image':'i'} | give the field 'definition' or 'image'
          {'name':'b','image':'i','retryOn':[75]} | a rule for exit codes needs retries
          {'name':'b','image':'i','afterEach':['a']} | only an array can wait
          {'name':'b','definition':'d','gpus':1.5} | GPUs are a number
          {'name':'b','definition':'d','gang':true,'count':101} | a gang has at most 100 tasks
          {'name':'b','definition':'d','env':{'ORDINAL_JOB':'x'}} | the scheduler sets ORDINAL_JOB
          """)
  void aWrongLineIsNamed(String line, String told) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("{'name':'a','definition':'d'}\n" + line, StandardCharsets.UTF_8))
        .withMessageStartingWith("jobs.jsonl line 2: " + told);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s\r%s", "%s\r\r\n%s\n", "[%s,%s]", "[\r\n  %s,\r\n  %s\r\n]\r\n"})
  void aFileIsReadAsProgramsWriteIt(String form) throws IOException {
    String floats = "{'name':'a','image':'i','cpu':128.0,'timeLimit':60.0,'retries':null}";
    String clean = "{'name':'a','image':'i','cpu':128,'timeLimit':60}";
    String second = "{'name':'b','image':'i','after':['a']}";
    assertThat(read(form.formatted(floats, second), StandardCharsets.UTF_8))
        .hasSize(2)
        .isEqualTo(read(clean + "\n" + second, StandardCharsets.UTF_8));
  }

  @Test
  void amountsTakeTheUnitsOfTheCommandLine() throws IOException {
    String units = "{'name':'a','image':'i','cpu':'2cores','memory':'4g','deadline':'2h'}";
    String bare = "{'name':'a','image':'i','cpu':2048,'memory':4096,'deadline':7.2e3}";
    assertThat(read(units, StandardCharsets.UTF_8)).isEqualTo(read(bare, StandardCharsets.UTF_8));
  }
}
