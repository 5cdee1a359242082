package io.skep.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The server is at 127.0.0.1:8080 unless a case names another address.
class BrowserGuardTest {
  private static final BrowserGuard UNSET = new BrowserGuard(List.of(), "see some.key");
  private static final BrowserGuard SET =
      new BrowserGuard(
          List.of("https://Skep.example.com:8443/x", "*.corp.example"), "see some.key");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /|host: any.example:8080",
        "POST /|host: any.example:8080|sec-fetch-mode: cors|accept-language: *",
        "GET /|host: any.example:8080|sec-fetch-mode: cors|accept-language: *|accept-encoding: gzip|connection: keep-alive",
        "GET /|host: any.example:8080|accept-encoding: gzip|connection: keep-alive",
        "GET /|host: any.example:8080|user-agent: Mozilla/5.0 PowerShell/7"
      })
  void shouldLetProgramsUseAnyName(String request) {
    assertDoesNotThrow(() -> UNSET.check(Heads.of(request)));
    assertDoesNotThrow(() -> SET.check(Heads.of(request)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /|host: localhost:8080|origin: http://localhost:8080|sec-fetch-site: same-origin",
        "POST /|host: [::1]:8080|origin: http://[::1]:8080",
        "POST /|host: laptop:8080|origin: http://laptop:8080",
        "POST /|host: laptop.local:8080|origin: http://laptop.local:8080",
        "POST /|at: 192.0.2.1|host: box.example:8080|origin: http://box.example:8080",
        "GET /|host: localhost:8080|sec-fetch-site: cross-site",
        "POST / HTTP/1.0|host: 127.0.0.1:8080|origin: https://a.example|sec-fetch-site: same-origin",
        "POST / HTTP/1.0|host: 127.0.0.1:8080|origin: http://a.example|x-requested-with: x",
        "POST / HTTP/1.0|host: a.example|origin: http://a.example:81",
        "POST /|host: a.example|origin: https://a.example",
        "POST /|host: a.example:81|origin: http://a.example:81",
        "POST /|host: 127.0.0.1:8080|origin: http://a.example:81|x-forwarded-host: a.example",
        "POST /|host: 127.0.0.1:8080|origin: http://a.example:81|forwarded: host=\"a.example:81\""
      })
  void shouldLetPeopleInDirectlyAndThroughProxies(String request) {
    assertDoesNotThrow(() -> UNSET.check(Heads.of(request)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /|host: evil.example:8080|origin: http://evil.example:8080",
        "POST /|host: evil.example.:8080|origin: http://evil.example.:8080|x-requested-with: x",
        "POST /|host: evil.example:8080|origin: http://evil.example:8080|x-forwarded-host: localhost|x-forwarded-for: ::1",
        "POST /|host: evil.example:18080|origin: http://evil.example:18080|connection: keep-alive",
        "POST /|host: 127.0.0.1.evil.example:8080|sec-fetch-site: same-origin",
        "GET /|host: evil.example:8080|user-agent: Mozilla/5.0|accept-language: en",
        "GET /|host: evil.example:8080|user-agent: curl|accept-language: |accept-encoding: gzip|connection: keep-alive",
        "POST /|host: 127.0.0.1:8080|origin: http://evil.example",
        "POST /|host: laptop:8080|origin: http://laptop:3000",
        "POST /|host: laptop:8080|origin: null",
        "POST / HTTP/1.0|host: a.example|origin: http://evil.example"
      })
  void shouldRefuseForeignPagesAndSayWhatToSet(String request) {
    var problem = assertThrows(Problem.class, () -> UNSET.check(Heads.of(request)));

    assertEquals(403, problem.status());
    assertTrue(problem.detail().contains("some.key"), problem.detail());
  }

  @Test
  void shouldBelieveABrowserThatNamesAnotherSite() {
    var head =
        Heads.of("POST /|host: localhost:8080|sec-fetch-site: same-site|x-requested-with: x");

    assertThrows(Problem.class, () -> UNSET.check(head));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /|host: skep.example.com:8080|origin: http://skep.example.com:8080",
        "POST /|host: a.corp.example:8080|origin: http://a.corp.example:8080",
        "POST / HTTP/1.0|host: 127.0.0.1:8080|origin: http://skep.example.com",
        "POST /|host: localhost:8080|origin: http://localhost:8080"
      })
  void shouldTakeTheNamesThatAreSet(String request) {
    assertDoesNotThrow(() -> SET.check(Heads.of(request)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /|at: 192.0.2.1|host: evil.example:8080|origin: http://evil.example:8080",
        "POST / HTTP/1.0|host: evilcorp.example|origin: http://evilcorp.example",
        "POST / HTTP/1.0|host: 127.0.0.1:8080|origin: http://evil.example|x-requested-with: x"
      })
  void shouldTakeNoOtherNameOnceSomeAreSet(String request) {
    assertThrows(Problem.class, () -> SET.check(Heads.of(request)));
    assertDoesNotThrow(() -> new BrowserGuard(List.of("*"), "").check(Heads.of(request)));
  }
}
