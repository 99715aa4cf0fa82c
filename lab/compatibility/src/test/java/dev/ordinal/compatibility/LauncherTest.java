package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.common.Amount;
import dev.ordinal.server.config.JvmMemory;
import dev.ordinal.server.config.Profile;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code ./ordinal} gives to the JVM. A script that prints its arguments stands for that. */
class LauncherTest {
  private static final Path SCRIPTS = Page.PROJECT.resolve("packaging/scripts").toAbsolutePath();

  @TempDir Path folder;

  @BeforeEach
  void install() throws Exception {
    Files.createDirectory(folder.resolve("lib"));
    Files.copy(Page.PROJECT.resolve("ordinal"), folder.resolve("ordinal"));
    shell("cp -R '%s' config; echo old >lib/library.jar".formatted(SCRIPTS));
    Program.script(folder.resolve("config/learn"), "echo \"$@\" >>renewals");
    jdk("runtime", "25.0.3");
    shell("mkdir server.server; ORDINAL_LEARN=$PWD bash ordinal server");
    createCache("server");
  }

  private void createCache(String name) throws Exception {
    shell("touch %1$s.aot; cp server.inputs %1$s.aot.inputs".formatted(name));
  }

  /** The JVM takes a class from the cache, whatever stands first on the class path. */
  @ParameterizedTest
  @ValueSource(strings = {"server", "faulty"})
  void aReplicaWithPlantedClassesRunsWithoutTheCacheOfClasses(String verb) throws Exception {
    assertThat(arguments("", verb)).contains("-XX:AOTCache=");
    assertThat(arguments("planted", verb)).contains("-cp planted:").doesNotContain("-XX:AOTCache=");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo new >lib/library.jar; touch -t 200101010000 lib/library.jar",
        "echo longer >new; touch -r lib/library.jar new; mv new lib/library.jar",
        "mv lib/library.jar lib/patched.jar",
        "cp -p lib/library.jar lib/added.jar",
        "rm lib/library.jar",
        "echo another >config/commit",
        "echo IMPLEMENTOR=another >>runtime/release",
        "rm verb.aot.inputs"
      })
  void aStaleCacheIsNotUsedAndIsRenewedOnce(String change) throws Exception {
    createCache("verb");
    shell(change);

    assertThat(shell("bash ordinal get; bash ordinal node status")).doesNotContain("-XX:AOTCache=");
    assertThat(folder.resolve("renewals")).hasContent("--detach");
  }

  @ParameterizedTest
  @ValueSource(strings = {"server", "manager", "scheduler", "batch run", "backup", "node watchdog"})
  void aServerNeitherUsesNorRenewsAStaleCache(String verb) throws Exception {
    createCache("verb");
    createCache("cli");
    shell("echo longer >lib/library.jar");

    assertThat(shell("bash ordinal " + verb)).doesNotContain("-XX:AOTCache=");
    assertThat(folder.resolve("renewals")).doesNotExist();
  }

  /** A method that was recorded at tier 1 would never be optimised in a later replica. */
  @Test
  void theReplicaOfTheTrainingRecordsAtTierTwo() throws Exception {
    assertThat(shell("mkdir server.server; ORDINAL_LEARN=$PWD bash ordinal server"))
        .containsSubsequence("AOTMode=record", "TieredStopAtLevel=2");
  }

  @Test
  void theRenewalGetsTheCallersJdkButNotItsOptionsOrOpenFiles() throws Exception {
    Program.script(folder.resolve("config/learn"), "env >renewals; echo inherited >&7");

    shell("touch verb.aot; ORDINAL_JAVA_OPTS=-Xms9g JAVA_TOOL_OPTIONS=-Xms9g bash ordinal get 7>f");

    assertThat(folder.resolve("renewals"))
        .content()
        .contains("JAVA25_HOME=" + folder.toRealPath().resolve("runtime"))
        .doesNotContain("-Xms9g");
    assertThat(folder.resolve("f")).isEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(strings = {"$PWD/jdk", "$PWD/jdk/", "$PWD/link", "jdk"})
  void everyPathToTheSameJdkKeepsTheCaches(String home) throws Exception {
    shell("mv runtime jdk; ln -s jdk link");

    assertThat(shell("JAVA25_HOME=" + home + " bash ordinal server")).contains("-XX:AOTCache=");
  }

  @Test
  void aMovedInstallationKeepsItsCaches() throws Exception {
    shell("mkdir 'a b'; mv ordinal lib config runtime server.aot* 'a b'");

    assertThat(shell("bash 'a b/ordinal' server")).contains("-XX:AOTCache=");
    assertThat(folder.resolve("renewals")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xshare:off", "-XX:SharedArchiveFile=a.jsa", "-javaagent:a.jar=b"})
  void theCacheYieldsToAnOptionThatConflictsWithIt(String option) throws Exception {
    assertThat(shell("JAVA_TOOL_OPTIONS=" + option + " bash ordinal server"))
        .doesNotContain("-XX:AOTCache=");
  }

  /** Tests start replicas with {@code java @FILE}, so both must read a file in the same way. */
  @Test
  void theLauncherReadsArgumentFilesAsJavaDoes() throws Exception {
    List<String> files;
    try (Stream<Path> all = Files.walk(SCRIPTS)) {
      files = all.map(Path::toString).filter(name -> name.endsWith(".args")).toList();
    }
    assertThat(files).isNotEmpty();
    for (String file : files) {
      assertThat(Files.readAllLines(Path.of(file)))
          .as("%s has one flag per line, quoted if it has blanks", file)
          .allMatch(line -> line.matches("|#.*|-[^\\s\"'#\\\\]+|\"-[^\"\\\\]+\""));
    }
    assertThat(shell("bash ordinal get")).contains(" -XX:OnOutOfMemoryError=echo ", "KILL %p -");
  }

  /** With them, the optimising compiler of Java 25.0.3 can corrupt an array: JDK-8380060. */
  @Test
  void noScriptEnablesCompactObjectHeaders() throws Exception {
    try (Stream<Path> all = Files.walk(SCRIPTS)) {
      assertThat(Stream.concat(Stream.of(folder.resolve("ordinal")), all))
          .filteredOn(Files::isRegularFile)
          .allSatisfy(
              file -> assertThat(file).content().doesNotContain("+UseCompactObjectHeaders"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"run --help", "run -h", "help run"})
  void runHasHelp(String words) throws Exception {
    assertThat(shell("bash ordinal " + words)).startsWith("Usage: ordinal run FILE.java");
  }

  @Test
  void aNodeMakesTheCachesOnlyIfTheyAreMissing() throws Exception {
    assertThat(shell("bash ordinal node init")).contains("-Dordinal.learn=");
    createCache("verb");
    assertThat(shell("bash ordinal node join")).doesNotContain("ordinal.learn");
  }

  @Test
  void aVerbThatAManagerRunsStartsAsACommand() throws Exception {
    createCache("verb");
    String profile = "ORDINAL_ENDPOINT_STORE=h:1 bash ordinal batch ";

    assertThat(shell(profile + "clean")).contains("TieredStopAtLevel=1", "verb.aot");
    assertThat(shell(profile + "clean --addresses h:1")).doesNotContain("TieredStopAtLevel");
    assertThat(shell(profile + "run")).doesNotContain("TieredStopAtLevel");
  }

  @Test
  void theThinClientHasItsOwnCacheUnlessTheWordsNeedTheParser() throws Exception {
    createCache("verb");
    createCache("thin");
    String profile = "ORDINAL_ENDPOINT_STORE=h:1 bash ordinal ";

    assertThat(shell(profile + "batch submit a -- ls --help")).contains("thin.aot");
    assertThat(shell(profile + "cluster instances")).contains("thin.aot");
    assertThat(shell(profile + "batch submit --help")).contains("verb.aot");
    assertThat(shell("export ORDINAL_ADDRESSES=h:1; " + profile + "batch list"))
        .contains("thin.aot");
    assertThat(shell("export ORDINAL_ADDRESSES=h:2; " + profile + "batch list"))
        .contains("verb.aot");
    assertThat(shell(profile + "batch list --addresses h:1")).contains("verb.aot");
    assertThat(shell(profile + "cluster why a")).contains("verb.aot");
  }

  @Test
  void nettyDoesNotSearchForAHardwareAddress() throws Exception {
    assertThat(shell("bash ordinal get")).contains("-Dio.netty.machineId=");
  }

  private Path jdk(String name, String version) throws IOException {
    Path home = folder.resolve(name);
    Program.script(Files.createDirectories(home.resolve("bin")).resolve("java"), "echo \"$@\"");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"%s\"\n".formatted(version));
    return home;
  }

  @Test
  void aLargeReplicaGetsItsMemoryWhereverTheProfileIsNamed() throws Exception {
    Files.writeString(Files.createDirectory(folder.resolve("a b")).resolve("profile"), "large\n");
    Files.writeString(folder.resolve("dir.conf"), "#dir=x\n DIR : a b \r\nnode=1");
    Files.writeString(folder.resolve("profile.conf"), "dir=x\nprofile=large");
    for (String options :
        List.of(
            "--dir 'a b' --memory 1g",
            "'--dir=a b' --profile small",
            "--dir x --profile=LARGE",
            "--config dir.conf --profile small",
            "--config=profile.conf")) {
      assertThat(shell("bash ordinal server " + options)).contains("-Xmx1008m", "Size=128m");
    }
    assertThat(shell("bash ordinal unsafe-recover --dir 'a b'")).doesNotContain("-Xmx240m");
    assertThat(shell("bash ordinal server --config dir.conf --dir x --profile small"))
        .contains("-Xmx240m");
  }

  /** The server refuses a JVM that is too small, so both must read a size in the same way. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "512m",
        "777Mi",
        "1.5 GiB",
        "2G",
        "3.333gb",
        "08g",
        "0.25t",
        "900",
        "999999k",
        "999999999B"
      })
  void theJvmHoldsTheMemoryThatTheServerPlansForAndNoMore(String size) throws Exception {
    Files.writeString(folder.resolve("node.conf"), "Memory = " + size);
    String flags = shell("bash ordinal server --config node.conf --profile small");
    long mib = Amount.MEBIBYTES.parse(size).longValue();
    JvmMemory jvm =
        new JvmMemory(
            number(flags, "-Xmx") << 20,
            number(flags, "-XX:MaxDirectMemorySize=") << 20,
            Long.MAX_VALUE);

    assertThat(number(flags, "-Dordinal.memory.mib=")).isEqualTo(mib);
    assertThat(jvm.plan(Profile.SMALL, null, mib).totalMib()).isEqualTo(mib);
    assertThat(jvm.excess(jvm.plan(Profile.SMALL, mib, 0))).isEmpty();
  }

  @Test
  void theDefaultMemoryIsAShareOfTheMachineOrContainer() throws Exception {
    long machineMib = JvmMemory.ofThisProcess().machineBytes() >> 20;

    assertThat(number(shell("bash ordinal server"), "-Dordinal.memory.mib="))
        .isBetween(Math.max(512, machineMib / 4 - 1), Math.max(512, machineMib / 2 + 1));
    assertThat(shell("bash ordinal format")).contains("-Xmx240m");
  }

  @Test
  void aReplicaStartsWithASmallHeapUnlessTheOperatorHasItTouched() throws Exception {
    assertThat(shell("bash ordinal server --memory 2g"))
        .contains("-Xms64m", "heap.elastic")
        .doesNotContain("PreTouch");
    assertThat(shell("ORDINAL_JAVA_OPTS=-XX:+AlwaysPreTouch bash ordinal server --memory 2g"))
        .contains("-Xms768m", "+AlwaysPreTouch")
        .doesNotContain("-Xms64m", "heap.elastic");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:MaxHeapFreeRatio=80", "-Xmn128m", "-XX:NewRatio=2"})
  void theOperatorsRulesAloneSizeTheHeap(String option) throws Exception {
    assertThat(shell("JAVA_TOOL_OPTIONS=" + option + " bash ordinal server"))
        .contains("-Xmx")
        .doesNotContain("heap.elastic", "-Xms", "NewSize");
  }

  private static long number(String flags, String flag) {
    return Long.parseLong(flags.substring(flags.indexOf(flag) + flag.length()).split("\\D", 2)[0]);
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "ORDINAL_JAVA_OPTS"})
  void theOptionsOfAnOperatorAreNotOverridden(String variable) throws Exception {
    String with = variable + "='%s' bash ordinal %s --memory 512m";
    assertThat(shell(with.formatted("-Xmx8g", "server"))).doesNotContain("-Xms64m", "240m");
    assertThat(shell(with.formatted("-XX:MaxRAMPercentage=75", "get"))).doesNotContain("-Xmx1g");
    assertThat(shell(with.formatted("-Xms2g", "server"))).doesNotContain("-Xms64m", "240m");
    assertThat(shell(with.formatted("-Xms64m", "server"))).contains("-Xmx240m");
    assertThat(shell(with.formatted("-XX:+UseZGC", "server"))).doesNotContain("G1", "Tenuring");
    assertThat(shell(with.formatted("-XX:+UseG1GC", "server"))).contains("G1HeapRegionSize");
    assertThat(shell(with.formatted("-Da=b -XX:MaxDirectMemorySize=1g", "server")))
        .doesNotContain("48m")
        .contains("-Xmx240m", "-XX:+UseG1GC");
    Files.writeString(folder.resolve("options"), "# -Xmx1g\n-XX:+UseZGC\n");
    assertThat(shell(with.formatted("-XX:VMOptionsFile=options", "server")))
        .doesNotContain("G1")
        .contains("-Xmx240m");
  }

  @Test
  void aNewerJavaGetsNoFlagsThatItMayHaveRemoved() throws Exception {
    assertThat(shell("bash ordinal server")).contains("InitiatingHeap", "ProfileDelay");
    jdk("runtime", "28");
    assertThat(shell("bash ordinal server")).doesNotContain("InitiatingHeap", "ProfileDelay");
  }

  /** No machine has these versions, so only the JDKs of this test count. */
  @Test
  void theWantedJdkIsPreferredToANewerOneUnlessThatIsNamed() throws Exception {
    Path newer = jdk(".jdks/a", "902");
    Path wanted = jdk(".jdks/b", "900.0.1");
    String find =
        "HOME='%s' '%s' ".formatted(folder, Page.PROJECT.resolve("packaging/scripts/find-jdk"));
    assertThat(shell(find + "900 java").strip()).isEqualTo(wanted.toString());
    assertThat(shell(find + "901 java").strip()).isEqualTo(newer.toString());
    assertThat(shell("JAVA_HOME='%s' %s900 java".formatted(newer, find)).strip())
        .isEqualTo(newer.toString());
  }

  @Test
  void theNewestUpdateIsChosenAndShippedAndOneThatCorruptsDataIsNot() throws Exception {
    Path older = jdk(".jdks/a", "25.900.9");
    Path newest = jdk(".jdks/b", "25.900.10.1");
    Path faulty = jdk(".jdks/c", "25.0.2");
    String find =
        "JAVA25_HOME= HOME='%s' '%s' "
            .formatted(folder, Page.PROJECT.resolve("packaging/scripts/find-jdk"));
    String named = "JAVA_HOME='%s' " + find;

    assertThat(shell(named.formatted(older) + "25 java").strip()).isEqualTo(older.toString());
    assertThat(shell(named.formatted(faulty) + "25 java").strip()).isEqualTo(newest.toString());
    assertThat(shell(named.formatted(older) + "--newest 25 java").strip())
        .isEqualTo(newest.toString());
    assertThat(shell("! " + find.replace("HOME= ", "HOME='" + faulty + "' ") + "25 java 2>&1"))
        .contains("has Java 25.0.2", "25.0.3 or newer");
  }

  private String shell(String command) throws IOException, InterruptedException {
    return Program.run(0, Program.of(folder, "bash", "-c", command));
  }

  private String arguments(String patch, String verb) throws IOException, InterruptedException {
    return Program.run(
        0, Program.of(folder, "env", "ORDINAL_PATCH=" + patch, "bash", "ordinal", verb));
  }
}
