package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.json.JsonObject;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/// The calls under `.../variables` and `.../localVariables`, which process instances, executions
/// and user tasks share.
///
/// @param read returns canonical JSON for the given names, or for all variables if none is given
record VariableCalls(
    BiFunction<Request, List<String>, Map<String, byte[]>> read,
    BiConsumer<Request, JsonObject> write) {

  /// @param all such as `/task/{id}/variables`
  void addTo(Endpoints endpoints, String all, Operation reading) {
    endpoints.add(
        reading, "GET " + all, request -> Response.json(writer(request, List.of()).all()));
    endpoints.add(reading, "GET " + all + "/{name}", this::get);
    endpoints.add(Operation.UPDATE_INSTANCE, "POST " + all, this::modify);
    endpoints.add(Operation.UPDATE_INSTANCE, "PUT " + all + "/{name}", this::put);
  }

  private Response get(Request request) {
    String name = request.parameter("name");
    byte[] value = writer(request, TypedValueWriter.withTypes(List.of(name))).one(name);
    if (value != null) return Response.json(value);
    throw TypedValueWriter.missing(name);
  }

  private TypedValueWriter writer(Request request, List<String> names) {
    String flag = request.query(names.isEmpty() ? "deserializeValues" : "deserializeValue");
    return new TypedValueWriter(read.apply(request, names), !"false".equalsIgnoreCase(flag));
  }

  private Response modify(Request request) {
    JsonBody body = request.body();
    if (!body.texts("deletions").isEmpty())
      throw Problem.invalid(
          "Expected no deletions, because Skep does not delete variables. Set them to null instead");
    JsonObject variables = TypedValueReader.variables(request, "modifications");
    // The Java client sends it, and Camunda 7 ignores it.
    body.text("workerId");
    Dtos.refuseUnread(body);
    write.accept(request, variables);
    return Response.done();
  }

  private Response put(Request request) {
    write.accept(request, TypedValueReader.variable(request, request.parameter("name")));
    return Response.done();
  }
}
