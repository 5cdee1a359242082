package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.api.camunda7.TypeVariables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.port.in.query.CommandTargets;
import java.util.ArrayList;
import java.util.List;

/// A value that needs no type variable must not inherit that of the value which it replaces. These
/// methods add a null for each such type variable. They find only those of instances that the
/// caller may update.
record ReplacedTypes(CommandTargets targets) {
  private static final int MAX_TYPES = 1_000;

  JsonObject clear(Request request, long instanceKey, JsonObject variables) {
    return clear(request, VariableFields.PROCESS_INSTANCE_KEY.equalTo(instanceKey), variables);
  }

  JsonObject clear(Request request, String businessKey, JsonObject variables) {
    var selected =
        Condition.all(
            ProcessInstanceFields.BUSINESS_ID.equalTo(businessKey),
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE));
    return clear(
        request,
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            VariableFields.PROCESS_INSTANCE_KEY,
            selected),
        variables);
  }

  private JsonObject clear(Request request, Condition ofInstances, JsonObject variables) {
    var all = TypedValueWriter.byName(variables);
    var types = new ArrayList<String>();
    all.forEach(
        (name, value) -> {
          String type = TypeVariables.typeVariable(name);
          boolean isUntyped = !name.endsWith(TypeVariables.SUFFIX) && !all.containsKey(type);
          // A masked variable that keeps its value must keep its type too.
          if (isUntyped && !request.tenants().guard().skips(name, value)) types.add(type);
        });
    if (types.isEmpty()) return variables;
    var stored =
        Condition.all(
            ofInstances,
            VariableFields.NAME.in(types),
            VariableFields.VALUE.compare(Operator.NOT_EQUAL, "null"));
    var search = new Search(Entity.VARIABLE, stored, List.of(), Page.first(MAX_TYPES), false);
    for (Hit each : ReadCall.await(targets.search(request.tenants().withoutReveals(), search)))
      all.put(VariableFields.NAME.of(each), Json.nullValue());
    return JsonObject.of(List.copyOf(all.keySet()), List.copyOf(all.values()));
  }
}
