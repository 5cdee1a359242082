package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.port.out.CallSpan;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Every connector that uses HTTP records a client span.
class ConnectorSpansTest {
  private static final TraceContext PARENT = new TraceContext(1, 2, 3, 1, "");

  @AutoClose private final MockServer server = new MockServer();

  @AutoClose
  private final WorkerRig rig =
      new WorkerRig(
          false, List.of(), "127.0.0.1", EnumSet.allOf(OptionalConnector.class), server.url(""));

  static Stream<Arguments> connectors() {
    return Stream.of(
        Arguments.of(ConnectorSettings.REST, "{'method': 'GET', 'url': 'URL?key=hush'}"),
        Arguments.of(
            ConnectorSettings.GRAPHQL,
            "{'graphql': {'method': 'post', 'url': 'URL', 'query': '{hush}'}}"),
        Arguments.of(
            ConnectorSettings.SENDGRID,
            "{'apiKey': 'hush', 'from': {'email': 'a@example.com'}, 'to': {'email': 'b@example.com'}, 'template': {'id': 'd'}}"),
        Arguments.of(
            ConnectorSettings.SLACK,
            "{'token': 'hush', 'method': 'chat.postMessage', 'data': {'channel': 'C1', 'text': 'Hi'}}"),
        Arguments.of(
            ConnectorSettings.AI_AGENT_TASK,
            "{'provider': {'type': 'openai', 'openai': {'authentication': {'apiKey': 'hush'}, 'model': {'model': 'm'}}}, 'data': {'userPrompt': {'prompt': 'Hi'}}}"));
  }

  @ParameterizedTest
  @MethodSource("connectors")
  void shouldRecordOneSpanInTheTraceOfTheJob(String type, String input) {
    // given
    int port = URI.create(server.url("")).getPort();
    String fields = input.replace("URL", server.url("/"));

    // when
    rig.run(rig.job(type, json(fields), json("{}").put("traceparent", PARENT.traceparent())));

    // then
    assertEquals(1, rig.spans.size(), rig.spans::toString);
    CallSpan span = rig.spans.getFirst();
    assertEquals(PARENT.spanId(), span.parentSpanId());
    assertEquals(type, span.job().type());
    assertEquals(port, span.request().port());
    assertFalse(span.toString().contains("hush"), span::toString);
  }
}
