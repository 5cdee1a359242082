package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.Requests.request;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.Seeds;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Problem;
import java.net.URLEncoder;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookRequestTest {
  private static final long SEED = Seeds.first();
  private static final String FORM = "content-type: application/x-www-form-urlencoded";
  private static final String PARTS = "content-type: multipart/form-data; boundary=b";
  private static final String PART =
      "--b\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n1\r\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          application/json                  | {"a":1.50}  | {"a":1.50}
          application/json                  | ''          | {}
          application/json                  | [1,99999999999999999999] | [1,"99999999999999999999"]
          text/plain                        | [1]         | [1]
          text/plain                        | 12          | "12"
          application/xml                   | <a>1</a>    | "<a>1</a>"
          application/x-www-form-urlencoded | a=1&b&a=2   | {"a":"1","b":""}
          application/x-www-form-urlencoded | {"a":1}     | {"a":1}
          """)
  void shouldReadABodyByItsType(String type, String body, String read) {
    assertEquals(read, request("POST /", body, "content-type: " + type).body().toString());
  }

  @Test
  void shouldReadTheCharsetThatIsNamed() {
    var request = request("POST /", "ä".getBytes(ISO_8859_1), "content-type: a/b; charset=latin1");

    assertEquals("ä", request.body().asText());
  }

  @Test
  void shouldRefuseTooManyFieldsAndParts() {
    assertThrows(LimitExceededException.class, () -> request("POST /", "a&".repeat(10_001), FORM));
    assertThrows(
        LimitExceededException.class, () -> request("POST /", PART.repeat(101) + "--b--", PARTS));
  }

  @Test
  void shouldShowNeitherCookiesNorCredentials() {
    // given
    var request = request("POST /?k=abc", "{\"a\":[\"abc\",\"abcd\"]}", "cookie: s=1", "h: K abc");

    // when
    request.hide("abc");

    // then
    assertEquals(
        "{'body':{'a':['***','abcd']},'headers':{'h':'K ***'},'params':{'k':'***'}}",
        request.scope(Trees.MAPPER.createArrayNode()).get("request").toString().replace('"', '\''));
  }

  @Test
  void shouldListAllValuesOfARepeatedNameButNoCredential() {
    // given
    var form = request("POST /?k=abc&k=2", "t=1&u=abc&t=2", FORM);
    var parts = request("POST /", PART + PART + "--b--", PARTS);

    // when
    form.hide("abc");

    // then
    assertEquals(
        "{'body':{'t':['1','2'],'u':['***']},'params':{'k':['***','2']}}", allValues(form));
    assertEquals("{'body':{'a':['1','1']},'params':{}}", allValues(parts));
  }

  private static String allValues(WebhookRequest request) {
    return request
        .scope(Trees.MAPPER.createArrayNode())
        .get("allValues")
        .toString()
        .replace('"', '\'');
  }

  @Test
  void shouldReadAnyFormAsItWasWritten() {
    var random = new SplittableRandom(SEED);
    for (int round = 0; round < 300; round++) {
      // given
      ObjectNode fields = Trees.object();
      var form = new StringJoiner("&");
      for (int i = random.nextInt(1, 6); i > 0; i--) {
        String name = i + text(random);
        fields.put(name, text(random));
        form.add(encode(name) + "=" + encode(fields.get(name).asText()));
      }

      // then
      assertEquals(fields, request("POST /", form.toString(), FORM).body(), "seed " + SEED);
    }
  }

  @Test
  void shouldReadADamagedBodyOrRefuseItWith400() {
    var random = new SplittableRandom(SEED);
    String[][] samples = {
      {PARTS, PART + PART.replace("\"a\"", "\"f\"; filename=\"f\"") + "--b--\r\n"},
      {FORM + "; charset=utf-8", "a=%C3%A4&b=2"},
      {"content-type: application/json", "{\"a\":[1e5,\"\\u00e4\"]}"}
    };
    int refused = 0;
    for (int round = 0; round < 3_000; round++) {
      String[] sample = samples[round % samples.length];
      String type = random.nextInt(4) > 0 ? sample[0] : sample[0] + text(random);
      int from = random.nextInt(sample[1].length());
      int to = random.nextInt(from, sample[1].length() + 1);
      try {
        request(
            "POST /", sample[1].substring(0, from) + text(random) + sample[1].substring(to), type);
      } catch (Problem problem) {
        assertEquals(400, problem.status(), "seed " + SEED);
        refused++;
      }
    }
    assertTrue(refused > 0);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private static String text(SplittableRandom random) {
    String letters = "ab1 =&%+;-\"\\\r\nä€{";
    var text = new StringBuilder();
    for (int i = random.nextInt(6); i > 0; i--)
      text.append(letters.charAt(random.nextInt(letters.length())));
    return text.toString();
  }
}
