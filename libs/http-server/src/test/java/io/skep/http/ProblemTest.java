package io.skep.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.problem.ProblemCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemTest {
  private final Problem leased =
      new Problem(409, "INVALID_STATE", "no").withCode(ProblemCode.JOB_LEASED).with("a", "b");

  @ParameterizedTest
  @CsvSource({
    "400, Bad Request, INVALID_ARGUMENT",
    "409, ALREADY_EXISTS, ALREADY_EXISTS",
    "409, Conflict, INVALID_STATE",
    "413, OUT_OF_RANGE, TOO_LARGE",
    "500, PROCESSING_ERROR, INTERNAL",
    "503, RESOURCE_EXHAUSTED, RESOURCE_EXHAUSTED",
    "503, Service Unavailable, UNAVAILABLE"
  })
  void shouldDeriveAGeneralCode(int status, String title, ProblemCode code) {
    assertTrue(new Problem(status, title, "no").withCode(null).hasCode(code));
  }

  @Test
  void shouldWriteTheCode() {
    assertEquals(
        "{'type':'about:blank','title':'INVALID_STATE','status':409,'detail':'no','code':'JOB_LEASED','instance':'/a'}",
        bodyFor("camunda-client-java/8.9.0"));
  }

  @Test
  void shouldOmitTheCodeForZeebesJavaClient() {
    assertEquals(
        "{'type':'about:blank','title':'INVALID_STATE','status':409,'detail':'no','instance':'/a'}",
        bodyFor("zeebe-client-java/8.6.0"));
  }

  private String bodyFor(String agent) {
    return new String(leased.readableBy(agent).response("/a").body(), UTF_8).replace('"', '\'');
  }
}
