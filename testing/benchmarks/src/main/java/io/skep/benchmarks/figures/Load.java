package io.skep.benchmarks.figures;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.load.LoadGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The result of one run of `skep bench`. The load generator runs in this JVM, so it stays warm.
///
/// @param operations how many ended during the run
/// @param seconds the length of the run
/// @param json all its figures
record Load(long operations, double seconds, double medianMs, double p99Ms, String json) {
  /// @param options of `skep bench`; there is no warm-up unless they ask for one
  /// @throws IOException if an operation failed
  static Load run(Plan plan, Broker broker, int seconds, String... options) throws IOException {
    Path file = plan.work().resolve("bench.json");
    var arguments = new ArrayList<>(List.of("--address", broker.address(26500)));
    arguments.addAll(List.of("--duration", String.valueOf(seconds), "--json", file.toString()));
    arguments.addAll(List.of(options));
    if (!arguments.contains("--warm-up")) arguments.addAll(List.of("--warm-up", "0"));
    var output = new ByteArrayOutputStream();
    var print = new PrintStream(output, false, UTF_8);
    if (new LoadGenerator(print, print).run(arguments, broker.orders) != LoadGenerator.OK)
      throw new IOException("Expected all operations to succeed, but:\n" + output.toString(UTF_8));
    String json = Files.readString(file);
    return new Load(
        (long) number(json, "ended"),
        number(json, "measuredSeconds"),
        number(json, "p50"),
        number(json, "p99"),
        json);
  }

  /// Returns the first number with this name in a JSON text; it may be quoted.
  static double number(String json, String name) throws IOException {
    var found = Pattern.compile("\"" + name + "\": ?\"?([0-9.]+)").matcher(json);
    if (!found.find()) throw new IOException("Expected a number '%s' in %s".formatted(name, json));
    return Double.parseDouble(found.group(1));
  }
}
