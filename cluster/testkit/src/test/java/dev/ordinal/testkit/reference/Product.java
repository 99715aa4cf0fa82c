package dev.ordinal.testkit.reference;

import com.google.common.base.Splitter;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.aws.BatchApi;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.history.RefusalLog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbCall;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.reference.model.Known;
import dev.ordinal.testkit.reference.model.Reference;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the verbs and the APIs of a simulated cluster as a user does, and keeps a transcript. */
final class Product {
  /** Holds the class of each verb that works on the store, by its words. */
  static final Map<String, Class<?>> VERBS =
      Stream.of(BatchMain.commandLine(), ClusterMain.line())
          .flatMap(line -> line.getSubcommands().values().stream())
          .filter(line -> line.getCommand() instanceof ClusterVerb)
          .collect(
              Collectors.toMap(
                  line -> line.getCommandSpec().qualifiedName().replace("ordinal ", ""),
                  line -> line.getCommand().getClass()));

  private static final Rights OPERATOR = Rights.all("operator");

  final List<String> transcript = new ArrayList<>();

  private final SimulatedCluster cluster;
  private final EcsApi ecs;
  private final BatchApi batch;
  private final CallerRecords records;

  /** The caller of the next call. Those after it are the operator's again. */
  private Rights caller = OPERATOR;

  record Answer(boolean isAccepted, String text) {
    JsonNode json() {
      return JsonMapper.shared().readTree(text);
    }

    /** Returns whether it is accepted, and fails unless the reference allows that. */
    boolean asExpected(Known accepts) {
      Reference.require(
          accepts != Known.of(!isAccepted),
          "the call is wrongly %s: %s",
          isAccepted ? "accepted" : "refused",
          text);
      return isAccepted;
    }

    Answer accepted() {
      asExpected(Known.YES);
      return this;
    }
  }

  Product(SimulatedCluster cluster) {
    ApiContext site = new ApiContext(cluster.store(), cluster.realm(), cluster::now, 100);
    this.cluster = cluster;
    this.records = new CallerRecords(cluster);
    this.ecs = new EcsApi(site);
    this.batch = new BatchApi(site, ecs);
  }

  /** Returns the rights of a member of a team in both clusters, with these further prefixes. */
  static Rights member(String team, String... more) {
    List<String> prefixes =
        Stream.concat(
                Stream.of("default/", "other/").map(name -> ClusterRight.TEAM.prefix(name + team)),
                Stream.of(more))
            .toList();
    return new Rights(team + "-member", prefixes, prefixes);
  }

  /** Makes the next call with these rights. */
  Product as(Rights rights) {
    caller = rights;
    return this;
  }

  void log(String line) {
    transcript.add(cluster.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
  }

  /** Runs a command. Blanks separate its words, and a {@code ~} is a blank within one. */
  Answer verb(String line) {
    return verb(line, "");
  }

  Answer verb(String line, String input) {
    List<String> words =
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToStream(line)
            .map(word -> word.replace('~', ' '))
            .toList();
    String name = words.get(0) + " " + words.get(1);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    boolean staysConnected = !name.equals("batch wait"); // That one would wait in real time.
    VerbContext context =
        new VerbContext(
            cluster.store(),
            cluster::store,
            caller,
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            Optional.of(
                new VerbContext.InManager(
                    Optional.empty(),
                    () -> staysConnected,
                    new RefusalLog(cluster.store().client()))));
    int code =
        create(name).runFor(new VerbCall(name, words.subList(2, words.size())), context, out, out);
    return noted(name, line + " " + input, new Answer(code == 0, text.toString()));
  }

  private static ClusterVerb create(String name) {
    try {
      return (ClusterVerb)
          CommandLine.defaultFactory().create(Objects.requireNonNull(VERBS.get(name), name));
    } catch (Exception impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Calls ECS. The fields are JSON with single quotes, and without the outer braces. */
  Answer ecs(String operation, String fields) {
    return call(operation, fields, (body, request) -> ecs.answer(operation, body, request));
  }

  /** The judge of the simulated cluster must hear of this call. */
  Answer deregister(SimulatedInstance machine) {
    String name = "DeregisterContainerInstance";
    return call(
        name,
        "'containerInstance':'%s','force':true".formatted(machine.id()),
        (body, _) -> cluster.call(name, body).toString());
  }

  Answer batch(String operation, String fields) {
    return call(
        operation,
        fields,
        (body, request) -> batch.answer("POST", BatchApi.ROOT + operation, body, request));
  }

  static String json(String fields) {
    return "{" + fields.replace('\'', '"') + "}";
  }

  private Answer call(String operation, String fields, BiFunction<String, ApiRequest, String> api) {
    ApiRequest request =
        new ApiRequest("call-" + transcript.size(), "http://manager.invalid", 0, caller);
    Answer answer;
    try {
      answer =
          new Answer(
              true,
              new RequestLog(cluster.store())
                  .serve(
                      new RequestLog.Request(request.token(), operation, json(fields)),
                      caller,
                      () -> api.apply(json(fields), request)));
    } catch (EcsException refusal) {
      answer = new Answer(false, String.valueOf(refusal.getMessage()));
    }
    return noted(operation, operation + " " + fields, answer);
  }

  private Answer noted(String operation, String line, Answer answer) {
    String who = caller.identity();
    caller = OPERATOR;
    log(who + ": " + (answer.isAccepted ? line : line + " -> " + answer.text.strip()));
    records.check(who, operation, answer.isAccepted);

    return answer;
  }
}
