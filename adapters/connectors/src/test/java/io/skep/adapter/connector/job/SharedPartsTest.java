package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.json.JsonObject;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// [InputDocuments] and [ServiceCall], as the connectors of providers use them.
class SharedPartsTest {
  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig(true, List.of());
  private final Room room = new Room(new Semaphore(1));
  private final CallProgress progress = new CallProgress();

  private List<String> load(String value) {
    String fields = "{'files': %s}".formatted(value).replace("KIND", "'camunda.document.type'");
    return new InputDocuments(rig.core(), work())
        .loadAll(new Input("", json(fields)), "files").stream()
            .map(d -> d.fileName() + " " + d.contentType() + " " + new String(d.content(), UTF_8))
            .toList();
  }

  private Work work() {
    var job = rig.job(ConnectorSettings.REST, json("{}"), json("{}"));
    var input = new Input("", json("{}"));
    return new Work(
        1,
        "north",
        input,
        new Redaction(),
        room,
        JsonObject.empty(),
        progress,
        rig.rule(job, progress),
        job,
        rig.rules,
        null);
  }

  private ServiceCall call() {
    return new ServiceCall(
        rig.core().http(), InstantSource.system(), work(), URI.create(server.url("/a")));
  }

  @Test
  void shouldLoadDocumentsOfEachKind() {
    server.answer(response(200, "far", "Content-Type: text/x-far"));

    List<String> loaded =
        load(
            "[%s, {KIND: 'inline', 'name': 'a.JSON', 'content': [1]}, {KIND: 'external', 'url': '%s'}]"
                .formatted(rig.document("kept", "north"), server.url("/files/b")));

    assertEquals(
        List.of("note.txt text/plain kept", "a.JSON application/json [1]", "b text/x-far far"),
        loaded);
  }

  @Test
  void shouldLoadOneDocumentOrNone() {
    assertEquals(
        List.of("document application/octet-stream x"), load("{KIND: 'inline', 'content': 'x'}"));
    assertEquals(List.of(), load("null"));
  }

  @Test
  void shouldRefuseWhatIsNoDocument() {
    for (String value : List.of("'a'", "{KIND: 'inline'}", "{KIND: 'external', 'url': 'a b'}"))
      assertThrows(InputException.class, () -> load(value), value);
  }

  @Test
  void shouldNotLoadADocumentOfAnotherTenant() {
    String document = rig.document("kept", "south").toString();

    var failure = assertThrows(ConnectorException.class, () -> load(document));

    assertEquals("DOCUMENT_NOT_FOUND", failure.code());
  }

  @Test
  void shouldPostJsonAndParseTheResponse() {
    server.answer(response(201, "{\"id\": 7}"));

    var response = call().header("X-Key", "k\n").post(json("{'a': 1}"));

    assertEquals(json("{'id': 7}"), response.body());
    assertEquals("{\"a\":1}", server.requests().getFirst().body());
    assertEquals("k", server.requests().getFirst().header("X-Key"));
  }

  @Test
  void shouldReturnAnErrorResponseAndNoteItsPause() {
    server.answer(response(429, "slow down", "Retry-After: 30"));

    var response = call().post(json("{}"));

    assertEquals("429 slow down", response.status() + " " + response.body().asText());
    assertEquals(30_000, progress.retryAfterMs());
  }

  @Test
  void shouldFollowNoRedirect() {
    server.answer(response(307, "", "Location: /b"));

    assertEquals(307, call().post(json("{}")).status());
  }

  @Test
  void shouldRefuseAHeaderWithALineBreak() {
    assertThrows(InputException.class, () -> call().header("X-Key", "a\r\nX-Other: b"));
  }
}
