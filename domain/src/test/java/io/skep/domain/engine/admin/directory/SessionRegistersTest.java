package io.skep.domain.engine.admin.directory;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.directory.SessionRegister;
import io.skep.domain.directory.SessionRegister.SessionKey;
import io.skep.domain.directory.SessionRegister.SignOut;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.directory.DirectoryCommand.EndSession;
import io.skep.domain.engine.admin.directory.DirectoryCommand.OfferSessionKey;
import io.skep.domain.engine.admin.directory.DirectoryEvent.SessionRegisterChanged;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionRegistersTest {
  private final EngineFixture engine = new EngineFixture();

  private SessionRegister register() {
    return engine.state().directory().current().sessions();
  }

  private List<String> secrets() {
    return register().keys().stream().map(SessionKey::secret).toList();
  }

  @Test
  void shouldTakeTheKeyOfTheFirstGatewayAndKeepTwo() {
    engine.process(new OfferSessionKey("a", "secret a", ""));
    engine.process(new OfferSessionKey("late", "secret late", ""));
    assertEquals(List.of("secret a"), secrets());

    engine.process(new OfferSessionKey("b", "secret b", "a"));
    engine.process(new OfferSessionKey("b", "secret b", "a"));
    assertEquals(List.of("secret b", "secret a"), secrets());

    engine.process(new OfferSessionKey("c", "secret c", "b"));
    assertEquals(List.of("secret c", "secret b"), secrets());
  }

  @Test
  void shouldKeepKeysAndSignOutsOverARestart() {
    engine.process(new OfferSessionKey("a", "secret a", ""));
    long version = engine.state().directory().version();
    engine.process(new EndSession("s", Long.MAX_VALUE));

    engine.restart();

    assertEquals(List.of("secret a"), secrets());
    assertEquals(List.of(new SignOut("s", Long.MAX_VALUE)), register().signOuts());
    assertNotEquals(version, engine.state().directory().version());
  }

  @Test
  void shouldForgetASignOutOnceItsSessionIsOver() {
    engine.process(new EndSession("old", engine.nowMs() + 1_000));
    engine.pass(Duration.ofSeconds(2));

    engine.process(new EndSession("new", Long.MAX_VALUE));
    engine.process(new EndSession("new", Long.MAX_VALUE));

    assertEquals(List.of(new SignOut("new", Long.MAX_VALUE)), register().signOuts());
  }

  @Test
  void shouldRefuseMoreSignOutsThanItsLimit() {
    var all = Collections.nCopies(SessionRegisters.MAX_SIGN_OUTS, new SignOut("s", Long.MAX_VALUE));
    engine
        .state()
        .directory()
        .apply(new SessionRegisterChanged(new SessionRegister(List.of(), all)));

    var answer = engine.process(new EndSession("more", Long.MAX_VALUE)).answer();

    assertRejected(Reason.EXCEEDED_BATCH_RECORD_SIZE, answer);
  }
}
