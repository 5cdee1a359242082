package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValString;
import scala.collection.immutable.VectorBuilder;

/// Functions that take regular expressions. The library's own ones may search for ever.
enum PatternFunctions {
  /// With the library's results.
  EARLIER,

  /// Ignores case in all alphabets, never cuts a code point in two, and honors or refuses each
  /// flag.
  STANDARD;

  Val matches(String input, String pattern, String flags) {
    return search(
        pattern,
        flags,
        (search, _) -> new ValBoolean(search.in(input, matches -> find(matches, input))));
  }

  Val extract(String input, String pattern) {
    return search(
        pattern,
        "",
        (search, budget) ->
            search.in(
                input,
                matches -> {
                  var found = new VectorBuilder<Val>();
                  while (find(matches, input))
                    add(found, input.substring(matches.start(), matches.end()), budget);
                  return ListFunctions.list(found);
                }));
  }

  Val split(String input, String delimiter) {
    return search(
        delimiter,
        "",
        (search, budget) ->
            search.in(
                input,
                matches -> {
                  var parts = new VectorBuilder<Val>();
                  int at = 0;
                  while (find(matches, input)) {
                    // An empty match at the beginning separates nothing.
                    if (matches.end() == 0) continue;
                    add(parts, input.substring(at, matches.start()), budget);
                    at = matches.end();
                  }
                  add(parts, input.substring(at), budget);
                  return ListFunctions.list(parts);
                }));
  }

  Val replace(String input, String pattern, String replacement, String flags) {
    var by =
        new Replacement(isLiteral(flags) ? Matcher.quoteReplacement(replacement) : replacement);
    return search(
        pattern,
        flags,
        (search, budget) ->
            search.in(
                input,
                matches -> {
                  var result = new StringBuilder();
                  int at = 0;
                  while (find(matches, input)) {
                    int before = result.length();
                    result.append(input, at, matches.start());
                    by.appendTo(result, matches);
                    at = matches.end();
                    budget.hold(result.length() - before);
                  }
                  return new ValString(result.append(input, at, input.length()).toString());
                }));
  }

  /// After an empty match, Java continues at the next UTF-16 unit.
  private boolean find(TextSearch.Matches matches, String input) {
    while (matches.find())
      if (this == EARLIER || !CodePoints.isInside(input, matches.start())) return true;
    return false;
  }

  private static void add(VectorBuilder<Val> to, String text, Budget budget) {
    budget.spend(1);
    budget.hold(Budget.ITEM_BYTES + text.length());
    to.addOne(new ValString(text));
  }

  private Val search(String pattern, String flags, BiFunction<TextSearch, Budget, Val> action) {
    if (this == STANDARD && !flags.chars().allMatch(flag -> "smixq".indexOf(flag) >= 0))
      return new ValError("Expected the flags s, m, i, x or q, but got '%s'".formatted(flags));
    var budget = Budget.current();
    TextSearch search;
    try {
      search = TextSearch.of(pattern, flags(flags), budget);
    } catch (PatternSyntaxException e) {
      return new ValError("Invalid pattern '%s'".formatted(pattern));
    }
    try {
      return action.apply(search, budget);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return new ValError("Invalid pattern '%s'".formatted(pattern));
    }
  }

  private boolean isLiteral(String flags) {
    return this == STANDARD && flags.contains("q");
  }

  private int flags(String letters) {
    return (this == STANDARD ? Pattern.UNICODE_CASE : 0)
        | (isLiteral(letters) ? Pattern.LITERAL : 0)
        | (letters.contains("s") ? Pattern.DOTALL : 0)
        | (letters.contains("m") ? Pattern.MULTILINE : 0)
        | (letters.contains("i") ? Pattern.CASE_INSENSITIVE : 0)
        | (letters.contains("x") ? Pattern.COMMENTS : 0);
  }
}
