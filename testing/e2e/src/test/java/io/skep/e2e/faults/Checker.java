package io.skep.e2e.faults;

import static io.skep.e2e.faults.Violation.Kind.LOST;
import static io.skep.e2e.faults.Violation.Kind.UNEXPECTED_ERROR;

import java.util.ArrayList;
import java.util.List;

/// Checks a history against the guarantees of a cluster.
final class Checker {
  private Checker() {}

  /// Checks what must hold at any moment, also while calls are in flight.
  static List<Violation> check(List<Call> calls) {
    var violations = new ArrayList<Violation>();
    for (Call call : calls) {
      if (call.reply() instanceof Reply.Unexpected) {
        violations.add(Violation.of(UNEXPECTED_ERROR, call));
      } else if (call.reply() instanceof Reply.NotFound
          && !(call.request() instanceof Request.Complete)) {
        // Clients name only instances and processes that were acknowledged before.
        violations.add(Violation.of(LOST, call));
      }
    }
    violations.addAll(RegisterModel.check(calls));
    violations.addAll(JobModel.check(calls));
    return violations;
  }

  /// Also compares the history with what the cluster has stored after all work has ended.
  static List<Violation> check(List<Call> calls, List<StoredOrder> stored) {
    var violations = new ArrayList<>(check(calls));
    violations.addAll(OrderModel.check(calls, stored));
    return violations;
  }
}
