package io.skep.analysis.check;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Splits the message of a rejected deployment into findings.
final class DeploymentErrors {
  private static final Pattern ELEMENT = Pattern.compile("- (?:Element|Process): (\\S*).*");
  private static final Pattern LINE = Pattern.compile("(?i)\\bline(?:Number)?(?:=|: | )(\\d{1,9})");
  private static final Pattern BOUND_ELEMENT = Pattern.compile("since element '([^']+)'");
  private static final Pattern QUOTED_END = Pattern.compile("'([^']*)'$");
  private static final String ERROR = "    - ERROR: ";
  private static final String ERROR_LINE = "    - Line: ";
  private static final Pattern XML_ERROR = Pattern.compile("(?:Fatal )?Error: Line=[^:]*:(.*)");

  private final List<SourceFile> files;
  private final List<Finding> findings = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private @Nullable SourceFile file;
  private String elementId = "";

  private DeploymentErrors(List<SourceFile> files) {
    this.files = files;
  }

  /// Returns at least one finding.
  static List<Finding> of(String rejection, List<SourceFile> files) {
    var errors = new DeploymentErrors(files);
    // If there are more lines, the first only introduces them.
    rejection.lines().skip(1).forEach(errors::read);
    errors.flush(0);
    return errors.findings.isEmpty() ? List.of(ofAllFiles(rejection)) : errors.findings;
  }

  static Finding ofAllFiles(String message) {
    return new Finding(Rule.DEPLOYMENT, "", 0, "", "", message, List.of());
  }

  private void read(String line) {
    for (SourceFile each : files) {
      String prefix = "'" + each.name() + "': ";
      if (line.startsWith(prefix)) {
        flush(0);
        file = each;
        readProblem(line.substring(prefix.length()));
        return;
      }
      if (line.startsWith("Duplicated ") && line.contains(" and " + prefix)) {
        flush(0);
        file = each;
        add(each.line(group(QUOTED_END, line)), "", line);
        return;
      }
    }
    readProblem(line);
  }

  private void readProblem(String line) {
    Matcher element = ELEMENT.matcher(line);
    Matcher xml = XML_ERROR.matcher(line);
    if (element.matches()) {
      flush(0);
      elementId = element.group(1);
    } else if (line.startsWith(ERROR)) {
      messages.add(line.substring(ERROR.length()));
    } else if (line.startsWith(ERROR_LINE)) {
      flush(lineIn(line));
    } else if (xml.matches()) {
      flush(0);
      add(lineIn(line), "", xml.group(1).strip());
    } else if (!messages.isEmpty()) {
      // A message can quote several lines.
      messages.add(messages.removeLast() + "\n" + line);
    } else if (!line.isBlank()) {
      messages.add(line);
    }
  }

  /// @param line 0 to take it from each message or its element
  private void flush(int line) {
    for (String message : messages) {
      String element = elementId.isEmpty() ? group(BOUND_ELEMENT, message) : elementId;
      int number = line;
      if (number == 0)
        number = element.isEmpty() || file == null ? lineIn(message) : file.line(element);
      add(number, element, message.strip());
    }
    messages.clear();
    elementId = "";
  }

  private void add(int line, String element, String message) {
    String name = file == null ? "" : file.name();
    findings.add(new Finding(Rule.DEPLOYMENT, name, line, "", element, message, List.of()));
  }

  private static int lineIn(String text) {
    String number = group(LINE, text);
    return number.isEmpty() ? 0 : Integer.parseInt(number);
  }

  private static String group(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }
}
