package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the options that `bin/skep` passes to the JVM, using a fake JVM that only prints them.
/// The test installation contains only the required files.
@Tag("slow")
@Tag("startup")
class LauncherTest {
  @TempDir Path directory;

  private Path bin;

  @BeforeEach
  void install() throws Exception {
    bin = Files.createDirectories(directory.resolve("skep/bin"));
    Files.createDirectories(directory.resolve("skep/lib"));
    Files.createFile(directory.resolve("skep/lib/skep.jar"));
    install("find-java", bin, Files.readString(Program.ROOT.resolve("bin/find-java")));
    Path jdk = Files.createDirectories(directory.resolve("jdk/bin"));
    install("java", jdk, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
    Files.writeString(jdk.resolveSibling("release"), "JAVA_VERSION=\"25.0.1\"\n");
  }

  @Test
  void shouldPreferItsOwnRuntimeToJavaHome() throws Exception {
    // given
    Path runtime = Files.createDirectories(directory.resolve("skep/runtime/bin"));
    install("java", runtime, "#!/bin/sh\necho own runtime\n");

    // when
    List<String> output = options("0::/", Map.of());

    // then
    assertEquals(List.of("own runtime"), output);
  }

  private static void install(String name, Path where, String text) throws IOException {
    assertTrue(Files.writeString(where.resolve(name), text).toFile().setExecutable(true));
  }

  /// Of a process in these control groups, on a machine with the limits that the test has written.
  private List<String> options(String groups, Map<String, String> variables) throws Exception {
    limit("proc/cgroup", groups);
    install(
        "skep",
        bin,
        Files.readString(Program.ROOT.resolve("bin/skep"))
            .replace("/proc/self/cgroup", directory + "/proc/cgroup")
            .replace("/sys/fs/cgroup", directory + "/groups"));
    return start(variables, "version");
  }

  private List<String> start(Map<String, String> variables, String... arguments) throws Exception {
    var all = new TreeMap<>(variables);
    all.put("JAVA_HOME", directory.resolve("jdk").toString());
    var command = new ArrayList<>(List.of(bin.resolve("skep").toString()));
    command.addAll(List.of(arguments));
    try (Program program = Program.start(directory, all, command)) {
      assertEquals(0, program.exitCode(), program.output());
      return program.output().lines().toList();
    }
  }

  private List<String> options(String variable, String value) throws Exception {
    return options("0::/", Map.of(variable, value));
  }

  private void limit(String file, String content) throws IOException {
    Path path = directory.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, content + "\n");
  }

  /// Derives the total memory, in MB, from the maximum heap size.
  private static long memory(List<String> options) {
    String heap = options.stream().filter(one -> one.startsWith("-Xmx")).findFirst().orElseThrow();
    // 160 MB are for the JVM, and 16 MB and an eighth of the rest for buffers.
    long megabytes = Long.parseLong(heap.substring(4, heap.length() - 1));
    return Math.round((megabytes + 16) * 8 / 7.0) + 160;
  }

  @Test
  void shouldUseWhatTheJvmLearntAlsoIfTheMachineWasTooBusyForAllOfIt() throws Exception {
    // given
    install("train", bin, Files.readString(Program.ROOT.resolve("bin/train")));
    String java = Files.readString(directory.resolve("jdk/bin/java"));
    String busy =
        "#!/bin/sh\nfor a; do case $a in -XX:AOTCacheOutput=*) : > \"${a#*=}\" ;; esac; done; exit 1\n";
    install("java", directory.resolve("jdk/bin"), busy);
    var variables = Map.of("JAVA_HOME", directory.resolve("jdk").toString());

    // when
    int code;
    try (Program training =
        Program.start(directory, variables, List.of(bin.resolve("train").toString()))) {
      code = training.exitCode();
    }
    install("java", directory.resolve("jdk/bin"), java);

    // then
    assertEquals(1, code);
    Path cache = directory.toRealPath().resolve("skep/lib/skep.aot");
    assertTrue(options("0::/", Map.of()).contains("-XX:AOTCache=" + cache));
  }

