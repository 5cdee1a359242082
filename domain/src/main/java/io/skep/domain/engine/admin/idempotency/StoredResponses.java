package io.skep.domain.engine.admin.idempotency;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.decision.DecisionRows;
import io.skep.domain.problem.ProblemCode;

/// Encodes the responses that are stored with idempotency keys.
public final class StoredResponses {
  /// A larger response is not stored.
  public static final int MAX_BYTES = 1 << 20;

  private StoredResponses() {}

  /// Encodes an answer. If it is too large, encodes a rejection that explains this instead.
  public static byte[] encode(Answer answer) {
    var out = new StateWriter();
    Answer.FORM.write(answer, out);
    if (out.size() <= MAX_BYTES) return out.toBytes();
    return encode(
        missing("it was larger than %d bytes and was not stored".formatted(MAX_BYTES), answer));
  }

  /// Reads what [#encode] has written.
  public static Answer decode(byte[] response) {
    return Answer.FORM.read(new StateReader(response));
  }

  /// The rejection that a repeat gets if the response is not available.
  static Rejection missing(String reason) {
    return new Rejection(
        Rejection.Reason.INVALID_STATE,
        "Expected to repeat the response for this idempotency key, but %s. The request has run once and was not run again"
            .formatted(reason),
        ProblemCode.RESPONSE_NOT_STORED);
  }

  private static Rejection missing(String reason, Answer answer) {
    long key = instanceWithValuesIn(answer);
    return missing(key <= 0 ? reason : "%s (process instance key %d)".formatted(reason, key));
  }

  /// The process instance or decision instance whose values an answer contains; 0 if it has none.
  static long instanceWithValuesIn(Answer answer) {
    if (answer instanceof Answer.InstanceCreated created)
      return created.isDetailed() ? created.processInstanceKey() : 0;
    if (answer instanceof Answer.InstanceCompleted completed)
      return completed.instance().processInstanceKey();
    return answer instanceof Answer.DecisionEvaluated evaluated
        ? referenceToDecision(DecisionRows.of(evaluated.result().key(), 0))
        : 0;
  }

  /// Negative, because the number of a row can equal the key of a process instance.
  static long referenceToDecision(long row) {
    return -DecisionRows.withoutIndex(row);
  }
}
