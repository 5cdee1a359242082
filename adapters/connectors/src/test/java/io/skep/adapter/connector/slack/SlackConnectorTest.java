package io.skep.adapter.connector.slack;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.SLACK;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.net.URLDecoder;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlackConnectorTest {
  private static final String POST = "chat.postMessage";
  private static final String WITH_DOCUMENT =
      """
      {'channel': '#a', 'text': 'Hi', 'thread': '1.10',
       'documents': [{'camunda.document.type': 'inline', 'name': 'a.txt', 'content': 'abc'}]}""";

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig(OptionalConnector.SLACK, server.url(""));

  private static MockServer.Response ok(String fields) {
    return response(200, json(fields).put("ok", true).toString());
  }

  private static MockServer.Response refusal(String fields) {
    return response(200, json(fields).put("ok", false).toString());
  }

  private static MockServer.Response uploadUrl(String url) {
    return ok("{'file_id': 'F1', 'upload_url': '%s'}".formatted(url));
  }

  private JobCommand run(String method, String data) {
    var input = json("{'token': 'xoxb-hush', 'method': '%s', 'data': %s}".formatted(method, data));
    return rig.run(rig.job(SLACK, input, json("{'resultVariable': 'r'}")));
  }

  private static JsonNode result(JobCommand outcome) {
    return Trees.of(assertInstanceOf(CompleteJob.class, outcome, outcome::toString).variables())
        .path("r");
  }

  private static void assertFailure(JobCommand outcome, int retries, String code, String text) {
    FailJob failure = assertInstanceOf(FailJob.class, outcome);
    JsonNode error = Trees.of(failure.variables()).path("error");
    assertTrue(error.path("message").asText().contains(text), error::toString);
    assertEquals(code, error.path("code").asText());
    assertEquals(retries, failure.retries());
  }

  /// Each request's method and decoded form, with single quotes for double ones.
  private List<String> calls() {
    return server.requests().stream()
        .map(
            each -> each.line().replace("POST /", "") + " " + URLDecoder.decode(each.body(), UTF_8))
        .map(call -> call.replace('"', '\''))
        .toList();
  }

  @Test
  void shouldPostTextAndReturnSlacksResponse() {
    server.answer(ok("{'ts': '1.20', 'channel': 'C1', 'message': {'text': 'x', 'bot_id': 'B1'}}"));

    JsonNode result =
        result(run(POST, "{'channel': '#a', 'messageType': 'plainText', 'text': 'ü&channel=b'}"));

    assertEquals("text=%C3%BC%26channel%3Db&channel=%23a", server.requests().getFirst().body());
    assertEquals("Bearer xoxb-hush", server.requests().getFirst().header("Authorization"));
    assertEquals("1.20", result.path("ts").asText());
    assertEquals("B1", result.at("/message/botID").asText());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          chat.postMessage | {'channel': 'C1', 'messageType': 'messageBlock', 'blockContent': [{'type': 'divider'}]} | blocks=[{'type':'divider'}]&channel=C1
          chat.postMessage | {'channel': 'C1', 'blockContent': {'blocks': [{'type': 'divider'}]}, 'text': 'a'} | blocks=[{'type':'divider'}]&text=a&channel=C1
          conversations.create | {'newChannelName': 'a', 'visibility': 'PRIVATE'} | name=a&is_private=true
          conversations.create | {'newChannelName': 'a', 'visibility': 'PUBLIC'} | name=a&is_private=false
          conversations.invite | {'channelType': 'channelId', 'channelId': 'C1', 'users': 'U1, U2, #b'} | channel=C1&users=U1,U2
          reactions.add | {'channel': 'C1', 'timestamp': '1.10', 'emoji': ':eyes:'} | timestamp=1.10&channel=C1&name=eyes
          pins.add | {'channel': 'C1', 'timestamp': '1.10'} | timestamp=1.10&channel=C1
          pins.remove | {'channel': 'C1', 'timestamp': '1.10'} | timestamp=1.10&channel=C1
          """)
  void shouldCall(String method, String data, String form) {
    server.answer(ok("{}"));

    result(run(method, data));

    assertEquals(List.of(method + " " + form), calls());
  }

  @Test
  void shouldLookUpChannelsAndUsersAcrossPages() {
    // given
    server.answer(
        ok("{'channels': [{'id': 'C0', 'name': 'other'}]}"),
        ok("{'channels': [{'id': 'C1', 'name': 'ops'}]}"),
        ok(
            """
            {'members': [{'id': 'U0', 'name': 'eve', 'real_name': 'ann'}, {'id': 'U4', 'real_name': 'Cy D'}],
             'response_metadata': {'next_cursor': 'n'}}"""),
        ok("{'members': [{'id': 'U1', 'name': 'ann'}]}"),
        ok("{'user': {'id': 'U2'}}"),
        ok("{}"));

    // when
    result(
        run(
            "conversations.invite",
            "{'channelName': 'ops', 'users': ['@ann', 'bob@example.com', 'U3', '@Cy D', 5]}"));

    // then
    assertEquals(
        List.of(
            "conversations.list types=public_channel&exclude_archived=true&limit=200",
            "conversations.list types=private_channel&exclude_archived=true&limit=200",
            "users.list limit=200",
            "users.list limit=200&cursor=n",
            "users.lookupByEmail email=bob@example.com",
            "conversations.invite channel=C1&users=U1,U2,U3,U4"),
        calls());
  }

  @Test
  void shouldNotGuessBetweenUsersOfOneName() {
    server.answer(
        ok("{'members': [{'id': 'U1', 'real_name': 'Al'}, {'id': 'U2', 'real_name': 'Al'}]}"));

    assertFailure(run(POST, "{'channel': '@Al', 'text': 'Hi'}"), 0, "users_not_found", "found 2");
    assertEquals(1, calls().size());
  }

  @Test
  void shouldUploadDocumentsWithoutTheTokenAndShareThemAfterTheMessage() {
    // given
    server.answer(
        uploadUrl(server.url("/upload")),
        response(200, "OK - 3"),
        ok("{'channel': 'C1'}"),
        ok("{'files': [{'id': 'F1'}]}"));

    // when
    JsonNode result = result(run(POST, WITH_DOCUMENT));

    // then
    assertEquals(
        List.of(
            "files.getUploadURLExternal filename=a.txt&length=3",
            "upload abc",
            "chat.postMessage text=Hi&thread_ts=1.10&channel=#a",
            "files.completeUploadExternal thread_ts=1.10&channel_id=C1&files=[{'id':'F1','title':'a.txt'}]"),
        calls());
    assertEquals("", server.requests().get(1).header("Authorization"));
    assertEquals("F1", result.at("/files/0/id").asText());
  }

  @Test
  void shouldRetryAFailedUploadButNotAPostedMessage() {
    server.answer(uploadUrl(server.url("/upload")), response(500, ""));
    assertFailure(run(POST, WITH_DOCUMENT), 2, "500", "upload");

    server.answer(
        uploadUrl(server.url("/upload")),
        response(200, ""),
        ok("{'channel': 'C1'}"),
        refusal("{'error': 'not_in_channel'}"));
    assertFailure(run(POST, WITH_DOCUMENT), 0, "not_in_channel", "The call was made");
  }

  @Test
  void shouldWaitOnlyForATemporaryRefusal() {
    String data = "{'channel': 'C1', 'text': 'Hi'}";
    server.answer(
        refusal("{'error': 'missing_scope', 'needed': 'chat:write xoxb-hush'}"),
        response(429, "", "Retry-After: 30"),
        response(200, "<html>"));

    assertFailure(run(POST, data), 0, "missing_scope", "the token needs chat:write ***");
    assertFailure(run(POST, data), 3, "429", "status 429");
    rig.nowMs.addAndGet(30_000);
    assertFailure(run(POST, data), 0, "UNREADABLE_RESPONSE", "has no 'ok'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          admin.users.remove | {} | one of chat.postMessage
          chat.postMessage | {'channel': '@ann'} | data.text
          chat.postMessage | {'channel': '@ann', 'blockContent': 'Hi'} | a list of Slack blocks
          chat.postMessage | {'channel': '@ann', 'text': 'Hi', 'documents': [1]} | a document
          conversations.invite | {'channelName': 'a', 'users': [1]} | data.users
          reactions.add | {'channel': '#a', 'timestamp': '1.1'} | data.emoji
          pins.add | {'channel': '#a'} | data.timestamp
          """)
  void shouldRaiseAnIncidentBeforeAnyCall(String method, String data, String text) {
    assertFailure(run(method, data), 0, "", text);
    assertEquals(List.of(), calls());
  }
}
