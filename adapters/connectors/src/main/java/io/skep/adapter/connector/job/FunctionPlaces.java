package io.skep.adapter.connector.job;

import io.skep.adapter.connector.job.FeelTokens.Kind;
import io.skep.adapter.connector.job.FeelTokens.Token;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Where in a value the deployed model writes intrinsic functions. They are evaluated only there,
/// so that the data of an instance cannot call one.
///
/// A value may be any of the contexts that its expression spells out or reads from an earlier
/// mapping, such as the branches of an `if`. The items of a list have the places of the list.
final class FunctionPlaces {
  /// The entry that makes a context a function call.
  static final String TYPE = "camunda.function.type";

  static final FunctionPlaces NONE = new FunctionPlaces(Set.of());

  /// Deeper than the brackets of any expression that can be deployed.
  private static final int MAX_DEPTH = 64;

  private final Set<Context> contexts;

  /// A context of the model. Compared by identity, because mappings that read each other share
  /// their contexts, and a deep comparison could take exponential time.
  private static final class Context {
    /// The function names that it spells out; `null` if it is not a call.
    private @Nullable Set<String> functions;

    private final Map<String, FunctionPlaces> members = new HashMap<>();
  }

  private FunctionPlaces(Set<Context> contexts) {
    this.contexts = contexts;
  }

  /// The places in the value of an expression.
  ///
  /// @param earlier gives the places of what earlier mappings have set, by name
  static FunctionPlaces of(List<Token> tokens, Function<String, FunctionPlaces> earlier) {
    return of(tokens, earlier, 0);
  }

  private static FunctionPlaces of(
      List<Token> tokens, Function<String, FunctionPlaces> earlier, int depth) {
    var contexts = new HashSet<Context>();
    int at = 0;
    while (at < tokens.size() && depth < MAX_DEPTH) {
      Token token = tokens.get(at);
      int end = token.is("{") ? endOfContext(tokens, at) : at + 1;
      FunctionPlaces found = NONE;
      if (token.is("{")) found = ofContext(tokens.subList(at, end), earlier, depth + 1);
      else if (token.kind() == Kind.NAME && (at == 0 || !tokens.get(at - 1).is(".")))
        found = earlier.apply(token.text());
      for (; end + 1 < tokens.size() && tokens.get(end).is("."); end += 2)
        found = found.member(tokens.get(end + 1).text());
      contexts.addAll(found.contexts);
      at = end;
    }
    return new FunctionPlaces(contexts);
  }

  private static int endOfContext(List<Token> tokens, int start) {
    int open = 0;
    for (int at = start; at < tokens.size(); at++) {
      if (tokens.get(at).is("{")) open++;
      if (tokens.get(at).is("}") && --open == 0) return at + 1;
    }
    return tokens.size();
  }

  private static FunctionPlaces ofContext(
      List<Token> tokens, Function<String, FunctionPlaces> earlier, int depth) {
    List<List<Token>> entries = SecretPlaces.parts(tokens);
    if (entries == null) return NONE;
    var context = new Context();
    Function<String, FunctionPlaces> visible =
        name -> context.members.containsKey(name) ? context.members.get(name) : earlier.apply(name);
    for (List<Token> entry : entries) {
      int colon = entry.indexOf(new Token(Kind.SIGN, ":"));
      if (colon < 1) return NONE;
      String key = SecretPlaces.key(entry.subList(0, colon));
      List<Token> value = entry.subList(colon + 1, entry.size());
      context.members.put(key, of(value, visible, depth));
      if (!key.equals(TYPE)) continue;
      var names = new HashSet<String>();
      for (Token token : value) if (token.kind() == Kind.STRING) names.add(token.text());
      context.functions = names;
    }
    context.members.values().removeIf(FunctionPlaces::isEmpty);
    return context.functions == null && context.members.isEmpty()
        ? NONE
        : new FunctionPlaces(Set.of(context));
  }

  /// These places after a mapping has set a member.
  FunctionPlaces with(List<String> path, FunctionPlaces places) {
    if (path.isEmpty()) return places;
    var merged = new Context();
    for (Context context : contexts)
      context.members.keySet().forEach(name -> merged.members.put(name, member(name)));
    String name = path.getFirst();
    merged.members.put(name, member(name).with(path.subList(1, path.size()), places));
    merged.members.values().removeIf(FunctionPlaces::isEmpty);
    return merged.members.isEmpty() ? NONE : new FunctionPlaces(Set.of(merged));
  }

  FunctionPlaces member(String name) {
    var found = new HashSet<Context>();
    for (Context context : contexts)
      found.addAll(context.members.getOrDefault(name, NONE).contexts);
    return found.isEmpty() ? NONE : new FunctionPlaces(found);
  }

  /// Whether there is no function here or in any member.
  boolean isEmpty() {
    return contexts.isEmpty();
  }

  /// Whether the model writes a call in this place.
  boolean isCall() {
    return contexts.stream().anyMatch(context -> context.functions != null);
  }

  /// Whether the model spells out this function name in this place.
  boolean names(String function) {
    return contexts.stream()
        .anyMatch(context -> context.functions != null && context.functions.contains(function));
  }
}
