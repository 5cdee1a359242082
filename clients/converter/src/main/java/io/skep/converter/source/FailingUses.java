package io.skep.converter.source;

import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds supported calls that throw or differ because of how a file uses them: with a transient
/// variable, or to read what the same transaction has changed.
final class FailingUses {
  private static final Pattern CHANGE =
      Pattern.compile(
          "startProcessInstanceBy\\w+|createProcessInstanceBy\\w+|createMessageCorrelation|correlateMessage"
              + "|createSignalEvent|(message|signal)EventReceived|deleteProcessInstance"
              + "|complete|claim|setAssignee|submit\\w+Form");
  private static final Pattern READ =
      Pattern.compile("create\\w+Query|getActiveActivityIds|getVariable\\w*");

  /// Ends the search in a long chain of the file's own methods.
  private static final int DEEPEST_CALL = 20;

  private final List<Token> tokens;
  private final List<Method> methods = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  /// @param from the index of the body's first token
  /// @param to the index after its last token
  private record Method(String name, int from, int to, boolean isTransactional) {}

  private FailingUses(List<Token> tokens) {
    this.tokens = tokens;
  }

  /// @param tokens of a file that uses the engine
  static List<Finding> in(List<Token> tokens) {
    var uses = new FailingUses(tokens);
    uses.findTransientValues();
    uses.readMethods();
    for (Method method : uses.methods)
      if (method.isTransactional) uses.walk(method, false, new HashSet<>(), 0);
    return uses.findings;
  }

  private void findTransientValues() {
    for (int i = 0; i < tokens.size(); i++) {
      if (!text(i + 1).equals("(")) continue;
      boolean isFactory = text(i).endsWith("Value") && text(i - 2).matches("Variables|SpinValues");
      boolean takesOnlyTheFlag = text(i).matches("setTransient|untypedNullValue");
      if (!isFactory && !takesOnlyTheFlag) continue;
      int end = closing(i + 1);
      if (text(end - 1).equals("true") && text(end - 2).equals(takesOnlyTheFlag ? "(" : ","))
        report(
            i,
            "The starter stores a transient variable like any other, also in the history.",
            "Keep the value in a bean or your own tables, or set it as an ordinary variable.");
    }
  }

  /// Reads the methods of the top-level classes.
  private void readMethods() {
    boolean ofClass = false;
    boolean ofMethod = false;
    int depth = 0;
    String name = "";
    for (int i = 0; i < tokens.size(); i++) {
      String text = text(i);
      if (text.equals("Transactional") && text(i - 1).equals("@")) {
        if (depth == 0) ofClass = true;
        else ofMethod = true;
      } else if (text.equals("(")) {
        name = text(i - 1);
        i = closing(i);
      } else if (text.equals("{") && depth > 0) {
        int end = closing(i);
        methods.add(new Method(name, i + 1, end, ofClass || ofMethod));
        ofMethod = false;
        name = "";
        i = end;
      } else if (text.equals("{")) {
        depth++;
      } else if (text.equals("}")) {
        depth = 0;
        ofClass = false;
      }
    }
  }

  /// Follows a method and those of the file that it calls, in the order of the text.
  ///
  /// @param seen the methods that were followed since the last change of `hasChanged`
  /// @return whether the transaction has changed an instance by the end of the method
  private boolean walk(Method method, boolean hasChanged, Set<Method> seen, int depth) {
    boolean changed = hasChanged;
    if (depth > DEEPEST_CALL || !seen.add(method)) return changed;
    for (int i = method.from; i < method.to; i++) {
      if (!text(i + 1).equals("(")) continue;
      if (!text(i - 1).equals(".") || text(i - 2).equals("this")) {
        for (Method called : methods)
          if (called.name.equals(text(i))) changed = walk(called, changed, seen, depth + 1);
      } else if (isOnService(i) && !changed && CHANGE.matcher(text(i)).matches()) {
        changed = true;
        seen.clear();
        // The arguments are read before the change.
        i = closing(i + 1);
      } else if (isOnService(i) && changed && READ.matcher(text(i)).matches()) {
        report(
            i,
            "%s follows a change in the same transaction. Skep gets the change at the commit, so the read throws if the change can affect it."
                .formatted(text(i)),
            "Read before the change or after the commit.");
      }
    }
    return changed;
  }

  /// Whether a call follows `taskService.` or `getTaskService().`, or the same for another service.
  private boolean isOnService(int call) {
    String receiver = text(text(call - 2).equals(")") ? call - 4 : call - 2);
    return receiver.matches(
        "(?i)\\w*(runtime|task|history|form|management)Service|runtime|tasks|history");
  }

  /// The index of the bracket that closes the one at an index, or else that of the end.
  private int closing(int opening) {
    int depth = 0;
    for (int i = opening; i < tokens.size(); i++) {
      if ("([{".contains(text(i))) depth++;
      else if (")]}".contains(text(i)) && --depth == 0) return i;
    }
    return tokens.size();
  }

  private void report(int at, String message, String advice) {
    findings.add(new Finding(Severity.HANDWORK, "", tokens.get(at).line(), message, advice));
  }

  private String text(int at) {
    return at < 0 || at >= tokens.size() ? "" : tokens.get(at).text();
  }
}
