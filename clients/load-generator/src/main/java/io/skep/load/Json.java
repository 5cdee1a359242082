package io.skep.load;

import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.skep.load.Options.Pace;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// All figures of a run as JSON. Latencies are in milliseconds.
final class Json {
  private static final ObjectWriter WRITER =
      new ObjectMapper()
          .writer(
              new DefaultPrettyPrinter(
                  Separators.createDefaultInstance().withObjectFieldValueSpacing(Spacing.AFTER)));

  private Json() {}

  static String of(Options options, Result result) throws IOException {
    Map<String, Object> all = fields(options, result);
    if (options.scenario() == Scenario.LASTING) all.putAll(lasting(options, result));
    return WRITER.writeValueAsString(all) + "\n";
  }

  private static Map<String, Object> fields(Options options, Result result) {
    Pace pace = options.pace();
    var failures = new TreeMap<String, Object>();
    result
        .failures()
        .forEach(
            (what, failure) ->
                failures.put(what, object("count", failure.count(), "example", failure.example())));
    return object(
        "scenario", options.scenario().text(),
        "address", options.target().address(),
        "protocol", options.target().protocol().text(),
        "connections", options.target().connections(),
        "loop", pace instanceof Pace.Open ? "open" : "closed",
        "inFlight", pace.inFlight(),
        "ratePerSecond", pace instanceof Pace.Open(double rate, _) ? rate : null,
        "jobs", options.streaming() ? "stream" : "poll",
        "variablesBytes", options.variablesBytes(),
        "warmUpSeconds", options.warmUp().toSeconds(),
        "measuredSeconds", result.measuredSeconds(),
        "ended", result.ended(),
        "endedPerSecond", result.perSecond(),
        "tasks", result.tasks(),
        "tasksPerSecond", result.tasksPerSecond(),
        "measured", result.measured(),
        "latencyMs", latency(result.latency()),
        "failed", result.lost(),
        "notEnded", result.unfinished(),
        "refused", result.refused(),
        "failures", failures,
        "generatorBusy", result.generatorBusy(),
        "seconds", result.seconds().stream().map(Json::second).toList());
  }

  private static Map<String, Object> lasting(Options options, Result result) {
    return object(
        "waiting", options.waiting(),
        "ordersPerSecond", result.ordersPerSecond(),
        "searchers", options.searchers(),
        "searches", result.searches().stream().map(Json::searches).toList());
  }

  private static Map<String, Object> searches(Result.Searches searches) {
    return object(
        "search", searches.search().text(),
        "count", searches.count(),
        "latencyMs", latency(searches.latency()));
  }

  private static Map<String, Object> latency(Result.Latency latency) {
    return object(
        "min", latency.min(),
        "mean", latency.mean(),
        "p50", latency.p50(),
        "p90", latency.p90(),
        "p95", latency.p95(),
        "p99", latency.p99(),
        "p99.9", latency.p999(),
        "max", latency.max());
  }

  private static Map<String, Object> second(Measurement.Second second) {
    return object(
        "atSecond", second.atSecond(),
        "endedPerSecond", second.perSecond(),
        "p50", second.p50Ms(),
        "p90", second.p90Ms(),
        "p99", second.p99Ms(),
        "max", second.maxMs(),
        "refused", second.refused(),
        "failed", second.failed(),
        "inFlight", second.inFlight());
  }

  /// @param content names and values in turns
  private static Map<String, Object> object(Object... content) {
    var object = new LinkedHashMap<String, Object>();
    for (int i = 0; i < content.length; i += 2)
      object.put(
          (String) content[i],
          content[i + 1] instanceof Double number ? rounded(number) : content[i + 1]);
    return object;
  }

  /// With four decimals and no exponent, which scripts can read.
  private static BigDecimal rounded(double number) {
    return Double.isFinite(number)
        ? BigDecimal.valueOf(number).setScale(4, RoundingMode.HALF_UP)
        : null;
  }
}
