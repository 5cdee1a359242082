package io.skep.analysis.check;

import static java.util.stream.Collectors.groupingBy;

import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ModelReference.ToVariable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Finds variables that a process reads but does not set, and whose name is almost that of another
/// variable. Workers and clients can set any variable, so an unknown name alone is no warning.
final class VariableTypos {
  /// Each name is compared with all others.
  private static final int MAX_NAMES = 1_000;

  /// The minimum lengths at which a difference is more likely a typo than another word.
  private static final int SWAP_LENGTH = 4;

  private static final int OMISSION_LENGTH = 6;
  private static final int REPLACEMENT_LENGTH = 8;

  private VariableTypos() {}

  /// Returns a warning for each use of such a variable.
  static Map<ToVariable, String> of(List<ModelReference> references) {
    var warnings = new HashMap<ToVariable, String>();
    references.stream()
        .filter(ToVariable.class::isInstance)
        .map(ToVariable.class::cast)
        .collect(groupingBy(ToVariable::bpmnProcessId))
        .values()
        .forEach(uses -> find(uses, warnings));
    return warnings;
  }

  private static void find(List<ToVariable> uses, Map<ToVariable, String> warnings) {
    var byName = new LinkedHashMap<String, List<ToVariable>>();
    for (ToVariable use : uses) byName.computeIfAbsent(use.name(), _ -> new ArrayList<>()).add(use);
    if (byName.size() > MAX_NAMES) return;
    // The name that is more likely correct comes first: it is set, used more often, or used first.
    List<List<ToVariable>> ranked =
        byName.values().stream()
            .sorted(
                Comparator.<List<ToVariable>, Boolean>comparing(each -> !isSet(each))
                    .thenComparingInt(each -> -each.size()))
            .toList();
    for (int i = 0; i < ranked.size(); i++) {
      List<ToVariable> suspect = ranked.get(i);
      if (isSet(suspect)) continue;
      String name = suspect.getFirst().name();
      for (List<ToVariable> other : ranked.subList(0, i)) {
        String otherName = other.getFirst().name();
        if (!isTypo(name, otherName) || isRenamed(suspect, other)) continue;
        String warning =
            "The model does not set the variable '%s', and uses a similar name.%s"
                .formatted(name, ModelLint.hint(otherName));
        suspect.forEach(use -> warnings.put(use, warning));
        break;
      }
    }
  }

  private static boolean isSet(List<ToVariable> uses) {
    return uses.stream().anyMatch(ToVariable::isSet);
  }

  /// Whether an element reads one name and sets the other, as a mapping between two conventions
  /// does.
  private static boolean isRenamed(List<ToVariable> read, List<ToVariable> other) {
    var readers = new HashSet<String>();
    read.forEach(use -> readers.add(use.elementId()));
    return other.stream().anyMatch(use -> use.isSet() && readers.contains(use.elementId()));
  }

  /// Whether two names differ only in case and underscores, or by one typing error inside a word.
  static boolean isTypo(String name, String other) {
    String a = plain(name);
    String b = plain(other);
    if (a.equals(b)) return a.length() > 1;
    if (a.length() > b.length()) return isTypo(other, name);
    if (b.length() - a.length() > 1) return false;
    int at = 0;
    while (at < a.length() && a.charAt(at) == b.charAt(at)) at++;
    // Numbers and last letters distinguish names on purpose: step1, optionA, items, approver.
    if (at >= b.length() - 1 || Character.isDigit(b.charAt(at))) return false;
    if (a.length() < b.length())
      return b.length() >= OMISSION_LENGTH
          && a.substring(at).equals(b.substring(at + 1))
          && !(b.charAt(at) == 's' && endsWord(other, at));
    if (a.substring(at + 1).equals(b.substring(at + 1)))
      return b.length() >= REPLACEMENT_LENGTH && !endsWord(name, at);
    return b.length() >= SWAP_LENGTH
        && a.charAt(at) == b.charAt(at + 1)
        && a.charAt(at + 1) == b.charAt(at)
        && a.substring(at + 2).equals(b.substring(at + 2));
  }

  /// @param at an index in the [#plain] name
  private static boolean endsWord(String name, int at) {
    int seen = 0;
    for (int i = 0; i < name.length() - 1; i++)
      if (name.charAt(i) != '_' && seen++ == at) return !Character.isLowerCase(name.charAt(i + 1));
    return true;
  }

  private static String plain(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }
}
