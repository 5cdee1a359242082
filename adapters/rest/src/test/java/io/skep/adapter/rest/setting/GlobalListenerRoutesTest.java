package io.skep.adapter.rest.setting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.command.FakeEngine;
import io.skep.domain.engine.Answer.GlobalListenersRead;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.DeleteGlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.UpdateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.port.out.Reply.Answered;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobalListenerRoutesTest {
  private static final GlobalListener AUDIT =
      new GlobalListener(
          "audit",
          List.of(TaskStep.CREATING, TaskStep.CANCELING),
          "note",
          3,
          false,
          50,
          ListenerSource.API);
  private static final GlobalListener GUARD =
      new GlobalListener(
          "guard", List.of(TaskStep.ALL), "check", 1, true, 90, ListenerSource.CONFIGURATION);

  private final FakeEngine engine = new FakeEngine();

  @Test
  void shouldCreateOneWithWhatIsUsual() {
    // given
    engine.reply = new Answered(new GlobalListenersRead(List.of(AUDIT)));

    // when
    String answer =
        engine.call(
            "POST /v2/global-task-listeners",
            "{\"id\":\"audit\",\"type\":\"note\",\"eventTypes\":[\"creating\",\"canceling\"]}");

    // then
    assertEquals(new CreateGlobalListener(AUDIT), engine.command());
    assertEquals(
        "201 {\"id\":\"audit\",\"eventTypes\":[\"creating\",\"canceling\"],\"type\":\"note\","
            + "\"retries\":3,\"afterNonGlobal\":false,\"priority\":50,\"source\":\"API\"}",
        answer);
  }

  @Test
  void shouldChangeAndDeleteTheOneInThePath() {
    // given
    engine.reply = new Answered(new GlobalListenersRead(List.of(AUDIT)));

    // when
    String put =
        engine.call(
            "PUT /v2/global-task-listeners/audit",
            "{\"type\":\"note\",\"eventTypes\":[\"creating\",\"canceling\"],\"priority\":50}");

    // then
    assertTrue(put.startsWith("200 "), put);
    assertEquals(new UpdateGlobalListener(AUDIT), engine.command());

    // when
    String deleted = engine.call("DELETE /v2/global-task-listeners/audit", "");

    // then
    assertTrue(deleted.startsWith("204"), deleted);
    assertEquals(new DeleteGlobalListener("audit"), engine.command());
  }

  @Test
  void shouldReturnAListenerByIdOrNotFound() {
    // given
    engine.reply = new Answered(new GlobalListenersRead(List.of(AUDIT, GUARD)));

    // then
    assertTrue(engine.call("GET /v2/global-task-listeners/guard", "").startsWith("200 {\"id\":"));
    assertTrue(engine.call("GET /v2/global-task-listeners/none", "").startsWith("404 "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                            | audit,guard
          {"filter":{"source":"CONFIGURATION"}}                         | guard
          {"filter":{"eventTypes":["canceling"]}}                       | audit
          {"filter":{"priority":{"$in":[50,60]},"id":{"$like":"a*"}}}   | audit
          {"filter":{"id":{"$neq":"audit"}}}                            | guard
          {"sort":[{"field":"priority","order":"DESC"}]}                | guard,audit
          {"filter":{"id":{"$notIn":["audit"]},"type":{"$exists":true}}} | guard
          {"filter":{"type":{"$exists":false}}}                         | ''
          {"filter":{"retries":{"$neq":"77"},"id":{"$in":[]}}}          | audit,guard
          {"filter":{"priority":{"$gt":50,"$lte":100}}}                 | guard
          {"filter":{"retries":{"$gte":3,"$lt":10}}}                    | audit
          {"filter":{"retries":{"$lt":1}}}                              | ''
          {"page":{"from":1}}                                           | guard
          """)
  void shouldFindThoseThatAreAskedFor(String body, String ids) {
    // given
    engine.reply = new Answered(new GlobalListenersRead(List.of(AUDIT, GUARD)));

    // when
    String answer = engine.call("POST /v2/global-task-listeners/search", body);

    // then
    String found =
        Pattern.compile("\"id\":\"(\\w+)\"")
            .matcher(answer)
            .results()
            .map(id -> id.group(1))
            .collect(Collectors.joining(","));
    assertEquals(ids, found, answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id":"a","type":"b"}                                | eventTypes
          {"id":"a","type":"b","eventTypes":["starting"]}      | creating
          {"type":"b","eventTypes":["all"]}                    | id
          {"id":"a","type":"b","eventTypes":["all"],"x":1}     | x
          """)
  void shouldRefuseWhatIsNoListener(String body, String reason) {
    // when
    String answer = engine.call("POST /v2/global-task-listeners", body);

    // then
    assertTrue(answer.startsWith("400 ") && answer.contains(reason), answer);
  }
}
