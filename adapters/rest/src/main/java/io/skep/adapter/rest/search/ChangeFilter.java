package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Preview;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a request selects for a change. Its filter means the same as in a search, but must not have
/// [EmptyParts].
public record ChangeFilter(Condition condition, ExpectedCount expected) {
  /// The property of a body that has the [ExpectedCount].
  public static final String EXPECTED_COUNT = "expectedCount";

  /// See [ChangeFilterReader].
  static ChangeFilter of(Entity entity, @Nullable JsonNode body, String... others) {
    if (body == null) throw noFilter();
    return read(entity, body, false, others);
  }

  /// Reads the body of an erasure, which accepts no empty part at all.
  public static ChangeFilter ofErasure(@Nullable JsonNode body) {
    if (body == null) throw noFilter();
    return read(Entity.PROCESS_INSTANCE, body, true);
  }

  private static ChangeFilter read(
      Entity entity, JsonNode body, boolean isErasure, String... others) {
    JsonNode filter = body.path("filter");
    boolean isAll = body.has("all") && ValueReader.flag(body.get("all"), "all");
    if (!filter.isObject() && !(isAll && filter.isMissingNode())) throw noFilter();
    var known = new HashSet<>(List.of("filter", "all", EXPECTED_COUNT, "operationReference"));
    known.addAll(List.of(others));
    SearchReader.checkNames(body, known, "");
    Condition condition = new FilterReader(entity).read(filter, "filter");
    long most = Long.MAX_VALUE;
    if (isErasure) EmptyParts.OF_ERASURE.check(filter);
    else most = EmptyParts.checkChange(entity, filter, isAll);
    if (body.has("all") && isAll != filter.valueStream().allMatch(ComparisonReader::isNothing))
      throw Problem.invalid(
          "Expected either a filter with conditions or 'all': true, but got "
              + (isAll ? "both" : "neither"));
    return new ChangeFilter(condition, new ExpectedCount(expectedCount(body).count(), most));
  }

  private static Problem noFilter() {
    return Problem.invalid("No filter provided");
  }

  /// The count that a body expects.
  ///
  /// @throws Problem if it is no whole number of 0 or more. Null is not, so that a script without a
  ///   count does not lose the check
  public static ExpectedCount expectedCount(JsonNode body) {
    if (!body.has(EXPECTED_COUNT)) return ExpectedCount.ANY;
    long count = ValueReader.integer(body.get(EXPECTED_COUNT), EXPECTED_COUNT);
    if (count >= 0) return new ExpectedCount(count);
    throw SearchProblems.property(EXPECTED_COUNT, "0 or more", body.get(EXPECTED_COUNT));
  }

  /// The response of a dry run that reports only what is selected.
  ///
  /// @throws io.skep.domain.search.QueryRejectedException if another count is expected
  public Response response(Preview preview) {
    return Response.json(begin(preview).close());
  }

  /// Like [#response], but leaves the object open for further properties.
  public JsonWriter begin(Preview preview) {
    expected.check(preview.count());
    JsonWriter out = new JsonWriter().open().number("selectedCount", preview.count());
    return withMatches(out, preview.matches());
  }

  /// Adds the property `matches` to the response of a dry run.
  public static JsonWriter withMatches(JsonWriter out, List<Preview.Match> matches) {
    out.openArray("matches");
    for (Preview.Match each : matches) {
      Long instanceKey = each.processInstanceKey();
      out.open()
          .text("type", each.entity().name())
          .text("key", each.key())
          .text("processInstanceKey", instanceKey == null ? null : instanceKey.toString())
          .text("processDefinitionId", each.processDefinitionId())
          .texts("reasons", each.reasons())
          .close();
    }
    return out.closeArray();
  }
}
