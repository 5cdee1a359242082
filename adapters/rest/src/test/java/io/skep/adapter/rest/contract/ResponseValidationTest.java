package io.skep.adapter.rest.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseValidationTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | application/json | {"traceId":null,"url":null,"extra":1} | 'extra' is not defined
          200 | application/json | {"traceId":null}                      | 'url' not found
          200 | application/json | {"traceId":1,"url":null}              | /traceId: integer found
          200 | application/json | {                                     | not JSON
          200 | text/plain       | text                                  | text/plain is not declared
          201 | application/json | {"traceId":null,"url":null}           | status is not declared
          404 | application/problem+json | {}                            | 'title' not found
          """,
      quoteCharacter = '`')
  void shouldReportResponseThatDoesNotMatch(int status, String type, String body, String expected) {
    // given
    var table = new RouteTable();
    var response = new Response(status, type, body.getBytes(UTF_8));
    table
        .requiring(Operation.OPEN)
        .get("/v2/process-instances/{key}/trace", Handler.now(_ -> response));

    // when
    TestClient.send(table, "GET /v2/process-instances/1/trace", "");

    // then
    String message =
        assertThrows(AssertionError.class, ResponseValidation::assertValid).getMessage();
    assertTrue(message.contains(expected), message);
  }
}
