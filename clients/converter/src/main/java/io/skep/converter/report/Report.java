package io.skep.converter.report;

import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import io.skep.converter.xml.Element;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The findings of one file.
public final class Report {
  private static final int LONGEST_QUOTE = 120;

  /// The elements whose IDs a modeler does not show.
  private static final Pattern PARTS =
      Pattern.compile(
          ".*(EventDefinition|Expression|Characteristics|Entry|Condition|Cardinality)|time.*|condition");

  private final Set<Finding> findings = new LinkedHashSet<>();
  private final Set<String> said = new HashSet<>();

  public void note(Element at, String message, String advice) {
    add(Severity.NOTE, at, message, advice);
  }

  public void review(Element at, String message, String advice) {
    add(Severity.REVIEW, at, message, advice);
  }

  public void handwork(Element at, String message, String advice) {
    add(Severity.HANDWORK, at, message, advice);
  }

  public void error(Element at, String message, String advice) {
    add(Severity.ERROR, at, message, advice);
  }

  /// A note that holds for the whole file: only its first place is reported.
  public void noteOnce(Element at, String message, String advice) {
    if (said.add(message)) note(at, message, advice);
  }

  /// As [#noteOnce], for a difference in behavior.
  public void reviewOnce(Element at, String message, String advice) {
    if (said.add(message)) review(at, message, advice);
  }

  public void add(Finding finding) {
    findings.add(finding);
  }

  private void add(Severity severity, Element at, String message, String advice) {
    add(new Finding(severity, idOf(at), at.line(), message, advice));
  }

  /// In the order of their lines.
  public List<Finding> findings() {
    return findings.stream().sorted(Comparator.comparingInt(Finding::line)).toList();
  }

  /// A user's text for a message: in quotes, on one line, and not too long.
  public static String quote(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    if (line.codePointCount(0, line.length()) <= LONGEST_QUOTE) return "'" + line + "'";
    return "'" + line.substring(0, line.offsetByCodePoints(0, LONGEST_QUOTE)) + "...'";
  }

  static String idOf(Element at) {
    String language = at.root().namespace();
    for (Element each = at; each.parent() != null; each = each.parent()) {
      boolean isShown = each.namespace().equals(language) && !PARTS.matcher(each.name()).matches();
      if (isShown && !each.id().isEmpty()) return each.id();
    }
    return "";
  }
}
