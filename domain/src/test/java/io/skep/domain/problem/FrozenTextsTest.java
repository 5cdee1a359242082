package io.skep.domain.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.idempotency.StoredResponses;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrozenTextsTest {
  /// The messages are those of release 0.4.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HISTORY_DISABLED | Expected a history to search, but this broker keeps none: set skep.broker.history.enabled=true
          HISTORY_DISABLED | Expected to search the history, but history is disabled on this broker
          JOB_LEASED | Expected to complete job with key '1', but it is leased, and a lease token must be provided: send the jobLeaseToken of its activation, or '*' to override the lease
          MESSAGE_QUEUE_FULL | Expected fewer than 1000 messages and 4194304 bytes of variables to be queued for the subscription to message 'm' with correlation key 'k', but there are 1000 messages and 2000 bytes. Retry later, or publish the message with a time to live.
          RESPONSE_NOT_STORED | Expected to repeat the response for this idempotency key, but it was erased. The request has run once and was not run again
          PROCESS_PAUSED | Expected to start process 'order', but it is paused: try again after an operator has resumed it
          TASK_LISTENER_RUNNING | Expected to change user task with key '1', but it waits for a listener of type 'ASSIGNING_LISTENER'
          UNMAPPED_ELEMENT | Expected to migrate process instance '1' but no mapping instruction defined for active element with id 'a'. Elements cannot be migrated without a mapping.
          UPGRADE_PENDING | Expected all brokers to run this version of Skep before you deploy, but some run an older one or have not reported their version: upgrade them, then try again
          | Expected to complete job with key '1', but the lease token does not match that of its latest activation: drop this work
          """)
  void shouldRestoreTheCodeOfAStoredRejection(ProblemCode code, String message) {
    var rejection = new Rejection(Rejection.Reason.INVALID_STATE, message, code);

    assertEquals(rejection, StoredResponses.decode(StoredResponses.encode(rejection)));
  }
}
