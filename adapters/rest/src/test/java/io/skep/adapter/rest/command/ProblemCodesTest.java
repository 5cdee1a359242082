package io.skep.adapter.rest.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Problems;
import io.skep.domain.engine.Rejection;
import io.skep.domain.problem.ProblemCode;
import io.skep.http.Problem;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProblemCodesTest {
  private static final Path DESCRIPTION =
      Path.of("src/main/resources/io/skep/adapter/rest/openapi.yaml");

  @Test
  void shouldDescribeExactlyTheDeclaredCodes() throws IOException {
    String text = Files.readString(DESCRIPTION);
    int start = text.indexOf("General codes:");
    String list = text.substring(start, text.indexOf(" instance: ", start));

    List<String> described =
        Pattern.compile("- `(\\w+)`: \\S").matcher(list).results().map(m -> m.group(1)).toList();

    assertEquals(Stream.of(ProblemCode.values()).map(Enum::name).toList(), described);
  }

  @Test
  void shouldPassOnTheCodeOfARejection() {
    var rejection = new Rejection(Rejection.Reason.INVALID_STATE, "no", ProblemCode.JOB_LEASED);

    Problem problem = Problems.ofFailure(new Reply.Answered(rejection));

    assertEquals("INVALID_STATE", problem.title());
    assertTrue(problem.hasCode(ProblemCode.JOB_LEASED));
  }

  @Test
  void shouldDistinguishACanceledInstanceFromATimeout() {
    String canceled = "Expected the process instance to complete, but it was canceled";

    assertTrue(timeout(canceled).hasCode(ProblemCode.INSTANCE_CANCELED));
    assertTrue(timeout("too late").hasCode(ProblemCode.DEADLINE_EXCEEDED));
  }

  private static Problem timeout(String message) {
    return Problems.of(new Reply.Refused(Reply.Reason.TIMEOUT, message, -1));
  }
}
