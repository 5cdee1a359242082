package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.query.DelegateWaits;
import java.util.List;

/// Lets a read wait for the delegates and listeners of the instances that it names. In Camunda 7,
/// they have run when a start, a message or a completion returns. Call this on a virtual thread.
record NextWaitStates(DelegateWaits delegates) {
  private static final long WAIT_MS = 5_000;

  void await(Request request, long instanceKey) {
    await(request, ProcessInstanceFields.PROCESS_INSTANCE_KEY.equalTo(instanceKey));
  }

  /// Waits if a query names instances by their IDs, or else by their business keys.
  void await(Request request, List<String> ids, List<String> businessKeys) {
    List<Long> keys = ids.stream().map(Dtos::keyOf).toList();
    if (!keys.isEmpty()) await(request, ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(keys));
    else if (!businessKeys.isEmpty())
      await(request, ProcessInstanceFields.BUSINESS_ID.in(businessKeys));
  }

  /// Waits for the newest instances that match a condition.
  void await(Request request, Condition instances) {
    ReadCall.await(
        delegates.beforeRead(request.tenants(), instances, WAIT_MS).thenApply(_ -> true));
  }
}
