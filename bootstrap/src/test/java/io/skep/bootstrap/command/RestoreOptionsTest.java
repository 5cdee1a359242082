package io.skep.bootstrap.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.bootstrap.command.CommandLine.UsageException;
import io.skep.gateway.backup.RestoreRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestoreOptionsTest {
  @Test
  void shouldReadTheUsualFormsOfATime() {
    long expected = Instant.parse("2026-12-28T04:16:55Z").toEpochMilli();
    for (String time :
        List.of(
            "2026-12-28T04:16:55Z",
            "2026-12-28 04:16:55",
            "2026-12-28 04:16:55 UTC",
            "2026-12-28T05:16:55+01:00",
            "2026-12-28 05:16:55.000+01",
            "2026-12-28T05:16:55+0100",
            "2026-12-28 09:46:55 +0530",
            "2026-12-27 23:16:55.000 -05:00"))
      assertEquals(expected, parse("to-time=" + time).request().toMs(), time);
  }

  @Test
  void shouldRefuseAnAmbiguousTime() {
    for (String time : List.of("", "2026-12-28", "1798431415", "2026-12-28 04:16:55 CST"))
      assertThrows(UsageException.class, () -> parse("to-time=" + time), time);
  }

  @Test
  void shouldNotTakeCamundasEndTimeForADirectory() {
    String to = "to=2026-12-28T04:16:55Z";

    var refusal = assertThrows(UsageException.class, () -> parse("from=2026-12-28T03:00:00Z", to));

    assertTrue(refusal.getMessage().contains("Use --to-time"), refusal::getMessage);
    assertEquals("2026-12-28T04:16:55Z", parse("backup=1", to).directory());
  }

  @Test
  void shouldRefuseAMaximumAgeThatItWouldIgnoreOrMisread() {
    assertEquals(Duration.ofHours(25), parse("max-age=25h").maxAge());
    for (String age : List.of("", "25", "soon"))
      assertThrows(UsageException.class, () -> parse("max-age=" + age), age);
    assertThrows(
        UsageException.class,
        () -> RestoreArguments.ofRestore(List.of("--backup=1", "--max-age=1h"), Map.of()));
  }

  @Test
  void shouldReadTheOptionsThatItSuggests() {
    var request = new RestoreRequest("00ff", 7L, null, 1_234L, List.of("a", "b"), true);

    List<String> options = request.options();

    assertEquals(request, RestoreArguments.ofRestore(options, Map.of()).request());
  }

  @Test
  void shouldNotTakeAMistypedOptionForAKey() {
    var refusal = assertThrows(UsageException.class, () -> parse("clustr=00ff"));

    assertTrue(refusal.getMessage().contains("--clustr."), refusal::getMessage);
  }

  @Test
  void shouldReadValuesAsSeparateWordsBetweenKeysAndFiles() {
    // given
    String typed = "--config a.yaml restore --backupId 7 --a.b=c --skip-erasure x,y --to /data";

    // when
    CommandLine line = CommandLine.parse(List.of(typed.split(" ")), Map.of());
    RestoreOptions options = RestoreArguments.ofRestore(line.settings(), Map.of());

    // then
    assertEquals(List.of(Path.of("a.yaml")), line.configFiles());
    assertEquals(
        new RestoreRequest(null, 7L, null, null, List.of("x", "y"), false), options.request());
    assertEquals(List.of("a.b=c", "zeebe.broker.data.directory=/data"), options.settings());
  }

  @Test
  void shouldRefuseAWordThatBelongsToNoOption() {
    assertThrows(UsageException.class, () -> RestoreArguments.ofVerify(List.of("7")));
  }

  @Test
  void shouldSuggestNoCredentials() {
    String s3 = "zeebe.broker.data.backup.s3.";

    RestoreOptions options = parse(s3 + "secretKey=hush", s3 + "bucketName=skep");

    assertEquals(
        List.of("--config=a.yaml", "--" + s3 + "secretKey=...", "--" + s3 + "bucketName=skep"),
        options.repeated(List.of(Path.of("a.yaml"))));
  }

  private static RestoreOptions parse(String... arguments) {
    return RestoreArguments.ofVerify(Stream.of(arguments).map(each -> "--" + each).toList());
  }
}
