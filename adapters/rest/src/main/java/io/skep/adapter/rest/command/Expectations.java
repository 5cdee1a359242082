package io.skep.adapter.rest.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.access.Reach;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.variable.Expectation;
import io.skep.domain.json.JsonObject;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the values that a change expects. The result of a comparison reveals a value, so a caller
/// may compare only what it may read.
public final class Expectations {
  private static final String VALUE = "expectedValue";

  private Expectations() {}

  /// From `expectedVariables` and `expectedAbsent`; `null` if they name no variable.
  ///
  /// @throws Problem if a value is expected of a variable that is masked for the caller
  public static @Nullable Expectation ofVariables(Request request) {
    JsonBody body = request.body();
    // A script that lacks its expected values must not lose the comparison.
    for (String name : List.of("expectedVariables", "expectedAbsent"))
      if (body.names().contains(name) && !body.has(name))
        throw body.unreadable(name, "a value other than null");
    JsonObject present = body.object("expectedVariables");
    var values = new ArrayList<Expectation.Value>();
    for (int i = 0; i < present.size(); i++) {
      String name = present.name(i);
      if (request.tenants().masked().has(name))
        Tenants.requireUnmasked(request, "compare the variable '%s'".formatted(name));
      if (request.tenants().reveals().personal().has(name)) request.tenants().reveals().compared();
      values.add(new Expectation.Value(name, new String(present.value(i), UTF_8)));
    }
    for (String name : body.texts("expectedAbsent")) {
      if (present.indexOf(name) >= 0)
        throw Problem.invalid(
            "Expected '%s' in either expectedVariables or expectedAbsent, but it is in both"
                .formatted(name));
      values.add(new Expectation.Value(name, ""));
    }
    return values.isEmpty() ? null : new Expectation(values, readableProcesses(request));
  }

  private static @Nullable OnlyProcesses readableProcesses(Request request) {
    if (request.caller().may(Role.LOOK)) return null;
    Reach reach = request.caller().grants().reach(CommandPermits.READ_INSTANCE);
    return reach.isAll() ? null : OnlyProcesses.of(List.copyOf(reach.ids()));
  }

  /// `expectedValue` as JSON text, which may be `null`; empty if the request does not have it.
  ///
  /// @throws Problem if the caller may not read the cluster variable
  public static String ofClusterVariable(Request request, String name) {
    if (!request.body().names().contains(VALUE)) return "";
    if (!request.caller().may(Role.LOOK)
        && !request.caller().grants().reach(CommandPermits.READ_CLUSTER_VARIABLE).has(name)) {
      String reason =
          "Expected the permission %s to compare cluster variable '%s', but the caller does not have it"
              .formatted(CommandPermits.READ_CLUSTER_VARIABLE, name);
      request.refused(reason);
      throw new Problem(403, "FORBIDDEN", reason);
    }
    byte[] value = request.body().value(VALUE);
    return value == null ? "null" : new String(value, UTF_8);
  }
}
