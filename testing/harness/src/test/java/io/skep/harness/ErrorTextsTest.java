package io.skep.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Fails the build when main code recognizes an error by its text instead of its code or type.
class ErrorTextsTest {
  private static final Path ROOT = Path.of("../..");

  /// The files that may examine the text of an error.
  private static final Set<String> EXCEPTIONS =
      Set.of(
          // Stored errors have no codes.
          "problem/FrozenTexts.java",
          "api/FrozenTexts.java",
          // A rejected deployment has one code, and a text that lists all problems of all files.
          // These classes find the file, the line or advice for each problem.
          "definition/DeploymentFiles.java",
          "report/Refusals.java",
          // Groups findings whose messages are alike, and depends on no particular text.
          "application/ModelCheck.java",
          // The operating system and S3 services report a full disk only in words.
          "disk/FullDisk.java",
          "backup/StoredDeletions.java",
          // gRPC has no type for a failed TLS handshake or for a call that is not ready.
          "system/TlsRefusals.java",
          "util/ResponseNotifyClientInterceptor.java",
          // The BPMN validator, the XML parser and the FEEL engine return only messages.
          "model/DesignChecks.java",
          "model/SchemaFaults.java",
          "explain/PastScope.java",
          "expression/SyntaxMessages.java",
          // Jackson, SnakeYAML and the JDK's HTTP client use one exception type for many cases.
          "argument/JsonText.java",
          "file/Entries.java",
          "scenario/YamlParser.java",
          "connection/Api.java",
          "tracing/Obstacles.java",
          // Only the message of a NullPointerException names the call that returned null.
          "code/InternalContext.java",
          // Its `reason` is the provider's status code.
          "agent/OpenAiResponses.java",
          // Operaton names its page limit only in a message.
          "operaton/EngineApi.java",
          // Spring MVC reacts to certain words in a message, so they must be hidden from it.
          "client/SkepException.java",
          // It groups stored incidents by their messages, and decides nothing else.
          "view/ErrorPatterns.java",
          // The user supplies the text, in a retry policy or in a scenario.
          "job/RetryPolicy.java",
          "scenario/Checks.java",
          // It checks the form of Slack's error code.
          "slack/SlackApi.java",
          // Its `detail` is that of an effect, in a format that it defines.
          "dryrun/OutdatedJob.java",
          // It compares with its own constant, which never leaves the process before that.
          "access/ConfiguredAccess.java",
          // They only avoid saying the same thing twice in one message.
          "problems/findings.ts",
          "job/CallProgress.java",
          "postgres/PostgresConnections.java");

  private static final List<Source> SOURCES = new ArrayList<>();

  /// A file of main code, named by its directory and file name.
  private record Source(String name, String text) {}

  @BeforeAll
  static void readSources() throws IOException {
    read(ROOT.resolve("clients/console/src"));
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    for (String module : groups("<module>(.+)</module>", pom))
      read(ROOT.resolve(module).resolve("src/main/java"));
  }

