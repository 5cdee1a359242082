package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Commands of users who lack some permissions.
class ForbiddenTest {
  private final FakeApi api = new FakeApi();

  ForbiddenTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void shouldGoOnWithOtherInstancesAndNameTheForbiddenOne() {
    // given
    api.refuses("POST /v2/process-instances/5/cancellation", 403, "Expected CANCEL on 'order'");

    // when
    Result result = api.type("cancel", "5", "6");

    // then
    assertEquals(
        new Result(1, "Cancelled 6\n", "5: You may not do that: Expected CANCEL on 'order'\n"),
        result);
  }

  @Test
  void shouldCompleteATaskOfWhoMayNeitherReadItNorCompleteJobs() {
    api.refuses("POST /v2/jobs/5/completion", 403, "Expected UPDATE");

    assertEquals(new Result(0, "Completed\n", ""), api.type("complete", "5"));
  }

  @Test
  void shouldTellTheRefusalOfAJobIfItsKeyIsNoTask() {
    // given
    api.refuses("POST /v2/jobs/5/completion", 403, "Expected UPDATE");

    for (int status : new int[] {403, 404}) {
      // when
      api.refuses("POST /v2/user-tasks/5/completion", status, "Expected COMPLETE");
      Result result = api.type("complete", "5");

      // then
      assertTrue(result.err().contains("You may not do that: Expected UPDATE"), result::err);
      assertEquals(status == 403, result.err().contains("Expected COMPLETE"), result::err);
    }
  }

  @Test
  void shouldNotAdviseToFollowAnOperationThatMayNotBeRead() {
    // given
    api.refuses("GET /v2/batch-operations/7", 403, "Expected READ on BATCH");

    // when
    Result result = api.type("operations", "7", "--wait");

    // then
    assertTrue(result.err().contains("Expected READ on BATCH"), result::err);
    assertFalse(result.err().contains("follows it"), result::err);
  }
}