  private static Path cacheOfJar(Path file) throws IOException {
    FileTime ofJar = Files.getLastModifiedTime(file.resolveSibling("skep.jar"));
    return Files.setLastModifiedTime(Files.createFile(file), ofJar);
  }

  /// Trains with a JVM that writes its options into each cache.
  private void train() throws Exception {
    install("train", bin, Files.readString(Program.ROOT.resolve("bin/train")));
    String recording =
        "for a; do case $a in -XX:AOTCacheOutput=*) printf '%s\\n' \"$@\" > \"${a#*=}\" ;; esac; done\n";
    Path jdk = directory.resolve("jdk/bin");
    install("java", jdk, Files.readString(jdk.resolve("java")) + recording);
    var variables = Map.of("JAVA_HOME", directory.resolve("jdk").toString());
    try (Program training =
        Program.start(directory, variables, List.of(bin.resolve("train").toString()))) {
      assertEquals(0, training.exitCode(), training.output());
    }
  }

  @Test
  void shouldKeepMachineCodeOutOfEveryCache() throws Exception {
    // when
    train();

    // then
    for (String cache : List.of("skep.aot", "skep.commands.aot", "skep.models.aot")) {
      List<String> options = Files.readAllLines(directory.resolve("skep/lib").resolve(cache));
      assertTrue(
          options.containsAll(List.of("-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching")),
          options::toString);
    }
  }

