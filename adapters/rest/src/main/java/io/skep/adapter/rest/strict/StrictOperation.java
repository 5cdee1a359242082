package io.skep.adapter.rest.strict;

import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The strict view of one of Camunda's operations.
public final class StrictOperation {
  /// The header that marks a response of this view.
  private static final String HEADER = "skep-view";

  private static final String JSON = "application/json";

  private final Shape body;
  private final Shape problem;
  private final boolean sendsTextAsJson;
  private final Map<String, Set<String>> hiddenByField = new HashMap<>();

  StrictOperation(Shape body, Shape problem, boolean sendsTextAsJson) {
    this.body = body;
    this.problem = problem;
    this.sendsTextAsJson = sendsTextAsJson;
    collectHidden(body);
  }

  private void collectHidden(Shape shape) {
    shape
        .properties()
        .forEach(
            (name, property) -> {
              if (!property.hidden().isEmpty()) hiddenByField.put(name, property.hidden());
              collectHidden(property);
            });
  }

  /// Adds to the filter of a search that it must not find hidden items. Totals and cursors are then
  /// right, which they would not be if items were removed from a page.
  ///
  /// @param fields the fields of the items
  public Condition restrict(Condition filter, List<Field> fields) {
    var conditions = new ArrayList<Condition>();
    for (Field field : fields) {
      Set<String> hidden = hiddenByField.get(field.name());
      if (hidden != null)
        conditions.add(Condition.compare(field, Operator.NOT_IN, hidden.toArray()));
    }
    if (conditions.isEmpty()) return filter;
    if (!filter.equals(Condition.ALWAYS)) conditions.add(filter);
    return new Condition.All(conditions);
  }

  /// Returns a response as a strict client gets it.
  ///
  /// @throws Problem with status 404 for a hidden item, and 406 for a file that is not the JSON
  ///   object that such a client expects
  public Response apply(Response response) {
    String type = response.contentType();
    byte[] bytes = response.body();
    if ("application/problem+json".equals(type) && response.status() >= 400) {
      bytes = BodyEditor.edit(bytes, problem);
    } else if (sendsTextAsJson) {
      if (!BodyEditor.isObject(bytes)) {
        throw Problem.of(
            406,
            "Expected a file that is a JSON object. Append /binary to the path to download it");
      }
      type = JSON;
    } else if (JSON.equals(type) && body.changes()) {
      bytes = BodyEditor.edit(bytes, body);
    }
    return marked(new Response(response.status(), type, bytes, response.headers()));
  }

  /// Returns the response with the header of the strict view.
  public static Response marked(Response response) {
    return response.with(HEADER, "strict");
  }
}
