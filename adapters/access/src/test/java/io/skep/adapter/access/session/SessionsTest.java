package io.skep.adapter.access.session;

import static io.skep.adapter.access.session.SessionFixture.BASE;
import static io.skep.adapter.access.session.SessionFixture.MINUTE_MS;
import static io.skep.adapter.access.session.SessionFixture.assertRefused;
import static io.skep.adapter.access.session.SessionFixture.shown;
import static io.skep.port.in.session.SignInException.Reason.FORGED;
import static io.skep.port.in.session.SignInException.Reason.UNAVAILABLE;
import static io.skep.port.in.session.SignInException.Reason.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.access.TestSettings;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.Sessions.Ticket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.Set;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sessions of users with passwords.
class SessionsTest {
  private final SessionFixture cluster = new SessionFixture();
  private Path users;
  private Sessions one;
  private Sessions other;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    users = Files.writeString(folder.resolve("users"), "ada:look::" + hash("secret"));
    one = gateway();
    other = gateway();
  }

  private Sessions gateway() {
    return cluster.gateway(TestSettings.of(users, null));
  }

  /// One that takes no time.
  private static String hash(String password) throws GeneralSecurityException {
    var salt = new byte[16];
    new Random(password.hashCode()).nextBytes(salt);
    byte[] hash =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(password.toCharArray(), salt, 1, 256))
            .getEncoded();
    var text = Base64.getEncoder();
    return "pbkdf2-sha256$1$" + text.encodeToString(salt) + "$" + text.encodeToString(hash);
  }

  private Ticket signIn() {
    return one.signInWithPassword("ada", "secret");
  }

  private void change(DirectoryCommand command) {
    cluster.partition.send(command, 0, _ -> {});
    cluster.follow();
  }

  @Test
  void shouldBeTakenByEveryGatewayOfTheClusterAlone() {
    cluster.follow();

    Ticket ticket = signIn();

    assertEquals("ada", other.identify(shown(ticket)).name());
    assertEquals(Set.of(Role.LOOK), gateway().identify(shown(ticket)).roles());
    Sessions foreign = new SessionFixture().gateway(TestSettings.of(users, null));
    foreign.signInWithPassword("ada", "secret");
    assertRefused(UNKNOWN, () -> foreign.identify(shown(ticket)));
  }

  @Test
  void shouldBeginNoneForAWrongPassword() {
    assertRefused(UNKNOWN, () -> one.signInWithPassword("ada", "wrong"));
    assertRefused(UNKNOWN, () -> one.signInWithPassword("bob", "secret"));
    assertRefused(UNKNOWN, () -> one.signInWithToken("token"));
  }

  @Test
  void shouldRefuseEveryCookieThatWasChanged() {
    String sealed = signIn().sealed();
    var random = new Random(46);

    for (int round = 0; round < 300; round++) {
      // The last character of a part has bits that do not count.
      int at = random.nextInt(sealed.length() - 1);
      if (sealed.charAt(at + 1) == '.') continue;
      var changed = new StringBuilder(sealed);
      if (round % 3 == 0) changed.setLength(at);
      else changed.setCharAt(at, sealed.charAt(at) == 'A' ? 'B' : 'A');

      assertRefused(UNKNOWN, () -> one.identify(new Presented(changed.toString(), null, false)));
    }
  }

  @Test
  void shouldNeedItsOwnTokenForChanges() {
    Ticket ticket = signIn();
    var without = new Presented(ticket.sealed(), null, true);

    assertEquals("ada", one.identify(new Presented(ticket.sealed(), null, false)).name());
    assertRefused(FORGED, () -> one.identify(without));
    assertRefused(FORGED, () -> one.renew(without));
    assertRefused(FORGED, () -> one.signOut(without, BASE));
    assertRefused(
        FORGED, () -> one.identify(new Presented(ticket.sealed(), signIn().csrfToken(), true)));
    cluster.checksCsrf = false;
    assertEquals("ada", gateway().identify(without).name());
  }

  @Test
  void shouldEndWhenIdle() {
    Ticket first = signIn();
    cluster.clock.advance(40 * MINUTE_MS);
    Ticket renewed = other.renew(shown(first));

    cluster.clock.advance(40 * MINUTE_MS);

    assertEquals("ada", one.identify(shown(renewed)).name());
    assertRefused(UNKNOWN, () -> one.identify(shown(first)));
    assertRefused(UNKNOWN, () -> one.renew(shown(first)));
  }

  @Test
  void shouldOutliveItsKeysButNotItsAge() {
    Ticket ticket = signIn();

    for (int round = 1; round < 72 * 2; round++) {
      cluster.clock.advance(30 * MINUTE_MS);
      ticket = (round % 2 == 0 ? one : other).renew(shown(ticket));
    }
    cluster.clock.advance(30 * MINUTE_MS);

    Presented last = shown(ticket);
    assertRefused(UNKNOWN, () -> one.identify(last));
  }

  @Test
  void shouldOpenNothingWithAKeyOfTwoDays() {
    var ledger =
        new DirectoryLedger(
            cluster.partition.copy(),
            cluster.partition,
            cluster.timers,
            cluster.clock,
            Duration.ofHours(1));
    var key = ledger.currentKey();
    assertEquals(key, ledger.key(key.id()));

    cluster.clock.advance(2 * DirectoryLedger.KEY_MS);

    assertNull(ledger.key(key.id()));
  }

  @Test
  void shouldEndOnAllGatewaysAtSignOutWithEveryCopyOfItsCookie() {
    Ticket ticket = signIn();
    Ticket elsewhere = signIn();
    Ticket copy = other.renew(shown(ticket));

    assertNull(one.signOut(shown(ticket), BASE));

    assertRefused(UNKNOWN, () -> one.identify(shown(ticket)));
    cluster.follow();
    assertRefused(UNKNOWN, () -> other.identify(shown(copy)));
    assertRefused(UNKNOWN, () -> gateway().renew(shown(copy)));
    assertEquals("ada", other.identify(shown(elsewhere)).name());
  }

  @Test
  void shouldWorkWithoutTheFirstPartitionAndSendItSignOutsLater() {
    signIn();
    cluster.follow();
    cluster.partition.isAway = true;
    Ticket ticket = other.renew(shown(signIn()));
    assertRefused(UNAVAILABLE, () -> gateway().identify(shown(ticket)));

    one.signOut(shown(ticket), BASE);
    assertRefused(UNKNOWN, () -> one.identify(shown(ticket)));
    cluster.partition.isAway = false;
    cluster.timers.pass(DirectoryLedger.RETRY_MS);

    cluster.follow();
    assertRefused(UNKNOWN, () -> other.identify(shown(ticket)));
    assertEquals(0, cluster.timers.scheduled());
  }

  @Test
  void shouldEndWithThePasswordOrTheLineOfTheFile() throws IOException, GeneralSecurityException {
    Ticket ticket = signIn();

    Files.writeString(users, "ada:look::" + hash("another"));
    assertRefused(UNKNOWN, () -> gateway().identify(shown(ticket)));
    Files.writeString(users, "");
    assertRefused(UNKNOWN, () -> gateway().renew(shown(ticket)));
  }

  @Test
  void shouldFollowAUserOfTheDirectory() throws GeneralSecurityException {
    change(new CreateIdentity(new User(0, "bob", "", "", hash("first"))));
    Ticket first = one.signInWithPassword("bob", "first");
    assertEquals(Set.of(), other.identify(shown(first)).roles());

    change(new AddMember(new Member(IdentityType.ROLE, "work", OwnerType.USER, "bob"), false));
    assertEquals(Set.of(Role.WORK), other.identify(shown(first)).roles());

    change(new UpdateIdentity(new User(0, "bob", "", "", hash("second"))));
    assertRefused(UNKNOWN, () -> other.identify(shown(first)));

    Ticket second = one.signInWithPassword("bob", "second");
    change(new DeleteIdentity(IdentityType.USER, "bob"));
    assertRefused(UNKNOWN, () -> other.identify(shown(second)));
  }
}
