package io.skep.adapter.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.harness.Await;
import io.skep.port.in.Access;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.directory.DirectoryCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordsTest {
  private static final String WRONG = "Invalid username or password";

  private final SettableClock clock = new SettableClock();
  private final List<String> hashed = new CopyOnWriteArrayList<>();
  private final List<String> failed = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<Void> mayHash = CompletableFuture.completedFuture(null);
  private Path file;
  private long writes;
  private Access access;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    file = folder.resolve("users");
    write(line("ada", "work", "of ada"), line("bob", "work", "of bob"));
    var hashes =
        new HashQueue(
            1,
            (hash, password) -> {
              mayHash.join();
              hashed.add(new String(password));
              return hash.text().equals(hashOf(new String(password)));
            });
    access =
        new ConfiguredAccess(
            TestSettings.of(file, null),
            DirectoryCopy.NONE,
            clock,
            hashes,
            new GatewayAudit() {
              @Override
              public void succeeded(Caller caller, List<Act> acts, Runnable then) {
                then.run();
              }

              @Override
              public void refused(Refusal refusal) {}

              @Override
              public void failedSignIn(String username) {
                failed.add(username);
              }
            });
  }

  /// Has the password for its salt, so that the test needs no real hashing.
  private static String hashOf(String password) {
    var base64 = Base64.getEncoder();
    return "pbkdf2-sha256$1$%s$%s"
        .formatted(
            base64.encodeToString(password.getBytes(UTF_8)), base64.encodeToString(new byte[32]));
  }

  private static String line(String name, String role, String password) {
    return "%s:%s::%s".formatted(name, role, hashOf(password));
  }

  private void write(String... lines) throws IOException {
    Files.write(file, List.of(lines));
    Files.setLastModifiedTime(file, FileTime.fromMillis(++writes * 10_000));
  }

  private CompletableFuture<Object> ask(String name, String password) {
    return AccessTest.ask(access, AccessTest.basic(name, password));
  }

  private Object answer(String name, String password) throws Exception {
    return ask(name, password).get(30, SECONDS);
  }

  private void await(String name, String password, Predicate<Object> wanted) throws Exception {
    Await.within(Duration.ofSeconds(30))
        .until("another answer", () -> wanted.test(answer(name, password)));
  }

  @Test
  void shouldReportWrongPasswordsButOmitUnknownUsernames() throws Exception {
    // when
    answer("ada", "wrong");
    answer("ada", "of ada");
    answer("ada", "wrong again");
    answer("of bob", "bob");

    // then
    assertEquals(List.of("ada", "ada", ""), failed);
  }

  @Test
  void shouldReadUtf16AndNameAFileInAnotherEncoding() throws Exception {
    String text = line("eve", "work", "of eve") + "\n# Jörg\n";

    Files.writeString(file, text, StandardCharsets.UTF_16);
    assertEquals(List.of("eve"), new UserFile(file).all().stream().map(Caller::name).toList());

    Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    String error =
        assertThrows(IllegalArgumentException.class, () -> new UserFile(file)).getMessage();
    assertTrue(error.contains("'" + file + "', but it has another encoding"), error);
  }

  @Test
  void shouldReadAChangedFileAgainAfterAReadError() throws Exception {
    // given: a directory stands in for a file that cannot be read
    var users = new UserFile(file);
    var changed = FileTime.fromMillis(1_000_000);
    Files.delete(file);
    Files.setLastModifiedTime(Files.createDirectory(file), changed);
    Await.within(Duration.ofSeconds(30)).until("a look to be due", () -> !users.isFresh());
    assertEquals(2, users.all().size());

    // when
    Files.delete(file);
    write(line("ada", "work", "of ada"));
    Files.setLastModifiedTime(file, changed);

    // then
    Await.within(Duration.ofSeconds(10)).until("the new users", () -> users.all().size() == 1);
  }

  @Test
  void shouldKnowTheFirstUserOfAFileWithAByteOrderMark() throws Exception {
    // given
    write("\uFEFF" + line("eve", "work", "of eve"));

    // when
    List<Caller> users = new UserFile(file).all();

    // then
    assertEquals(List.of("eve"), users.stream().map(Caller::name).toList());
  }

  @Test
  void shouldHashOnceForAllWhoWaitAndNeverWhileThePasswordIsInUse() throws Exception {
    // given
    mayHash = new CompletableFuture<>();
    var calls = new ArrayList<CompletableFuture<Object>>();
    for (int i = 0; i < 500; i++) calls.add(ask("ada", "of ada"));

    // when
    mayHash.complete(null);
    for (var call : calls) assertInstanceOf(Caller.class, call.get(30, SECONDS));
    for (int minute = 0; minute < 120; minute++) {
      clock.advance(60_000);
      assertInstanceOf(Caller.class, answer("ada", "of ada"));
    }

    // then
    assertEquals(List.of("of ada"), hashed);
    clock.advance(Passwords.IDLE_MS + 60_000);
    assertInstanceOf(Caller.class, answer("ada", "of ada"));
    assertEquals(2, hashed.size());
  }

  @Test
  @Tag("slow")
  void shouldFollowTheUsersLine() throws Exception {
    assertInstanceOf(Caller.class, answer("ada", "of ada"));
    assertEquals(WRONG, answer("ada", "next"));

    write(line("ada", "operate", "of ada"));
    await("ada", "of ada", answer -> ((Caller) answer).may(Role.OPERATE));
    assertEquals(List.of("of ada"), hashed);

    write(line("ada", "operate", "next"));
    await("ada", "of ada", WRONG::equals);
    assertInstanceOf(Caller.class, answer("ada", "next"));

    write(line("bob", "work", "of bob"));
    await("ada", "next", WRONG::equals);
  }

  @Test
  void shouldHashNothingThatIsCertainlyWrong() throws Exception {
    assertInstanceOf(Caller.class, answer("ada", "of ada"));
    assertEquals(WRONG, answer("bob", "typo"));

    assertEquals(WRONG, answer("bob", "typo"));
    assertEquals(WRONG, answer("ada", "guess"));
    assertEquals(WRONG, answer("eve", "of ada"));

    assertEquals(List.of("of ada", "typo"), hashed);
  }

  @Test
  void shouldLetAnotherUserPassWrongPasswords() throws Exception {
    // given
    mayHash = new CompletableFuture<>();
    var guesses = new ArrayList<CompletableFuture<Object>>();
    for (int i = 0; i < 100; i++) guesses.add(ask("ada", "guess " + i));
    for (int i = 0; i < 2 * Passwords.MAX_REFUSALS; i++) guesses.add(ask("eve" + i, "guess"));

    // when
    var first = ask("bob", "of bob");
    awaitQueued();
    mayHash.complete(null);

    // then
    assertInstanceOf(Caller.class, first.get(30, SECONDS));
    for (var guess : guesses) assertInstanceOf(String.class, guess.get(30, SECONDS));
    assertTrue(hashed.indexOf("of bob") <= 1, hashed::toString);
    assertEquals(Passwords.MAX_ATTEMPTS + 1, hashed.size());
  }

  /// Another thread may handle a call. That thread has run once later calls are answered.
  private void awaitQueued() throws Exception {
    for (int i = 0; i < 3; i++) await("nobody", "guess", WRONG::equals);
  }
}
