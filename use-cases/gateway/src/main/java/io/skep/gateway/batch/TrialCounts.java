package io.skep.gateway.batch;

import static io.skep.port.in.IncidentVariables.MAX_LISTED;

import io.skep.domain.engine.Answer.VariableUpdateTried;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.UpdatedScope;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.view.ErrorPatterns;
import io.skep.port.in.IncidentVariables.Change;
import io.skep.port.in.IncidentVariables.Failure;
import io.skep.port.in.IncidentVariables.Trial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Sums the dry runs of a variable update, in the order of the batch's items. Not thread-safe.
final class TrialCounts {
  private final Map<Long, UpdatedScope> updated = new HashMap<>();
  private final List<Change> changes = new ArrayList<>();
  private final Map<String, Failure> failures = new LinkedHashMap<>();
  private int tried;
  private int failed;
  private int shared;

  void add(BatchItem incident, VariableUpdateTried answer) {
    tried++;
    if (!answer.failure().isEmpty()) {
      fail(incident, answer.failure(), answer.warnings());
      return;
    }
    UpdatedScope earlier = updated.putIfAbsent(answer.scope().key(), answer.scope());
    if (earlier == null) list(incident, answer);
    else if (earlier.conflictsWith(answer.scope()))
      fail(incident, UpdatedScope.CONFLICT, List.of());
    else shared++;
  }

  private void list(BatchItem incident, VariableUpdateTried answer) {
    changes.add(
        new Change(
            incident,
            answer.scope().key(),
            answer.scopeElementId(),
            answer.oldValue().isEmpty() ? null : answer.oldValue(),
            answer.newValue(),
            answer.warnings(),
            answer.job()));
  }

  private void fail(BatchItem incident, String message, List<String> details) {
    failed++;
    String cause =
        ErrorPatterns.causeOf(message + Incidents.WARNINGS + "\n" + String.join("\n", details));
    failures.merge(
        cause,
        new Failure(message, details, 1, List.of(incident.processInstanceKey())),
        (first, next) ->
            new Failure(
                first.message(),
                first.details(),
                first.count() + 1,
                Stream.concat(
                        first.processInstanceKeys().stream(), next.processInstanceKeys().stream())
                    .distinct()
                    .limit(MAX_LISTED)
                    .toList()));
  }

  Trial trial() {
    List<Failure> frequent =
        failures.values().stream()
            .sorted(Comparator.comparingInt(Failure::count).reversed())
            .limit(MAX_LISTED)
            .toList();
    List<Change> warnedFirst =
        changes.stream()
            .sorted(Comparator.comparing(each -> each.warnings().isEmpty()))
            .limit(MAX_LISTED)
            .toList();
    return new Trial(tried, failed, shared, warnedFirst, frequent);
  }
}
