package io.skep.port.out;

import io.skep.domain.engine.Answer;
import io.skep.domain.problem.FrozenTexts;
import io.skep.domain.problem.ProblemCode;
import io.skep.domain.protocol.PartitionResponse;
import org.jspecify.annotations.Nullable;

/// How a request to a partition ended.
public sealed interface Reply {

  /// The broker served the request, or rejected it.
  record Answered(PartitionResponse response) implements Reply {
    /// The response to a command.
    ///
    /// @throws IllegalStateException if it is the result of a query
    public Answer answer() {
      if (response instanceof Answer answer) return answer;
      throw new IllegalStateException("Expected the answer to a command, but got " + response);
    }
  }

  /// The partition did not run it, or nobody knows.
  ///
  /// @param leader node id of the leader if the one who refused knows it, else -1
  record Refused(Reason reason, String message, int leader) implements Reply {
    /// The code of a case that programs handle on its own, otherwise `null`.
    public @Nullable ProblemCode code() {
      return FrozenTexts.codeOfRefusal(String.valueOf(message));
    }
  }

  /// Why there is no answer.
  enum Reason {
    /// The broker that was asked does not lead the partition. Not run.
    NOT_LEADER(true),
    /// Too much to do, or no room on disk. Not run.
    RESOURCE_EXHAUSTED(true),
    /// The broker could not be reached. Not run.
    UNREACHABLE(true),
    /// The command names a key of a partition that does not exist, as far as is known here. Not
    /// run.
    NO_SUCH_PARTITION(true),
    /// The connection or the lead was lost while the command was on its way. Nobody knows whether
    /// it was run.
    INTERRUPTED(false),
    /// No answer in time. Nobody knows whether it was run.
    TIMEOUT(false),
    /// The broker could not read the request. Not run.
    MALFORMED(true),
    /// The command was run, but its answer is larger than what travels between members.
    ANSWER_TOO_LARGE(false),
    /// A fault in the broker. Nobody knows.
    INTERNAL(false);

    private final boolean notRun;

    Reason(boolean notRun) {
      this.notRun = notRun;
    }

    /// Whether it is certain that the command was not run, so that it can be sent again.
    public boolean isCertainlyNotRun() {
      return notRun;
    }
  }

  /// A gateway waits so much longer for the result of an instance than its client asked for. In
  /// that time the leader tells which instance has not ended: only the leader knows its key.
  long RESULT_GRACE_MS = 1_000;

  /// Takes the one reply to a request. Called on any thread; must not block.
  @FunctionalInterface
  interface Listener {
    void onReply(Reply reply);

    /// Whether it still waits, as far as is known here. Once it does not it never will again, and
    /// takes a reply for nothing.
    default boolean isWaiting() {
      return true;
    }

    /// How much longer it waits at most, 0 or less if its time is over; [Long#MAX_VALUE] if that is
    /// not known.
    default long leftMs() {
      return Long.MAX_VALUE;
    }
  }
}
