package io.skep.policy.access;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.port.in.Access;
import io.skep.port.in.JobActivation.Receiver;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Withholds jobs from a long poll if the caller's rights have changed while it waited. The jobs
/// are released and the poll ends without them. The worker's next poll uses its new rights.
public final class PollGuard {
  private final Access access;
  private final AtomicLong changes = new AtomicLong();

  /// Create only one instance, because it registers a listener that is never removed.
  public PollGuard(Access access) {
    this.access = access;
    access.onChange(changes::incrementAndGet);
  }

  public Receiver guard(Caller caller, Receiver receiver) {
    Principal principal = caller.principal();
    if (principal == null) return receiver;
    long changesBefore = changes.get();
    return new Receiver() {
      @Override
      public boolean onJobs(List<ActivatedJob> jobs) {
        // A permission may also have been revoked between the request's headers and its body.
        boolean isSure = !access.usesPermissions() && changes.get() == changesBefore;
        return (isSure || hasSameRights(caller, principal)) && receiver.onJobs(jobs);
      }

      @Override
      public void onDone() {
        receiver.onDone();
      }

      @Override
      public void onFailure(Reply reply) {
        receiver.onFailure(reply);
      }
    };
  }

  /// Rights that cannot be determined immediately count as changed.
  private boolean hasSameRights(Caller before, Principal principal) {
    var isSame = new AtomicBoolean();
    access.identify(
        principal,
        new Access.Listener() {
          @Override
          public void identified(Caller now) {
            isSame.set(before.hasSameRights(now));
          }

          @Override
          public void unknown(String reason) {}
        });
    return isSame.get();
  }
}