  private static void read(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) return;
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        String name = file.getName(file.getNameCount() - 2) + "/" + file.getFileName();
        if (name.matches(".*(?<!\\.test|\\.d)\\.(java|tsx?)"))
          SOURCES.add(new Source(name, Files.readString(file)));
      }
    }
  }

  @Test
  void shouldNotRecognizeErrorsByTheirText() {
    var found = new TreeMap<String, List<String>>();
    for (Source source : SOURCES)
      for (String match : ErrorTexts.matchesIn(source.text()))
        found.computeIfAbsent(source.name(), _ -> new ArrayList<>()).add(match);
    List<String> unused = EXCEPTIONS.stream().filter(name -> !found.containsKey(name)).toList();

    found.keySet().removeAll(EXCEPTIONS);

    assertEquals(Map.of(), found, "Use a ProblemCode or a type, or add an exception");
    assertEquals(List.of(), unused, "These exceptions are no longer needed");
  }

  /// If this fails, restore the message: stored data and clients depend on it.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          problem/FrozenTexts | MessageQueues | Retry later, or publish the message with a time to live."
          problem/FrozenTexts | Rejection | "Expected all brokers to run this version of Skep before
          problem/FrozenTexts | CommandDelivery | "Expected all brokers to run this version of Skep before
          problem/FrozenTexts | StoredResponses | "Expected to repeat the response for this idempotency key
          problem/FrozenTexts | LocalHistory | "Expected a history to search, but this broker keeps none
          problem/FrozenTexts | HistoryQueries | "Expected to search the history, but history is disabled
          problem/FrozenTexts | UserTasks | but it waits for a listener of type
          problem/FrozenTexts | Pauses | but it is paused: try again after an operator has resumed it
          problem/FrozenTexts | Leases | it is leased, and a lease token must be provided
          problem/FrozenTexts | MigrationPlan | no mapping instruction defined
          problem/FrozenTexts | DeferredRequests | Expected the process instance to complete, but it was canceled
          problem/FrozenTexts | Budget | SKEP_MEMORY
          problem/FrozenTexts | InstanceSizeLimit | SKEP_MEMORY
          problem/FrozenTexts | Runaways | SKEP_MEMORY
          api/FrozenTexts | MigrationPlan | no mapping instruction defined
          api/FrozenTexts | DeferredRequests | "Expected process instance %d to end
          api/FrozenTexts | RouteTable | "Expected an endpoint of this API
          """)
  void shouldKeepFrozenTexts(String reader, String producer, String text) {
    assertTrue(codeOf(reader).contains(text.replace("%d", "(\\\\d+)")), reader);
    assertTrue(codeOf(producer).contains(text), producer);
  }

  @Test
  void shouldUseOnlyDeclaredCodesInClients() {
    String constant = "(?m)^  ([A-Z_]+)[,;]$";
    var used = new ArrayList<>(groups(constant, codeOf("api/ProblemCode")));
    for (Source source : SOURCES) used.addAll(groups("\\.hasCode\\(\"(\\w+)\"", source.text()));
    assertFalse(used.isEmpty());

    used.removeAll(groups(constant, codeOf("problem/ProblemCode")));

    assertEquals(List.of(), used);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (e.getMessage().contains(\"full\")) retry();",
        "return String.valueOf(e.getMessage())\n    .toLowerCase(Locale.ROOT).startsWith(FULL);",
        "return rejection.message().endsWith(ADVICE);",
        "String said = String.valueOf(e.getMessage()); return said.equals(\"full\");",
        "return FULL.equals(e.detail());",
        "return FULL.matcher(body.path(\"detail\").asText()).find();",
        "return WORDS.stream().anyMatch(message::contains);",
        "switch (e.getMessage()) { case \"full\" -> retry(); }",
        "if (error.message?.includes('full')) retry();",
        "if (/full/.test(explain(error))) retry();",
        "const { detail } = problem; return detail === 'full';"
      })
  void shouldFindAMatch(String code) {
    assertEquals(1, ErrorTexts.matchesIn(code).size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (e.hasCode(ProblemCode.JOB_LEASED)) log(e.getMessage());",
        "if (!problems.contains(problem)) problems.add(problem);",
        "if (!message.equals(previous)) log(message);",
        "// e.getMessage().contains(\"full\")"
      })
  void shouldAllowOtherUsesOfAText(String code) {
    assertEquals(List.of(), ErrorTexts.matchesIn(code));
  }

  /// Returns the code of the classes with this name, which may include their directory.
  private static String codeOf(String name) {
    var code = new StringBuilder();
    for (Source source : SOURCES)
      if (source.name().equals(name + ".java") || source.name().endsWith("/" + name + ".java"))
        code.append(source.text().replaceAll("(?m)^\\s*//.*$", ""));
    return code.toString();
  }

  private static List<String> groups(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(m -> m.group(1)).distinct().toList();
  }
}
