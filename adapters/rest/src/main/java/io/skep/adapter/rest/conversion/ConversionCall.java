package io.skep.adapter.rest.conversion;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.converter.Conversion;
import io.skep.converter.ConversionOptions;
import io.skep.converter.Converter;
import io.skep.converter.Finding;
import io.skep.converter.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.domain.limit.Footprint;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.HeapBudget;
import java.util.Base64;
import java.util.List;

/// Reads a conversion request, runs the converter and writes its results.
final class ConversionCall {

  private ConversionCall() {}

  /// Converts and validates the files, within the limits and the heap that their deployment would
  /// have.
  ///
  /// @throws Problem 400 for a malformed request, 503 if large requests have used up the heap
  /// @throws io.skep.domain.limit.LimitExceededException if the files exceed a deployment's limits
  static Response answer(Request request, ProcessReader reader) {
    JsonBody body = request.body();
    List<Resource> files = body.children("files").stream().map(ConversionCall::file).toList();
    if (files.isEmpty()) throw body.missing("files");
    ConversionOptions options = options(body);
    body.refuseRest();

    long bytes = checkedFootprint(files);
    HeapBudget room = request.room();
    String refusal = room == null ? null : room.take(bytes);
    if (refusal != null) throw new Problem(503, "RESOURCE_EXHAUSTED", refusal);
    try {
      return response(files, new Converter(options, new ReaderCheck(reader)).convert(files));
    } finally {
      if (room != null) room.giveBack(bytes);
    }
  }

  private static Resource file(JsonBody file) {
    String name = file.neededText("name");
    String content = file.text("content");
    if (content == null) throw file.missing("content");
    try {
      return new Resource(name, Base64.getDecoder().decode(content));
    } catch (IllegalArgumentException e) {
      throw file.unreadable("content", "the file's bytes in Base64");
    }
  }

  private static ConversionOptions options(JsonBody body) {
    ConversionOptions options = ConversionOptions.defaults();
    List<String> beans = body.texts("beans");
    if (body.bool("starter", false)) options = options.withStarter(beans);
    try {
      String key = body.text("correlationKey");
      if (key != null) options = options.withCorrelationKey(key);
      JsonBody keys = body.child("messageKeys");
      for (String message : keys.names())
        options = options.withCorrelationKey(message, keys.neededText(message));
    } catch (IllegalArgumentException e) {
      throw Problem.invalid(e.getMessage());
    }
    return options;
  }

  private static long checkedFootprint(List<Resource> files) {
    var deployed =
        files.stream()
            .map(
                file ->
                    new io.skep.domain.engine.process.deployment.Resource(
                        file.name(), file.content()))
            .toList();
    DeploymentLimits.check(deployed, Runtime.getRuntime().maxMemory());
    return Footprint.ofFiles(deployed);
  }

  private static Response response(List<Resource> files, List<Conversion> conversions) {
    var out = new JsonWriter().open().openArray("files");
    for (int i = 0; i < files.size(); i++) {
      Conversion conversion = conversions.get(i);
      out.open().text("source", files.get(i).name()).bool("changed", conversion.isChanged());
      out.openArray("results");
      write(conversion.resource(), out);
      conversion.forms().forEach(form -> write(form, out));
      out.closeArray().openArray("findings");
      conversion.findings().forEach(finding -> write(finding, out));
      out.closeArray().close();
    }
    return Response.json(out.closeArray().close());
  }

  private static void write(Resource file, JsonWriter out) {
    out.open()
        .text("name", file.name())
        .text("content", Base64.getEncoder().encodeToString(file.content()))
        .close();
  }

  private static void write(Finding finding, JsonWriter out) {
    out.open()
        .text("severity", finding.severity().name())
        .text("elementId", finding.elementId())
        .number("line", finding.line())
        .text("message", finding.message())
        .text("advice", finding.advice())
        .close();
  }
}
