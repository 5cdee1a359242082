package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.SessionRegister;
import io.skep.domain.directory.SessionRegister.SessionKey;
import io.skep.domain.directory.SessionRegister.SignOut;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.directory.DirectoryCommand.EndSession;
import io.skep.domain.engine.admin.directory.DirectoryCommand.OfferSessionKey;
import io.skep.domain.engine.admin.directory.DirectoryEvent.SessionRegisterChanged;
import java.util.ArrayList;
import java.util.List;

/// Handles the commands for browser sessions: key rotation and sign-outs. It uses the system clock,
/// because tests can move the engine's clock.
record SessionRegisters(DirectoryEdit edit) {
  static final int MAX_SIGN_OUTS = 10_000;

  void offer(OfferSessionKey offer) {
    List<SessionKey> keys = edit.table().sessions().keys();
    if (!offer.replacedId().equals(keys.isEmpty() ? "" : keys.getFirst().id())) {
      edit.turn().answer(new Answer.Done(-1));
      return;
    }
    var key = new SessionKey(offer.id(), offer.secret(), edit.turn().machineMs());
    change(keys.isEmpty() ? List.of(key) : List.of(key, keys.getFirst()), signOuts());
  }

  void end(EndSession end) {
    List<SignOut> signOuts = signOuts();
    if (signOuts.stream().anyMatch(each -> each.sessionId().equals(end.sessionId()))) {
      edit.turn().answer(new Answer.Done(-1));
    } else if (signOuts.size() >= MAX_SIGN_OUTS) {
      edit.turn()
          .reject(
              Reason.EXCEEDED_BATCH_RECORD_SIZE,
              "Expected at most %d sign-outs within the session idle timeout, but there are more"
                  .formatted(MAX_SIGN_OUTS));
    } else {
      signOuts.add(new SignOut(end.sessionId(), end.untilMs()));
      change(edit.table().sessions().keys(), signOuts);
    }
  }

  /// The sign-outs that have not expired.
  private List<SignOut> signOuts() {
    var signOuts = new ArrayList<>(edit.table().sessions().signOuts());
    signOuts.removeIf(each -> each.untilMs() <= edit.turn().machineMs());
    return signOuts;
  }

  private void change(List<SessionKey> keys, List<SignOut> signOuts) {
    edit.turn().append(new SessionRegisterChanged(new SessionRegister(keys, signOuts)));
    edit.done(-1);
  }
}
