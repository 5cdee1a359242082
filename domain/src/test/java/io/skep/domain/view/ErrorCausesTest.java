package io.skep.domain.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The causes of the messages that workers send.
class ErrorCausesTest {
  private static final String ALPHABET =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

  private static Map<String, List<String>> messagesByLabel() throws IOException {
    var messages = new LinkedHashMap<String, List<String>>();
    try (InputStream file = ErrorCausesTest.class.getResourceAsStream("error-messages.txt")) {
      for (String line : new String(file.readAllBytes(), UTF_8).lines().toList()) {
        if (line.startsWith("== ")) messages.put(line, new ArrayList<>());
        else if (!line.isEmpty() && !line.startsWith("#"))
          messages.lastEntry().getValue().add(line.replace("\\n", "\n").replace("\\t", "\t"));
      }
    }
    return messages;
  }

  @Test
  void shouldFindTwentyCausesInTwoHundredMessages() throws IOException {
    // given
    Map<String, List<String>> messages = messagesByLabel();
    assertEquals(20, messages.size());
    assertEquals(200, messages.values().stream().mapToInt(List::size).sum());

    // when
    var labelsByCause = new LinkedHashMap<String, Set<String>>();
    messages.forEach(
        (label, its) -> {
          for (String message : its)
            labelsByCause
                .computeIfAbsent(ErrorPatterns.causeOf(message), _ -> new HashSet<>())
                .add(label);
        });

    // then
    assertEquals(20, labelsByCause.size(), () -> String.join("\n", labelsByCause.keySet()));
    labelsByCause.forEach((cause, labels) -> assertEquals(1, labels.size(), cause + labels));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          SMTP 451 temporary failure for <ada@example.com>        | SMTP 451 temporary failure for <…>
          Outcome unknown; request-id: req_H7ZsjwGgvJcYOt         | Outcome unknown; request-id: #
          No booking with orderId=KXQPTM                          | No booking with orderId=#
          Session QwzKmnbTrPLxaV has ended                        | Session # has ended
          Customer Ada Lovelace has no address                    | Customer … has no address
          No mailbox for user ada.lovelace                        | No mailbox for user …
          Key (email)=(Ada L) already exists                      | Key (email)=(…) already exists
          open /var/in/lovelace.xml: no such file                 | open …: no such file
          Due on Tue Jan 5 11:36:36 CET 2027, 1'200.50 CHF open   | Due on # open
          400: {"error":"Declined","name":"Ada","status": 402}    | #: {"error":"Declined","name":"…","status": 402}
          Failed to upload in/Apcpmv.mp3: S3UploadError           | Failed to upload …: S3UploadError
          Max retries with url: //shop.example/find?q=ada+l       | Max retries with url: //shop.example/…
          <HostId>ku8Tuqb+beRZcqlEtLZ/l/qG6QV4RP+mhiLabcd=</HostId> | <HostId>#</HostId>
          Can't reach 'Ada', and won't retry                      | Can't reach '…', and won't retry
          """)
  void shouldReplaceTheValuesOfAnInstance(String message, String cause) {
    assertEquals(cause, ErrorPatterns.causeOf(message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          SMTP 451                                  | SMTP 550
          Declined with error code 51               | Declined with error code 54
          Bank said 'card_declined'                 | Bank said 'card_expired'
          Bank said "card is blocked"               | Bank said "card has expired"
          User Not Found                            | User Already Exists
          find by id: timeout                       | find by id: canceled
          Client error '404 Not Found'              | Client error '403 Forbidden'
          Get "https://stock.example/a": EOF        | Get "https://bank.example/a": EOF
          java.io.EOFException                      | java.sql.SQLException
          XMLHttpRequest failed                     | getUserByIdAndName failed
          Expected process 'ship' to be deployed    | Expected process 'pay' to be deployed
          Expected to throw with the code 'E1'      | Expected to throw with the code 'E2'
          """)
  void shouldKeepCausesApart(String one, String other) {
    assertNotEquals(ErrorPatterns.causeOf(one), ErrorPatterns.causeOf(other));
  }

  @Test
  void shouldIgnoreTheCauseOfASuppressedException() {
    assertEquals(
        "java.io.IOException: Disk full",
        ErrorPatterns.causeOf(
            """
            java.lang.RuntimeException: Failed
            Caused by: java.io.IOException: Disk full
            \tSuppressed: java.io.IOException: Close failed
            \tCaused by: java.io.IOException: Stream closed
            """));
  }

  @Test
  void shouldReadACauseThatNodePrintsAsAProperty() {
    assertEquals(
        "Error: connect ECONNREFUSED #",
        ErrorPatterns.causeOf(
            """
            TypeError: fetch failed
                at Object.fetch (node:internal/deps/undici/undici:11576:11) {
              cause: Error: connect ECONNREFUSED 127.0.0.1:1337
                  at TCPConnectWrap.afterConnect (node:net:1495:16)
            }
            """));
  }

  @Test
  void shouldPutRandomRequestIdsIntoOneGroup() {
    Seeds.of(
        2_000,
        random ->
            assertEquals(
                "Payment outcome unknown; request-id: #",
                ErrorPatterns.causeOf("Payment outcome unknown; request-id: req_" + id(random))));
  }

  private static String id(SplittableRandom random) {
    var id = new StringBuilder();
    random.ints(14, 0, ALPHABET.length()).forEach(at -> id.append(ALPHABET.charAt(at)));
    return id.toString();
  }

  @Test
  void shouldGiveAShortCauseForAnyText() {
    List<String> pieces =
        List.of(
            "'",
            "\"",
            "`",
            "\n",
            " ",
            ":",
            "/a",
            "a",
            "Ab",
            "7",
            "@",
            ".",
            "$1",
            "\\",
            "😀",
            "id=",
            "user ",
            ")=(",
            "http://",
            "Caused by: ",
            "a.BError",
            "{",
            "#");
    Seeds.of(
        100,
        random -> {
          var message = new StringBuilder();
          for (int i = random.nextInt(30); i > 0; i--)
            message.repeat(
                pieces.get(random.nextInt(pieces.size())), random.nextInt(10) == 0 ? 1_500 : 1);

          String cause = ErrorPatterns.causeOf(message.toString());

          assertTrue(cause.length() <= 1_001, cause);
        });
  }
}
