package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.http.Problem;
import io.skep.port.in.query.ExpectedCount;
import java.util.stream.Stream;

/// Reads the filter of a batch operation or a restart.
public final class ChangeFilterReader {
  private static final String INSTANCE_FILTER = "instanceFilter";

  private ChangeFilterReader() {}

  /// Reads a request's body.
  ///
  /// @param others its properties beside `filter`, `all`, `expectedCount` and `operationReference`
  /// @throws Problem if it has neither a valid filter nor `all`, or has an unknown property
  public static ChangeFilter read(Entity entity, Request request, String... others) {
    return ChangeFilter.of(entity, ReadCall.body(request), others);
  }

  /// Like [#read] for incidents, which an `instanceFilter` can restrict to some process instances.
  public static ChangeFilter readOfIncidents(Request request, String... others) {
    JsonNode body = ReadCall.body(request);
    String[] known =
        Stream.concat(Stream.of(INSTANCE_FILTER), Stream.of(others)).toArray(String[]::new);
    ChangeFilter incidents = ChangeFilter.of(Entity.INCIDENT, body, known);
    if (body == null || !body.has(INSTANCE_FILTER)) return incidents;
    JsonNode filter = body.get(INSTANCE_FILTER);
    if (!filter.isObject()) throw SearchProblems.property(INSTANCE_FILTER, "an object", filter);
    FilterLimits.check(filter);
    Condition instances = new FilterReader(Entity.PROCESS_INSTANCE).read(filter, INSTANCE_FILTER);
    long most = EmptyParts.checkChange(Entity.PROCESS_INSTANCE, filter, false);
    var related =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            IncidentFields.PROCESS_INSTANCE_KEY,
            instances);
    return new ChangeFilter(
        Condition.all(incidents.condition(), related),
        new ExpectedCount(incidents.expected().count(), most));
  }
}
