package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.json.Json;
import io.skep.port.in.query.CommandTargets;
import java.util.HashMap;
import java.util.Map;

/// Skep counts the iterations of a multi-instance activity from 1, and Camunda 7 from 0.
final class LoopCounters {
  private static final String NAME = "loopCounter";

  private LoopCounters() {}

  /// Changes the counters to start at 0. Outside a loop, the name belongs to a user's variable.
  ///
  /// @param variables by the key of an element instance, the variables that are visible to it
  static void countFromZero(
      Request request, CommandTargets targets, Map<Long, Map<String, byte[]>> variables) {
    var counters = new HashMap<Long, Long>();
    variables.forEach(
        (element, visible) -> {
          byte[] value = visible.get(NAME);
          String digits =
              value != null && Character.isDigit(value[0]) ? Json.wholeNumber(value) : null;
          if (digits != null) counters.put(element, Long.parseLong(digits));
        });
    if (counters.isEmpty()) return;
    var inLoops = ReadCall.await(targets.insideMultiInstance(request.tenants(), counters.keySet()));
    variables.forEach(
        (element, visible) -> {
          Long counter = counters.get(element);
          if (counter != null && inLoops.contains(element))
            visible.put(NAME, String.valueOf(counter - 1).getBytes(UTF_8));
        });
  }
}
