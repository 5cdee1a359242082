package io.skep.bootstrap.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.crypto.tls.Credentials;
import io.skep.crypto.tls.Identity;
import io.skep.domain.Certificates;
import io.skep.port.out.OperatorLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Certificates in files, of which each is valid for a day.
class CertificateWatchTest {
  @TempDir Path directory;
  private final List<String> told = new ArrayList<>();
  private Supplier<Identity> files;
  private Instant now = Instant.now();
  private Credentials credentials;
  private CertificateWatch watch;

  @BeforeEach
  void begin() {
    Identity first = made("first");
    files = () -> first;
    credentials = new Credentials(() -> files.get());
    watch = new CertificateWatch(Map.of("gateway", credentials), new Told(), () -> now);
  }

  private Identity made(String name) {
    var made = Certificates.make(directory, name);
    return new Identity(made.key(), List.of(made.certificate()));
  }

  @Test
  void shouldUseARenewedCertificate() {
    // given
    watch.look();
    Identity second = made("second");

    // when
    files = () -> second;
    watch.look();
    watch.look();

    // then
    assertSame(second, credentials.identity());
    assertEquals(1, told.size());
    assertTrue(told.getFirst().startsWith("info The certificate for gateway was renewed"));
  }

  @Test
  void shouldKeepTheFormerOneWhileFilesDoNotFitEachOther() {
    // given
    Identity first = credentials.identity();

    // when
    files =
        () -> {
          throw new IllegalArgumentException("the key is that of another");
        };
    watch.look();

    // then: the second file may be about to be written
    assertEquals(List.of(), told);

    // when
    watch.look();
    watch.look();

    // then
    assertSame(first, credentials.identity());
    assertEquals(1, told.size());
    assertTrue(told.getFirst().startsWith("warn Expected to renew the certificate for gateway"));
    assertTrue(told.getFirst().endsWith(": the key is that of another"));
  }

  @Test
  void shouldWarnBeforeACertificateEndsAndEachDayAfter() {
    // given
    Instant end = credentials.identity().endsAt();

    // when
    now = end.minus(Duration.ofHours(6));
    watch.look();
    assertEquals(List.of(), told);
    now = end.minus(Duration.ofHours(4));
    watch.look();
    watch.look();

    // then
    assertEquals(1, told.size());
    assertTrue(told.getFirst().startsWith("warn The certificate for gateway expires at " + end));

    // when
    now = end.plus(Duration.ofDays(1));
    watch.look();

    // then
    assertEquals(2, told.size());
    assertTrue(told.getLast().startsWith("warn The certificate for gateway expired at " + end));
  }

  private final class Told implements OperatorLog {
    @Override
    public void info(String message) {
      told.add("info " + message);
    }

    @Override
    public void warn(String message) {
      told.add("warn " + message);
    }

    @Override
    public void error(String message, Throwable cause) {
      told.add("error " + message);
    }
  }
}
