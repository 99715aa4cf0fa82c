package dev.ordinal.ecscli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Damaged files give a task or a message, never another failure. */
class ComposeFuzzTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int RUNS = Integer.getInteger("runs", 1_000);

  private static final List<String> PIECES =
      Splitter.on('|')
          .splitToList(
              "$|${|}|:-|:?|$$|\"|'|\\|\\U|#|=|:|-|,|/|.|~|\n|\t| |\0|é|😀|[|]|{|[]|{}|null|0|-1"
                  + "|99999999999|*a|&a |<<: |!reset |!override |---\n|? |%|true");

  private static final Map<String, String> FILES =
      Map.of(
          "compose.yaml",
          """
          name: shop
          x-a: &a {image: "any:${TAG:-${B:-1}}", restart: always}
          services:
            db: {<<: *a, healthcheck: {test: ok, interval: 1m3s, retries: 3}, cpus: 0.5}
            web:
              extends: db
              command: sh -c "a \\"b\\"" 'c'
              env_file: [{path: .env, required: true}]
              environment: [A=$B, C]
              ports: ["127.0.0.1:80-81:90-91/udp", {target: 1, published: 2}]
              volumes: ["./a:/a:ro", "data:/b", {type: tmpfs, target: /c, tmpfs: {mode: 0700}}]
              tmpfs: ["/run:size=1m"]
              devices: ["/a:/b:rw"]
              secrets: [key]
              ulimits: {nofile: {soft: 1, hard: 2}}
              extra_hosts: ["a:1.1.1.1"]
              networks: {a: {aliases: [b]}}
              depends_on: {db: {condition: service_healthy}}
              deploy: {resources: {reservations: {devices: [{capabilities: [gpu], count: 1}]}}}
          volumes: {data: {external: {name: b}, labels: [a=b]}}
          secrets: {key: {file: key}}
          """,
          "compose.override.yaml",
          """
          include: [{path: [sub/other.yml], project_directory: sub, env_file: .env}]
          services: {web: {ports: [3], mem_limit: 1g, logging: {driver: a}, dns: !reset []}}
          """,
          "sub/other.yml",
          "services: {other: {image: any, environment: [B]}}",
          ".env",
          "export B=1 # c\nC=\"a\\n${B:?x}\"\nD='a\\'b'\nE\n",
          "ecs-params.yml",
          """
          task_definition:
            task_size: {cpu_limit: 1 vCPU, mem_limit: 2GB}
            docker_volumes: [{name: a, scope: shared}]
            services: {web: {essential: false, gpu: 1, secrets: [{name: S, value_from: s}]}}
          run_params: {task_placement: {strategy: [{type: random}]}}
          """);

  private static final Pattern TOKEN = Pattern.compile("\\w+|\\[[^\\[\\]]*]|\\{[^{}]*}");

  private static String damaged(String text, Random random) {
    int from = random.nextInt(text.length());
    int until = Math.min(text.length(), from + random.nextInt(3));
    Matcher token = TOKEN.matcher(text);
    if (random.nextBoolean() && token.find(from)) {
      from = token.start();
      until = token.end();
    }
    String piece = PIECES.get(random.nextInt(PIECES.size()));
    return text.substring(0, from) + piece + text.substring(until);
  }

  @Test
  void damagedFilesGiveATaskOrAMessage() {
    List<String> names = FILES.keySet().stream().sorted().toList();
    int read = 0;
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      Site site = new Site();
      FILES.forEach(site::file);
      String name = random.nextBoolean() ? "compose.yaml" : names.get(random.nextInt(names.size()));
      String text = damaged(Objects.requireNonNull(FILES.get(name)), random);
      site.file(name, random.nextBoolean() ? text : damaged(text, random));
      String repeat = "repeat with -Dtest=ComposeFuzzTest -Druns=1 -Dseed=" + seed;
      try {
        var _ = site.read();
        read++;
      } catch (IllegalArgumentException refused) {
        assertThat(refused.getMessage()).as(repeat).doesNotContain("java.", "dev.ordinal");
        assertThat(Throwables.getRootCause(refused))
            .as(repeat)
            .isNotInstanceOf(NumberFormatException.class);
      } catch (RuntimeException failure) {
        throw new AssertionError(repeat, failure);
      }
    }
    assertThat(read).as("projects that were still valid").isGreaterThanOrEqualTo(RUNS / 10);
  }
}