  /// An unpacked release has the time of its build, which can be before the last training.
  @ParameterizedTest
  @ValueSource(longs = {-86_400, 86_400})
  void shouldNotUseTheCacheOfAnotherJar(long laterSeconds) throws Exception {
    // given
    Path jar = directory.resolve("skep/lib/skep.jar");
    Instant built = Instant.parse("2026-01-01T00:00:00Z");
    Files.setLastModifiedTime(jar, FileTime.from(built));
    train();
    assertTrue(options("0::/", Map.of()).stream().anyMatch(one -> one.contains("AOTCache=")));

    // when
    Files.setLastModifiedTime(jar, FileTime.from(built.plusSeconds(laterSeconds)));

    // then
    for (String command : List.of("version", "instance", "check")) {
      List<String> options = start(Map.of(), command);
      assertFalse(options.stream().anyMatch(one -> one.contains("AOTCache=")), options::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "instances, -XX:+UseSerialGC",
    "--help, -XX:+UseSerialGC",
    "broker, -XX:+UseG1GC",
    "--zeebe.broker.cluster.nodeId=0, -XX:+UseG1GC",
  })
  void shouldGiveCommandsLessThanWhatServes(String argument, String collector) throws Exception {
    // given
    install("skep", bin, Files.readString(Program.ROOT.resolve("bin/skep")));

    // when
    List<String> options = start(Map.of(), argument);

    // then
    assertTrue(options.contains(collector), options::toString);
    assertEquals(argument, options.getLast());
  }

  @Test
  void shouldStartCommandsWithWhatTheJvmLearntOfThem() throws Exception {
    // given
    install("skep", bin, Files.readString(Program.ROOT.resolve("bin/skep")));
    Path lib = directory.toRealPath().resolve("skep/lib");
    Path cache = cacheOfJar(lib.resolve("skep.commands.aot"));

    // when
    List<String> options = start(Map.of("JAVA_OPTS", "-XX:+UseZGC -Da=b"), "deploy", "a b.bpmn");

    // then
    assertTrue(options.contains("-XX:AOTCache=" + cache), options::toString);
    assertFalse(options.contains("-XX:+UseSerialGC"), options::toString);
    assertTrue(options.contains("-Da=b"), options::toString);
    assertEquals(
        List.of("deploy", "a b.bpmn"), options.subList(options.size() - 2, options.size()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "test"})
  void shouldStartModelCommandsWithTheirOwnCache(String command) throws Exception {
    // given
    install("skep", bin, Files.readString(Program.ROOT.resolve("bin/skep")));
    Path lib = directory.toRealPath().resolve("skep/lib");
    Path cache = cacheOfJar(lib.resolve("skep.models.aot"));

    // when
    List<String> options = start(Map.of(), command);

    // then
    assertTrue(options.contains("-XX:AOTCache=" + cache), options::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Xshare:off",
        "-XX:SharedArchiveFile=a.jsa",
        "-XX:DumpLoadedClassList=a.txt",
        "-XX:AOTCacheOutput=a.aot",
        "-XX:AOTMode=record -XX:AOTConfiguration=a.conf"
      })
  void shouldLeaveOutWhatTheJvmLearntWhereItWouldNotStart(String option) throws Exception {
    // given
    install("skep", bin, Files.readString(Program.ROOT.resolve("bin/skep")));
    Path lib = directory.resolve("skep/lib");
    cacheOfJar(lib.resolve("skep.aot"));
    cacheOfJar(lib.resolve("skep.commands.aot"));

    for (String command : List.of("version", "instance")) {
      // when
      List<String> options = start(Map.of("JAVA_OPTS", option), command);

      // then
      assertTrue(options.containsAll(List.of(option.split(" "))), options::toString);
      assertFalse(
          options.stream().anyMatch(one -> one.startsWith("-XX:AOTCache=")), options::toString);
    }
  }

  /// Of several brokers that are started at once, each has seen that there is something to do.
  @Test
  void shouldNotHaveTheJvmLearnWhatAnotherStartHasTakenOn() throws Exception {
    // given
    install("train", bin, Files.readString(Program.ROOT.resolve("bin/train")));

    // then
    assertEquals("", run("train", "--later"));
  }

  @Test
  void shouldKeepDeferredTrainingForABrokerThatNoTestHasStarted() throws Exception {
    // given
    install("train", bin, Files.readString(Program.ROOT.resolve("bin/train")));
    run("train", "--defer");
    var command = List.of(bin.resolve("train").toString(), "--later");

    // when
    try (Program training = Program.start(directory, Map.of("SKIP_TRAINING", "true"), command)) {
      assertEquals(0, training.exitCode());
    }

    // then
    Path marker = directory.resolve("skep/lib/skep.untrained");
    assertTrue(Files.exists(marker));

    // when
    run("train", "--short");

    // then
    assertFalse(Files.exists(marker));
  }

  @Test
  void shouldPassOnVariablesWithDotsInTheirNames() throws Exception {
    // given
    install("skep", bin, Files.readString(Program.ROOT.resolve("bin/skep")));
    install("java", directory.resolve("jdk/bin"), "#!/bin/sh\ntr '\\0' '\\n' < /proc/$$/environ\n");

    // when
    List<String> variables = start(Map.of("server.ssl.key-alias", "a b *"), "version");

    // then
    assertTrue(variables.contains("server.ssl.key-alias=a b *"), variables::toString);
  }

  @Test
  void shouldPassOnVariablesWhoseNamesAShellWouldNotTake() throws Exception {
    // given
    install("skep", bin, Files.readString(Program.ROOT.resolve("bin/skep")));
    install("java", directory.resolve("jdk/bin"), "#!/bin/sh\ntr '\\0' '\\n' < /proc/$$/environ\n");
    String indexed = "CAMUNDA_SECURITY_INITIALIZATION_USERS[0]_USERNAME";
    String dashed = "CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_READONLY-ADMIN_USERS";

    // when
    List<String> variables = start(Map.of(indexed, "ada", dashed, "bob"), "version");

    // then
    assertTrue(variables.contains(indexed + "=ada"), variables::toString);
    assertTrue(variables.contains(dashed + "=bob"), variables::toString);
  }

  @Test
  void shouldNotTakeTheJarOfABuildThatFailed() throws Exception {
    // given
    install("build", bin, Files.readString(Program.ROOT.resolve("bin/build")));
    Path tools = Files.createDirectories(directory.resolve("tools"));
    String mvn =
        """
        #!/bin/sh
        jar=bootstrap/target/skep.jar
        for a; do case $a in -Dskep.jar=*) jar=${a#*=} ;; esac; done
        echo half > "$jar"
        echo 'ERROR no space left'
        exit 1
        """;
    install("mvn", tools, mvn);

    // when
    String output = run("build");

    // then
    assertTrue(output.contains("The build failed"), output);
    assertFalse(Files.exists(directory.resolve("skep/bootstrap/target/skep.jar")));
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, new",
    "domain/pom.xml, new",
    "domain/src/main/java/Engine.java, new",
    "domain/src/main/java, new",
    "clients/console/src/main.tsx, new",
    "packaging/element-templates/rest.json, new",
    "clients/cli/src/main/java/Api.java, new",
    "libs/disk/pom.xml, new",
    "domain/src/test/java/EngineTest.java, old",
    "clients/console/test/run.js, old",
    "docs/operate/run.md, old",
  })
  void shouldBuildAgainIfWhatTheJarIsMadeOfHasChanged(String changed, String jarThen)
      throws Exception {
    // given
    installBuild("new", false);
    limit("skep/" + changed, "");
    limit("skep/bootstrap/target/skep.jar", "old");
    Path jar = directory.resolve("skep/bootstrap/target/skep.jar");
    try (var all = Files.walk(directory.resolve("skep"))) {
      for (Path file : all.toList()) Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }
    Files.setLastModifiedTime(directory.resolve("skep/" + changed), FileTime.fromMillis(5_000));

    // when
    run("build");

    // then
    assertEquals(jarThen, Files.readString(jar).strip());
    assertEquals("", run("build"));
  }

  @Test
  void shouldBuildAgainOnceTheConsoleCanBeBuilt() throws Exception {
    // given
    installBuild("without", false);
    assertTrue(run("build").contains("Built without the console"));
    assertEquals("", run("build"));

    // when
    installBuild("console/index.html", true);
    Path jar = directory.resolve("skep/bootstrap/target/skep.jar");
    Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(60)));
    String output = run("build");

