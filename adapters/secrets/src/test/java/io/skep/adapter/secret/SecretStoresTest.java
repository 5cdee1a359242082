package io.skep.adapter.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.port.in.secret.SecretSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.secret.SecretStore;
import io.skep.port.out.secret.SecretStoreException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretStoresTest {
  private static final String DEFAULT = "<default>";

  @TempDir Path temporary;

  private final List<String> warnings = new ArrayList<>();
  private int failures;
  private long nanos;

  private Path directory() throws IOException {
    return Files.createDirectories(temporary.resolve("secrets"));
  }

  private CachedSecrets cached(Path directory, int size) {
    var settings = new SecretSettings(directory, null, false, Duration.ofSeconds(20), size, false);
    var clock =
        new Clock() {
          @Override
          public long nowMs() {
            return 0;
          }

          @Override
          public long nanoTime() {
            return nanos;
          }
        };
    var log =
        new OperatorLog() {
          @Override
          public void info(String message) {}

          @Override
          public void warn(String message) {
            warnings.add(message);
          }

          @Override
          public void error(String message, Throwable cause) {}
        };
    var sources = List.<SecretStore>of(new DirectorySecrets(directory, false));
    return new CachedSecrets(sources, settings, clock, () -> failures++, log);
  }

  @Test
  void shouldReadDirectoryAsKubernetesMountsIt() throws IOException {
    // given
    Path root = directory();
    Files.writeString(Files.createDirectory(root.resolve("..2026")).resolve("tls.key"), "a\n\r\n");
    Files.createSymbolicLink(root.resolve("..data"), Path.of("..2026"));
    Files.createSymbolicLink(root.resolve("tls.key"), Path.of("..data/tls.key"));

    // when
    var store = new DirectorySecrets(root, false);

    // then
    assertEquals(Optional.of("a\n"), store.find("any", "tls.key"));
    assertEquals(List.of("tls.key"), store.names(DEFAULT));
  }

  @Test
  void shouldNotLeaveDirectory() throws IOException {
    // given
    Path outside = Files.writeString(temporary.resolve("outside"), "hidden");
    Files.createSymbolicLink(directory().resolve("link"), outside);
    var store = new DirectorySecrets(directory(), true);

    // then
    for (String name :
        List.of("../outside", outside.toString(), "..", ".", "", "a\0", "a".repeat(300)))
      assertEquals(Optional.empty(), store.find(DEFAULT, name), name);
    assertEquals(Optional.empty(), store.find("..", "outside"));
    assertEquals(List.of(), store.names(".."));
    assertThrows(SecretStoreException.class, () -> store.find(DEFAULT, "link"));
  }

  @Test
  void shouldSkipAByteOrderMark() throws IOException {
    var store = new DirectorySecrets(directory(), false);

    for (String charset : List.of("UTF-8", "UTF-16LE")) {
      Files.write(
          directory().resolve("KEY"), "\uFEFFs3cret\r\n".getBytes(Charset.forName(charset)));
      assertEquals(Optional.of("s3cret"), store.find(DEFAULT, "KEY"), charset);
    }
  }

  @Test
  void shouldRefuseFileThatIsNoSmallText() throws IOException {
    // given
    Files.write(directory().resolve("binary"), new byte[] {(byte) 0xff});
    Files.writeString(directory().resolve("large"), "x".repeat(DirectorySecrets.MAX_BYTES + 1));
    var store = new DirectorySecrets(directory(), false);

    // then
    assertThrows(SecretStoreException.class, () -> store.find(DEFAULT, "binary"));
    assertThrows(SecretStoreException.class, () -> store.find(DEFAULT, "large"));
  }

  @Test
  void shouldKeepTenantsApart() throws IOException {
    // given
    Files.writeString(directory().resolve("KEY"), "of default");
    Files.writeString(Files.createDirectory(directory().resolve("acme")).resolve("KEY"), "of acme");
    var files = new DirectorySecrets(directory(), true);
    var variables =
        new EnvironmentSecrets(Map.of("S_acme_KEY", "of acme", "S_KEY", "x"), "S_", true);

    // then
    assertEquals(Optional.empty(), files.find("ACME", "KEY"), "on Windows and macOS too");
    for (SecretStore store : List.of(files, variables)) {
      assertEquals(Optional.of("of acme"), store.find("acme", "KEY"));
      assertEquals(List.of("KEY"), store.names("acme"));
      assertEquals(Optional.empty(), store.find("other", "KEY"));
      assertEquals(Optional.empty(), store.find(DEFAULT, "acme_KEY"));
    }
    assertEquals(Optional.of("of default"), files.find(DEFAULT, "KEY"));
  }

  @Test
  void shouldGiveEachVariableToOneTenant() {
    // given
    var store =
        new EnvironmentSecrets(
            Map.of(
                "S_a_b_X", "of a_b", "S_a_1_X", "of a_1", "S_a_DB_2_KEY", "of a", "S_a_low", "low"),
            "S_",
            true);

    // then
    for (String name : List.of("b_X", "b-X", "b.X", "1_X"))
      assertEquals(Optional.empty(), store.find("a", name), name);
    assertEquals(List.of("DB_2_KEY", "low"), store.names("a"));
    assertEquals(Optional.of("of a"), store.find("a", "db-2-key"));
    assertEquals(Optional.of("low"), store.find("a", "low"));
    assertEquals(Optional.of("of a_b"), store.find("a_b", "X"));
    assertEquals(Optional.of("of a_1"), store.find("a_1", "X"));
    assertEquals(Optional.empty(), store.find("a_DB", "2_KEY"));
    assertEquals(Optional.empty(), store.find("a_DB_2", "KEY"));
    assertEquals(List.of(), store.names("a_DB"));
  }

  @Test
  void shouldReachOnlyVariablesWithPrefix() {
    // given
    var store = new EnvironmentSecrets(Map.of("SECRET_DB_KEY", "v", "HOME", "h"), "SECRET_", false);

    // then
    assertEquals(Optional.of("v"), store.find(DEFAULT, "db-key"));
    assertEquals(Optional.empty(), store.find(DEFAULT, "HOME"));
    assertEquals(List.of("DB_KEY"), store.names(DEFAULT));
  }

  @Test
  void shouldKeepValuesForTheirTimeAndNumber() throws IOException {
    // given
    var store = cached(directory(), 1);
    assertEquals(Optional.empty(), store.find(DEFAULT, "A"));
    Files.writeString(directory().resolve("A"), "old");
    Files.writeString(directory().resolve("B"), "b");
    assertEquals(Optional.of("old"), store.find(DEFAULT, "A"));

    // when
    Files.writeString(directory().resolve("A"), "new");

    // then
    assertEquals(Optional.of("old"), store.find(DEFAULT, "A"));
    nanos += Duration.ofSeconds(20).toNanos();
    assertEquals(Optional.of("new"), store.find(DEFAULT, "A"));
    assertEquals(Optional.of("b"), store.find(DEFAULT, "B"));
    assertEquals(Optional.empty(), store.cached(DEFAULT, "A"));
  }

  @Test
  void shouldReportMissingDirectoryAndRecover() throws IOException {
    // given
    var store = cached(temporary.resolve("secrets"), 10);

    // when
    var failure = assertThrows(SecretStoreException.class, () -> store.find(DEFAULT, "A"));
    assertThrows(SecretStoreException.class, () -> store.names(DEFAULT));
    Files.writeString(directory().resolve("A"), "a");

    // then
    assertEquals(
        "Expected to read the directory of secrets, but it does not exist", failure.getMessage());
    assertEquals(List.of(2, 1), List.of(failures, warnings.size()));
    assertEquals(Optional.of("a"), store.find(DEFAULT, "A"));
  }
}
