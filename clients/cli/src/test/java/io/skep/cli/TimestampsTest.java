package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.StubServer.Response;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TimestampsTest {
  private static final String TEXT = "2026-03-01T09:30:00.250Z";

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @Test
  void shouldShortenTimesButNotUserTextThatLooksLikeOne() {
    // given
    String page =
        """
        {"page": {"totalItems": 1}, "items": [{"messageKey": "7", "name": "paid", "state": "KEPT",
         "correlationKey": "%s", "messageId": "%s",
         "publishDate": "2026-04-02T10:00:00.125Z", "deadline": "2026-04-02T11:00:00Z"}]}
        """
            .formatted(TEXT, TEXT);
    server.on("POST /v2/messages/search", _ -> Response.json(200, page));

    // when
    String row = shell.run("message list").out().lines().toList().get(1);

    // then
    assertEquals(
        List.of(
            "7",
            "paid",
            TEXT,
            TEXT,
            "BUFFERED",
            "2026-04-02 10:00:00 UTC",
            "2026-04-02 11:00:00 UTC"),
        List.of(row.split(" {2,}")));
  }
}
