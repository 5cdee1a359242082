package io.skep.port.in.access;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.kernel.audit.Act;
import java.util.List;

/// Writes the audit entries that no command writes: refused attempts, and calls that a gateway
/// answers itself. No method blocks. Thread-safe.
public interface GatewayAudit {
  /// Records nothing.
  GatewayAudit NONE =
      new GatewayAudit() {
        @Override
        public void refused(Refusal refusal) {}

        @Override
        public void failedSignIn(String username) {}

        @Override
        public void succeeded(Caller caller, List<Act> acts, Runnable then) {
          then.run();
        }
      };

  /// Records a refusal a moment later. Repeated refusals are counted together.
  void refused(Refusal refusal);

  /// Records a sign-in with a wrong password.
  ///
  /// @param username empty if there is no such user, because the typed name may be a password
  void failedSignIn(String username);

  /// Records what a call has done.
  ///
  /// @param caller without a name if the call needed no credentials
  /// @param then sends the response. Runs once, on any thread, when the entries are committed or
  ///   after two seconds without a leader for them
  void succeeded(Caller caller, List<Act> acts, Runnable then);
}
