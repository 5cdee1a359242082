package io.skep.domain.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ErrorPatternsTest {

  @Test
  void shouldMaskNumbersAndIds() {
    assertEquals(
        "Payment of # for order A-# failed",
        ErrorPatterns.of("Payment of 1,200.50 for order A-17 failed"));
    assertEquals("No user #", ErrorPatterns.of("No user 123e4567-e89b-12d3-a456-426614174000"));
    assertEquals("Trace # is defaced", ErrorPatterns.of("Trace 4bf92f3577b34da6 is defaced"));
    assertEquals("Sum #", ErrorPatterns.of("Sum 12345678.50"));
  }

  @Test
  void shouldKeepHttpStatusCodes() {
    for (String message :
        List.of(
            "HTTP 401",
            "HTTP/1.1 503",
            "Request failed with status code 429",
            "{\"statusCode\": 500}",
            "Received 502 Bad Gateway",
            "404 Not Found")) assertEquals(message, ErrorPatterns.of(message));
    assertEquals("HTTP 503 for order #", ErrorPatterns.of("HTTP 503 for order 401"));
  }

  @Test
  void shouldMaskNumbersThatOnlyResembleStatusCodes() {
    assertEquals("Order # not found", ErrorPatterns.of("Order 404 not found"));
    assertEquals("Status #, status #", ErrorPatterns.of("Status 4011, status 401.5"));
    assertEquals("No http://#/a", ErrorPatterns.of("No http://192.168.0.1/a"));
  }

  private static String causeOf(String... warnings) {
    return ErrorPatterns.causeOf(
        "Expected result of the expression 'amount >\n 100' to be 'BOOLEAN', but was 'NULL'. The evaluation reported the following warnings:\n"
            + String.join("\n", warnings));
  }

  @Test
  void shouldKeepTheWarningsInACause() {
    assertEquals(
        """
        Expected result of the expression 'amount > 100' to be 'BOOLEAN', but was 'NULL'.
        [NO_VARIABLE_FOUND] No variable found with name 'line2'
        [NOT_COMPARABLE] Can't compare 'null' with '#'""",
        causeOf(
            "[NO_VARIABLE_FOUND] No variable found with name 'line2'",
            "[NOT_COMPARABLE] Can't compare 'null' with '100'",
            "[NOT_COMPARABLE] Can't compare 'null' with '200'"));
  }

  @Test
  void shouldKeepOnlyTheTypeOfAValueInAWarning() {
    Map.of(
            "\"sixty\"", "\"…\"",
            "\"it's 6\"", "\"…\"",
            "[1, \"a\"]", "[…]",
            "{a:{b:1}}", "{…}")
        .forEach(
            (value, type) ->
                assertEquals(
                    "[NOT_COMPARABLE] Can't compare '%s' with '#'".formatted(type),
                    causeOf("[NOT_COMPARABLE] Can't compare '%s' with '100'".formatted(value))
                        .lines()
                        .toList()
                        .getLast()));
    assertEquals(
        "[FAILURE] Failed to invoke function 'number': Can't parse '…' as a number",
        causeOf(
                "[FAILURE] Failed to invoke function 'number': Can't parse 'it's sixty' as a number")
            .lines()
            .toList()
            .getLast());
    assertEquals(
        causeOf(
            "[NO_CONTEXT_ENTRY_FOUND] No context entry found with key 'b'. Available keys: 'c'"),
        causeOf(
            "[NO_CONTEXT_ENTRY_FOUND] No context entry found with key 'b'. Available keys: 'd', 'e'"));
  }

  @Test
  void shouldContinueACauseOnlyAfterAColon() {
    assertEquals(
        "Refused order #", ErrorPatterns.causeOf("Refused order 17\n\tat Payment.java:12"));
    assertEquals(
        "Validation failed:\niban is missing",
        ErrorPatterns.causeOf("Validation failed:\n  iban is missing\n\tat Payment.java:12\n"));
    assertEquals("", ErrorPatterns.causeOf(" "));
  }

  @Test
  void shouldKeepTheBeginningOfTheFirstLine() {
    assertEquals("Refused", ErrorPatterns.of("\n Refused \r\n\tat Payment.java:12"));
    assertEquals("", ErrorPatterns.of(" "));
    assertEquals("x".repeat(499), ErrorPatterns.of("x".repeat(499) + "😀 and more"));
  }
}
