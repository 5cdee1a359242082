package io.skep.domain.limit;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.process.deployment.Resource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/// Checks the files of a deployment against each [Limit] before any file is parsed, so that a large
/// deployment cannot exhaust the heap.
public final class DeploymentLimits {
  /// The limits on XML and expressions are multiplied by the number of these steps in the heap,
  /// from 1 to 1,000. Large decision tables are in real use, and only memory limits them.
  public static final long HEAP_STEP_BYTES = 40L << 20;

  private DeploymentLimits() {}

  /// Checks the totals over all files, since they are read in one turn and stay in memory together.
  ///
  /// @param heapBytes the heap size of this process
  /// @throws LimitExceededException if there are too many files, or their content exceeds a limit
  public static void check(List<Resource> files, long heapBytes) {
    Limit.DEPLOYMENT_FILES.check(files.size());
    long elements = 0;
    long attributes = 0;
    long rules = 0;
    long terms = 0;
    for (Resource file : files) {
      if (hasEnding(file, ".form", ".rpa")) JsonLimits.check(SavedText.jsonInUtf8(file.content()));
      if (!isXml(file)) continue;
      var counts = new XmlCounts(file.content());
      elements += counts.elements;
      attributes += counts.attributes;
      rules += counts.rules;
      terms += counts.terms;
    }
    check(Limit.DECISION_RULES, rules, heapBytes);
    check(Limit.XML_ELEMENTS, elements, heapBytes);
    check(Limit.XML_ATTRIBUTES, attributes, heapBytes);
    check(Limit.EXPRESSION_TERMS, terms, heapBytes);
  }

  /// Checks a standalone expression that a client sends for evaluation.
  ///
  /// @param heapBytes the heap size of this process
  /// @throws LimitExceededException if the expression is too long
  public static void checkExpression(String expression, long heapBytes) {
    check(Limit.EXPRESSION_TERMS, termsOf(expression), heapBytes);
  }

  private static void check(Limit limit, long count, long heapBytes) {
    long max = limit.max() * Math.clamp(heapBytes / HEAP_STEP_BYTES, 1, 1_000L);
    if (count <= max) return;
    throw new LimitExceededException(
        "Expected at most %d %s, but there are %d. Send less at a time, or increase SKEP_MEMORY"
            .formatted(max, limit.what(), count));
  }

  static int termsOf(String expression) {
    byte[] text = expression.getBytes(StandardCharsets.UTF_8);
    return XmlCounts.terms(text, 0, text.length);
  }

  static boolean isXml(Resource file) {
    return hasEnding(file, ".bpmn", ".xml", ".dmn");
  }

  private static boolean hasEnding(Resource file, String... endings) {
    // The leading dot lets a name such as `bpmn` count as its own extension.
    String name = "." + file.name().toLowerCase(Locale.ROOT);
    for (String ending : endings) if (name.endsWith(ending)) return true;
    return false;
  }
}
