package io.skep.e2e.faults;

import static io.skep.e2e.faults.Violation.Kind.DUPLICATED;
import static io.skep.e2e.faults.Violation.Kind.JOB_AFTER_COMPLETION;
import static io.skep.e2e.faults.Violation.Kind.JOB_WITH_TWO_WORKERS;
import static io.skep.e2e.faults.Violation.Kind.LOST;
import static java.util.Comparator.comparing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Checks that an order has one job, which has one worker at a time and is completed once.
final class JobModel {
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// A broker whose clock is wrong estimates the time from the others' responses, which may take
  /// this long. The tolerance applies only where a broker's time is compared with a client's.
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

  private final List<Activation> activations = new ArrayList<>();
  private final List<Call> completions = new ArrayList<>();

  private record Activation(Call call, long jobKey, Instant deadline) {
    /// By the broker's clock.
    Instant time() {
      return deadline.minus(TIMEOUT);
    }

    /// A pushed job may have been on its way for any time, so only its deadline dates it.
    boolean isAfter(Call other) {
      return (call.request() instanceof Request.Poll && other.precedes(call))
          || time().isAfter(other.ended().plus(CLOCK_TOLERANCE));
    }
  }

  private JobModel() {}

  static List<Violation> check(List<Call> calls) {
    var byOrder = new LinkedHashMap<String, JobModel>();
    for (Call call : calls) {
      if (call.request() instanceof Request.Complete complete)
        byOrder.computeIfAbsent(complete.order(), _ -> new JobModel()).completions.add(call);
      if (!(call.reply() instanceof Reply.Jobs(var jobs))) continue;
      for (Reply.Job job : jobs) {
        var activation = new Activation(call, job.key(), Instant.ofEpochMilli(job.deadlineMs()));
        byOrder.computeIfAbsent(job.order(), _ -> new JobModel()).activations.add(activation);
      }
    }
    var violations = new ArrayList<Violation>();
    for (JobModel job : byOrder.values()) {
      job.checkActivations(violations);
      job.checkCompletions(violations);
    }
    return violations;
  }

  private void checkActivations(List<Violation> violations) {
    activations.sort(comparing(Activation::deadline));
    for (int i = 1; i < activations.size(); i++) {
      Activation first = activations.get(i - 1);
      Activation second = activations.get(i);
      if (first.jobKey() != second.jobKey()) {
        violations.add(Violation.of(DUPLICATED, first.call(), second.call()));
      } else if (second.time().isBefore(first.deadline())
          // A broker whose clock has jumped ahead gives deadlines that agree with each other.
          || second.call().ended().plus(CLOCK_TOLERANCE).isBefore(first.deadline())) {
        violations.add(Violation.of(JOB_WITH_TWO_WORKERS, first.call(), second.call()));
      }
    }
  }

  private void checkCompletions(List<Violation> violations) {
    List<Call> accepted = completions.stream().filter(Call::isAcknowledged).toList();
    if (accepted.size() > 1) violations.add(new Violation(DUPLICATED, accepted));
    for (Call completion : accepted) {
      for (Activation activation : activations) {
        if (activation.isAfter(completion))
          violations.add(Violation.of(JOB_AFTER_COMPLETION, completion, activation.call()));
      }
    }
    for (Call completion : completions) {
      if (completion.reply() instanceof Reply.NotFound && !mayBeCompletedBy(completion.ended()))
        violations.add(Violation.of(LOST, completion));
    }
  }

  private boolean mayBeCompletedBy(Instant time) {
    return completions.stream()
        .anyMatch(call -> call.mayHaveRun() && !call.invoked().isAfter(time));
  }
}