    // then
    assertEquals("console/index.html", Files.readString(jar).strip());
    assertFalse(output.contains("without the console"), output);
  }

  @Test
  void shouldNotBuildAgainForTheGeneratedTypesOfTheConsole() throws Exception {
    // given
    Path api = Files.createDirectories(directory.resolve("skep/clients/console/src/api"));
    installBuild("console/index.html", true);
    run("build");
    var later = FileTime.from(Instant.now().plusSeconds(60));

    // when
    Files.setLastModifiedTime(Files.writeString(api.resolve("types.d.ts"), ""), later);
    Files.setLastModifiedTime(api, later);

    // then
    assertEquals("", run("build"));
    Files.setLastModifiedTime(Files.writeString(api.resolve("client.ts"), ""), later);
    assertTrue(run("build").contains("Building"));
  }

  /// @param jar the content of the jar that Maven makes
  private void installBuild(String jar, boolean hasNode) throws Exception {
    install("build", bin, Files.readString(Program.ROOT.resolve("bin/build")));
    Path tools = Files.createDirectories(directory.resolve("tools"));
    install("node", tools, hasNode ? "#!/bin/sh\necho true\n" : "#!/bin/sh\nexit 127\n");
    install(
        "mvn",
        tools,
        "#!/bin/sh\nfor a; do case $a in -Dskep.jar=*) echo %s > \"${a#*=}\" ;; esac; done\n"
            .formatted(jar));
  }

  /// @return what the script prints
  private String run(String script, String... arguments) throws Exception {
    var command = new ArrayList<>(List.of(bin.resolve(script).toString()));
    command.addAll(List.of(arguments));
    var variables =
        Map.of(
            "JAVA_HOME",
            directory.resolve("jdk").toString(),
            "PATH",
            directory.resolve("tools") + ":" + System.getenv("PATH"));
    try (Program program = Program.start(directory, variables, command)) {
      program.exitCode();
      return program.output();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void shouldLeaveTheCollectorToTheUserWhereverItIsSet(String variable) throws Exception {
    // when
    List<String> options = options(variable, "-Da=b -XX:+UseZGC");

    // then
    assertTrue(options.stream().noneMatch(option -> option.contains("G1")), options::toString);
    assertTrue(options.contains("-Xmx740m"), options::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx4g, -Xmx",
    "-XX:MaxRAMPercentage=50, -Xmx",
    "-XX:MaxDirectMemorySize=1g, -XX:MaxDirectMemorySize",
    "-XX:MaxGCPauseMillis=50, -XX:MaxGCPauseMillis",
    "-XX:MaxHeapFreeRatio=50, -XX:MinHeapFreeRatio",
    "-XX:-ExitOnOutOfMemoryError, -XX:+ExitOnOutOfMemoryError",
    "-Dio.netty.leakDetection.level=paranoid, -Dio.netty.leakDetection.level",
    "-Dio.netty.recycler.maxCapacityPerThread=4096, -Dio.netty.recycler.maxCapacityPerThread",
  })
  void shouldLeaveOutWhatTheUserSets(String option, String omitted) throws Exception {
    assertTrue(options("A", "").stream().anyMatch(one -> one.startsWith(omitted)));
    assertFalse(
        options("JAVA_TOOL_OPTIONS", option).stream().anyMatch(one -> one.startsWith(omitted)));
  }

  /// Its words begin like those of another collector and end like it.
  @Test
  void shouldTakeNoOtherOptionForACollector() throws Exception {
    assertTrue(
        options("JAVA_OPTS", "-XX:+UseStringDeduplication -XX:MaxGCPauseMillis=9")
            .contains("-XX:+UseG1GC"));
  }

  @ParameterizedTest
  @CsvSource({
    "512m, 512",
    "512MB, 512",
    "512 MiB, 512",
    "1 gigabyte, 1024",
    "'\"512m\"', 512",
    "1GB, 1024",
    "1Gi, 1024",
    "1.5g, 1536",
    "102400m, 102400",
    "524288k, 512",
    "536870912, 512",
  })
  void shouldReadTheMemoryAsKeysReadSizes(String memory, long expected) throws Exception {
    assertEquals(expected, memory(options("SKEP_MEMORY", memory)));
  }

  @Test
  void shouldFindTheLeastLimitOfTheGroupsAboveTheProcess() throws Exception {
    // given
    limit("groups/system.slice/memory.max", "2147483648");
    limit("groups/system.slice/skep.service/memory.max", "max");

    // then
    assertEquals(2048, memory(options("0::/system.slice/skep.service", Map.of())));

    // when
    limit("groups/system.slice/skep.service/memory.max", "536870912");

    // then
    assertEquals(512, memory(options("0::/system.slice/skep.service", Map.of())));
  }

  @Test
  void shouldFindTheLimitOfAContainerThatDoesNotKnowItsCgroupPath() throws Exception {
    // given
    limit("groups/memory.max", "805306368");

    // then
    assertEquals(768, memory(options("0::/", Map.of())));
    assertEquals(768, memory(options("0::/docker/0123456789ab", Map.of())));
  }

  @Test
  void shouldFindTheLimitOfAnOlderKernel() throws Exception {
    // given
    limit("groups/memory/memory.limit_in_bytes", "9223372036854771712");
    limit("groups/memory/jobs/memory.limit_in_bytes", "1610612736");

    // then
    assertEquals(1536, memory(options("5:cpu,cpuacct:/\n4:memory:/jobs\n0::/", Map.of())));
  }

  @Test
  void shouldTakeAGigabyteWithoutALimit() throws Exception {
    assertEquals(1024, memory(options("0::/", Map.of())));
  }
}
