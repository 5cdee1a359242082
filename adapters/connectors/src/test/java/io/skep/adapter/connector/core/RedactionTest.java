package io.skep.adapter.connector.core;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.domain.Seeds;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RedactionTest {
  private static String secret(SplittableRandom random) {
    int[] signs = "abcXYZ019 +/=&%\"\\\nü€😀".codePoints().toArray();
    var secret = new StringBuilder("k");
    for (int i = random.nextInt(8, 30); i > 0; i--)
      secret.appendCodePoint(signs[random.nextInt(signs.length)]);
    return secret.append('k').toString();
  }

  private static String inUrl(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  @Test
  void shouldHideAValueHoweverItIsEncoded() {
    Seeds.of(
        300,
        random -> {
          // given
          String secret = secret(random);
          var redaction = new Redaction();
          redaction.add(secret);
          String quoted = TextNode.valueOf(secret).toString();
          String base64 = Base64.getEncoder().encodeToString(secret.getBytes(UTF_8));

          for (String form :
              List.of(
                  secret,
                  secret.toLowerCase(Locale.ROOT),
                  inUrl(secret),
                  inUrl(secret).replace("+", "%20").toLowerCase(Locale.ROOT),
                  inUrl(inUrl(secret)),
                  quoted.substring(1, quoted.length() - 1).replace("/", "\\/"),
                  secret.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining()),
                  base64,
                  inUrl(base64))) {
            // when, then
            assertEquals("ö <***> ö", redaction.of("ö <" + form + "> ö"), form);
          }
        });
  }

  @Test
  void shouldHideAValueAtAnyPlaceWithinBase64() {
    Seeds.of(
        300,
        random -> {
          // given
          String secret = secret(random);
          var redaction = new Redaction();
          redaction.add(secret);
          int before = random.nextInt(7);
          int after = random.nextInt(7);
          var encoder = random.nextBoolean() ? Base64.getEncoder() : Base64.getUrlEncoder();
          String text =
              encoder.encodeToString(
                  ("u".repeat(before) + secret + "v".repeat(after)).getBytes(UTF_8));

          // when
          String shown = redaction.of(text).replace(Redaction.MASK, "").replace("=", "");

          // then
          assertTrue(shown.length() <= (before + after) * 4 / 3 + 3, shown);
        });
  }

  @Test
  void shouldHideValuesInNamesAndNumbersButKeepTheOwnNames() {
    var redaction = new Redaction();
    redaction.add("body");
    redaction.add("4711");

    assertEquals(
        json("{'body': {'***': ['***', 47110, 'no***']}}"),
        redaction.of(json("{'body': {'body': [4711, 47110, 'nobody']}}"), 1));
  }
}
