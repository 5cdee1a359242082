package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.syntax.CountedText;
import io.skep.adapter.bpmn.feel.syntax.CountedText.ExhaustedException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Searches texts for a regular expression.
///
/// Java's regex engine is fast for nearly all patterns, but for some it practically never ends, or
/// needs one stack frame per character. So it may read the text only a limited number of times.
/// Then RE2 takes over, which needs linear time and finds the same matches. If RE2 does not support
/// the pattern, Java continues, and each read is charged to the budget.
final class TextSearch {
  /// The number of reads of the text that cost one step of the budget.
  private static final int LOOKS = 16;

  private static final int FREE_LOOKS = 10_000;

  /// Characters for which Java has enough stack on every thread.
  private static final int SHORT = 150;

  private final Pattern pattern;
  private final Budget budget;

  private TextSearch(Pattern pattern, Budget budget) {
    this.pattern = pattern;
    this.budget = budget;
  }

  /// What is found, one match after the other, as by [Matcher].
  interface Matches {
    boolean find();

    int start();

    int end();

    /// The text that a numbered group has matched.
    ///
    /// @return `null` if the group has no part in the match
    String group(int number);

    /// The text that a named group has matched.
    ///
    /// @throws IllegalArgumentException if there is no such group
    String group(String name);

    int groupCount();
  }

  /// @param flags as for [Pattern#compile]
  /// @throws java.util.regex.PatternSyntaxException if it is no regular expression
  static TextSearch of(String pattern, int flags, Budget budget) {
    budget.spend(pattern.length() / LOOKS);
    int brackets = 0;
    for (int i = 0; i < pattern.length(); i++)
      if (pattern.charAt(i) == '(' || pattern.charAt(i) == '[') brackets++;
    budget.descend(brackets);
    return new TextSearch(Pattern.compile(pattern, flags), budget);
  }

  /// @param use works on the matches, from the beginning again where Java gives up
  <T> T in(String text, Function<Matches, T> use) {
    boolean shallow = text.length() <= SHORT || !repeatsGroups(pattern.pattern());
    if (shallow) {
      long looks = FREE_LOOKS + (long) LOOKS * text.length();
      budget.spend(text.length() / LOOKS);
      try {
        return use.apply(new JavaMatches(pattern.matcher(new CountedText(text, looks))));
      } catch (ExhaustedException e) {
        budget.spend(looks / LOOKS);
      }
    }
    var linear = linear(text);
    if (linear != null) {
      return counted(
          text, linear.programSize(), input -> use.apply(new Re2Matches(linear.matcher(input))));
    }
    if (!shallow) budget.descend(text.length());
    return counted(text, 1, input -> use.apply(new JavaMatches(pattern.matcher(input))));
  }

  /// @param work what is done at most for one look at the text, as against Java's way
  private <T> T counted(String text, int work, Function<CharSequence, T> search) {
    long looks = budget.stepsLeft() * LOOKS / work;
    var input = new CountedText(text, looks);
    try {
      T result = search.apply(input);
      budget.spend((looks - input.looksLeft()) * work / LOOKS);
      return result;
    } catch (ExhaustedException e) {
      throw budget.exhausted();
    }
  }

  private static boolean repeatsGroups(String pattern) {
    for (int at = pattern.indexOf(')'); at >= 0; at = pattern.indexOf(')', at + 1))
      if (at + 1 < pattern.length() && "*+{".indexOf(pattern.charAt(at + 1)) >= 0) return true;
    return false;
  }

  /// `null` if RE2 might find something else.
  private com.google.re2j.Pattern linear(String text) {
    int flags = 0;
    int known = Pattern.DOTALL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
    if ((pattern.flags() & ~known) != 0) return null;
    if ((pattern.flags() & Pattern.CASE_INSENSITIVE) != 0) {
      // Beyond ASCII, the two libraries may pair upper and lower case differently.
      if (!Re2Syntax.isAscii(text) || !Re2Syntax.isAscii(pattern.pattern())) return null;
      flags = com.google.re2j.Pattern.CASE_INSENSITIVE;
    }
    boolean dotAll = (pattern.flags() & Pattern.DOTALL) != 0;
    var syntax = Re2Syntax.of(pattern.pattern(), dotAll, text);
    if (syntax == null) return null;
    try {
      return com.google.re2j.Pattern.compile(syntax, flags);
    } catch (com.google.re2j.PatternSyntaxException e) {
      return null;
    }
  }

  private record JavaMatches(Matcher matcher) implements Matches {
    @Override
    public boolean find() {
      return matcher.find();
    }

    @Override
    public int start() {
      return matcher.start();
    }

    @Override
    public int end() {
      return matcher.end();
    }

    @Override
    public String group(int number) {
      return matcher.group(number);
    }

    @Override
    public String group(String name) {
      return matcher.group(name);
    }

    @Override
    public int groupCount() {
      return matcher.groupCount();
    }
  }

  private record Re2Matches(com.google.re2j.Matcher matcher) implements Matches {
    @Override
    public boolean find() {
      return matcher.find();
    }

    @Override
    public int start() {
      return matcher.start();
    }

    @Override
    public int end() {
      return matcher.end();
    }

    @Override
    public String group(int number) {
      return matcher.group(number);
    }

    @Override
    public String group(String name) {
      return matcher.group(name);
    }

    @Override
    public int groupCount() {
      return matcher.groupCount();
    }
  }
}
