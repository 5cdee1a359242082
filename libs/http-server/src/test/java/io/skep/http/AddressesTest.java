package io.skep.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The addresses that are read, and those that are written.
class AddressesTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          POST /a|host: h:1 => http://h:1/d
          POST /a => /d
          POST http://other:2/a|host: h:1 => http://other:2/d
          POST /ctx/a|host: h => http://h/ctx/d
          POST /ctxa|host: h => http://h/d
          POST /ctx/a|host: h|x-forwarded-prefix: /ctx/ => http://h/ctx/d
          POST /ctx/a|host: h|x-forwarded-prefix: /p => http://h/p/ctx/d
          POST /a|host: h:1|x-forwarded-host: o, i|x-forwarded-proto: https, http => https://o/d
          POST /a|host: h|x-forwarded-port: 8443|x-forwarded-proto: https => https://h:8443/d
          POST /a|host: h|x-forwarded-port: 443|x-forwarded-proto: https => https://h/d
          POST /a|host: h|forwarded: for="[::1]:5";Proto=https;host="o:2", host=i => https://o:2/d
          POST /a|host: h|forwarded: for=a, host=i => http://h/d
          POST /a|host: 127.0.0.1:8080|origin: https://o:2 => https://o:2/d
          GET /a|host: h|origin: https://o:2 => http://h/d
          POST /a|host: h|x-forwarded-host: a/b|x-forwarded-proto: file|x-forwarded-prefix: /a b => http://h/d
          """)
  void shouldWriteTheAddressThatTheClientUses(String request, String url) {
    assertEquals(url, new PublicAddress(Heads.of(request)).url("/d"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          GET /a/b => /d
          GET /ctx/a/b => /ctx/d
          GET /a|x-forwarded-prefix: //evil.example => /evil.example/d
          GET /a HTTP/1.0 => ./d
          GET /a/b/c|x-forwarded-for: ::1 => ../../d
          """)
  void shouldRedirectBelowThePrefix(String request, String location) {
    assertEquals(location, new PublicAddress(Heads.of(request)).reference("/d"));
  }

  @Test
  void shouldRefuseABrokenEscape() {
    assertEquals(400, assertThrows(Problem.class, Target.parse("/a/%zz", "")::segments).status());
    assertEquals(400, assertThrows(Problem.class, Target.parse("/?a=%", "")::parameters).status());
  }

  @Test
  void shouldReadBackAnyNameAndReadOrRefuseAnyText() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    String signs = "/%2F?#&=;+ aä.:,\"[]";
    for (int i = 0; i < 5_000; i++) {
      var letters = new StringBuilder();
      for (int n = random.nextInt(1, 12); n > 0; n--)
        letters.append(signs.charAt(random.nextInt(signs.length())));
      String text = letters.toString();
      String encoded = URLEncoder.encode(text, UTF_8).replace("+", "%20");
      String repeat = "Repeat with -Dseed=" + seed;

      Target target = Target.parse("/ctx/v/" + encoded + "?q=" + encoded, "/ctx");
      assertEquals(List.of("v", text), target.segments(), repeat);
      assertEquals(Map.of("q", text), target.parameters(), repeat);

      var address = new PublicAddress(RequestHead.of("POST", text, _ -> text));
      assertTrue(address.url("/d").endsWith("/d"), repeat);
      try {
        assertTrue(Target.parse(text, "").segments().size() <= text.length(), repeat);
      } catch (Problem problem) {
        assertEquals(400, problem.status(), repeat);
      }
    }
  }
}
