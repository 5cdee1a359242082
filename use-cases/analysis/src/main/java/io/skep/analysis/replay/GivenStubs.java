package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.scenario.ModelNames;
import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.analysis.scenario.Stubs;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The workers and mocks of a request. They have the form of those in a scenario file.
final class GivenStubs {
  private final Environment written;
  private @Nullable Environment resolved;

  /// @throws QueryRejectedException if they are malformed
  GivenStubs(JsonObject workers, JsonObject mocks) {
    try {
      Members kinds = allowing(new Members(mocks), "processes", "decisions");
      written =
          new Environment(
              all(new Members(workers), GivenStubs::response),
              all(kinds.object("processes"), GivenStubs::response),
              all(kinds.object("decisions"), GivenStubs::result),
              JsonObject.empty(),
              true);
    } catch (IllegalArgumentException e) {
      throw ChangedFiles.invalid("Expected valid workers and mocks, but: " + e.getMessage());
    }
  }

  private static <T> Map<String, List<T>> all(Members stubs, Function<byte[], T> reader) {
    var all = new LinkedHashMap<String, List<T>>();
    for (String name : stubs.names()) {
      List<T> responses = stubs.list(name, reader);
      if (responses.isEmpty())
        throw new IllegalArgumentException("'%s' has no response".formatted(name));
      all.put(name, responses);
    }
    return all;
  }

  private static Response response(byte[] json) {
    String text = new String(json, UTF_8);
    if (text.equals("\"wait\"")) return new Response.Wait();
    Members map = Members.of(text.equals("\"complete\"") ? "{}" : text);
    if (map.has("error"))
      return new Response.Throw(
          allowing(map, "error", "message", "variables").text("error"),
          map.text("message"),
          map.variables());
    if (!map.has("fail"))
      return new Response.Complete(allowing(map, "variables").variables(), null);
    Integer retries =
        map.has("retries") ? Math.clamp(map.number("retries"), 0, Integer.MAX_VALUE) : null;
    return new Response.Fail(
        allowing(map, "fail", "retries", "variables").text("fail"), retries, 0, map.variables());
  }

  private static String result(byte[] json) {
    Members map = allowing(Members.of(json), "result");
    if (!map.has("result")) throw new IllegalArgumentException("a decision has no 'result'");
    return new String(map.value("result"), UTF_8);
  }

  private static Members allowing(Members map, String... names) {
    for (String name : map.names())
      if (!List.of(names).contains(name))
        throw new IllegalArgumentException(
            "a replay takes %s here, and not '%s'".formatted(String.join(", ", names), name));
    return map;
  }

  boolean isEmpty() {
    return written.workers().isEmpty()
        && written.processes().isEmpty()
        && written.decisions().isEmpty();
  }

  /// Those that apply to an instance: a mock does not replace what the instance has used.
  ///
  /// @param latest gives the names in the changed and the latest models
  /// @throws QueryRejectedException if one matches nothing in them
  Environment of(Recording recording, Supplier<ModelNames> latest) {
    if (isEmpty()) return written;
    if (resolved == null) {
      var stubs = new Stubs(written, latest.get(), recording.processId());
      if (!stubs.problems().isEmpty()) throw ChangedFiles.invalid(stubs.problems().getFirst());
      resolved = stubs.environment();
    }
    var processes = new HashMap<>(resolved.processes());
    processes.keySet().removeAll(recording.inputs().instanceKeys().keySet());
    var decisions = new HashMap<>(resolved.decisions());
    recording
        .trace()
        .values()
        .forEach(
            (subject, value) -> {
              if (!subject.isVariable() && subject.name().equals(Outputs.DECISION))
                decisions.remove(Json.unquote(value.bytes().get()));
            });
    return new Environment(resolved.workers(), processes, decisions, JsonObject.empty(), true);
  }
}
