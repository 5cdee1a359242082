package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.view.WaitReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fails the build when code that shows why an instance waits derives a reason itself. Part of that
/// code is TypeScript, so the rule reads sources.
class WaitReasonRuleTest {
  private static final List<String> CLIENTS =
      List.of(
          "clients/cli/src/main",
          "clients/console/src",
          "clients/devtools/src/main",
          "clients/test-kit/src/main",
          "adapters/rest/src/main/java/io/skep/adapter/rest/mcp",
          "bootstrap/src/main/java/io/skep/bootstrap/embedded");

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(//|/\\*|\\*).*$");

  /// The raw wait states, and the wording of [WaitReason].
  private static final Pattern DERIVATION =
      Pattern.compile(
          "wait-states|waitStateType|WaitStateDetails|not activated by|did not finish in time"
              + "|has thrown an error|to be claimed|to (claim|complete) the task|timer,? due"
              + "|its child (instance|elements)|incident to be resolved|joining gateway"
              + "|report buffered messages|activities to be activated");

  /// The fields from which the server decides the reason of a job, user task or timer.
  private static final Pattern INPUT =
      Pattern.compile(
          "\\.(retries|deadline|worker|assignee|candidateUsers|candidateGroups|repetitions)\\b");

  @Test
  void shouldLeaveWaitReasonsToTheServer() throws IOException {
    var violations = new ArrayList<String>();
    for (String client : CLIENTS) {
      List<Path> sources = sources(Path.of("..", client));
      assertFalse(sources.isEmpty(), client);
      for (Path source : sources)
        for (String found : violations(Files.readString(source)))
          violations.add(source + ": " + found);
    }

    assertEquals(List.of(), violations, "Add the reason to WaitReason, and only show it here");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "search('element-instances/wait-states', { filter })",
        "return switch (details.waitStateType()) {",
        "return assignee.isEmpty() ? \"the task to be claimed\" : assignee;",
        "const text = (reason: WaitReason) => (reason.job.retries ? 'busy' : 'stuck');"
      })
  void shouldRejectAClientThatDerivesAReason(String source) {
    assertEquals(1, violations(source).size());
  }

  @Test
  void shouldDescribeEveryCodeInTheApi() throws IOException {
    String codes = String.join(", ", Stream.of(WaitReason.Code.values()).map(Enum::name).toList());
    Path api = Path.of("../adapters/rest/src/main/resources/io/skep/adapter/rest/openapi.yaml");

    assertTrue(Files.readString(api).contains("One of " + codes + "."), codes);
  }

  private static List<String> violations(String source) {
    String code = COMMENT.matcher(source).replaceAll("");
    Stream<MatchResult> inputs =
        code.contains("WaitReason") ? INPUT.matcher(code).results() : Stream.empty();
    return Stream.concat(DERIVATION.matcher(code).results(), inputs)
        .map(MatchResult::group)
        .toList();
  }

  /// The generated `types.d.ts` describes the whole API.
  private static List<Path> sources(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().matches(".*(?<!\\.d)\\.(java|tsx?)")).toList();
    }
  }
}
