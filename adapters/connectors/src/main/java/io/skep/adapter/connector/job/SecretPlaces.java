package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.core.SecretText;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.FeelTokens.Kind;
import io.skep.adapter.connector.job.FeelTokens.Token;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Records which secrets a model names in which field of a job's input. Secrets are resolved only
/// there, because otherwise anyone who can set a variable could have any secret sent out.
///
/// Fields are the targets of input mappings, and the entries and items of the contexts and lists
/// that their sources spell out. Any other expression is one field. A field that reads an earlier
/// one names what that names, as element templates pass a secret from one input to the next.
///
/// @param names may stand anywhere in this value
/// @param members by name, or by the index of an item
record SecretPlaces(Set<String> names, Map<String, SecretPlaces> members) {
  static final SecretPlaces NONE = new SecretPlaces(Set.of(), Map.of());

  /// Deeper than the brackets of any expression that can be deployed.
  private static final int MAX_DEPTH = 64;

  private static final Set<String> WORDS_WITH_COMMAS = Set.of("for", "some", "every");

  /// The places in the value of an input mapping.
  ///
  /// @param source FEEL if it begins with `=`, else a text
  /// @param earlier gives the places of what earlier mappings have set, by name
  static SecretPlaces of(String source, Function<String, @Nullable SecretPlaces> earlier) {
    return source.startsWith("=")
        ? of(FeelTokens.of(source.substring(1)), earlier, 0)
        : new SecretPlaces(SecretText.names(source), Map.of());
  }

  /// These places after a mapping has set a member.
  SecretPlaces with(List<String> path, SecretPlaces places) {
    if (path.isEmpty()) return places;
    var changed = new HashMap<>(members);
    SecretPlaces member = member(path.getFirst());
    changed.put(path.getFirst(), member.with(path.subList(1, path.size()), places));
    return new SecretPlaces(names, changed);
  }

  private SecretPlaces member(String name) {
    SecretPlaces member = members.get(name);
    return member != null ? member : names.isEmpty() ? NONE : new SecretPlaces(names, Map.of());
  }

  private static SecretPlaces of(
      List<Token> tokens, Function<String, @Nullable SecretPlaces> earlier, int depth) {
    if (tokens.isEmpty()) return NONE;
    boolean isContext = tokens.getFirst().is("{") && tokens.getLast().is("}");
    boolean isList = tokens.getFirst().is("[") && tokens.getLast().is("]");
    List<List<Token>> parts = (isContext || isList) && depth < MAX_DEPTH ? parts(tokens) : null;
    if (parts == null) return ofExpression(tokens, earlier);
    var members = new HashMap<String, SecretPlaces>();
    Function<String, @Nullable SecretPlaces> visible =
        name -> members.containsKey(name) ? members.get(name) : earlier.apply(name);
    for (int i = 0; i < parts.size(); i++) {
      List<Token> part = parts.get(i);
      if (isList) {
        members.put(String.valueOf(i), of(part, earlier, depth + 1));
        continue;
      }
      int colon = part.indexOf(new Token(Kind.SIGN, ":"));
      if (colon < 1) return ofExpression(tokens, earlier);
      SecretPlaces value = of(part.subList(colon + 1, part.size()), visible, depth + 1);
      members.put(key(part.subList(0, colon)), value);
    }
    return new SecretPlaces(Set.of(), members);
  }

  /// What stands between the commas within the outer brackets; `null` if these are no pair.
  static @Nullable List<List<Token>> parts(List<Token> tokens) {
    var parts = new ArrayList<List<Token>>();
    int depth = 0;
    int start = 1;
    boolean isInHead = false;
    for (int i = 1; i < tokens.size() - 1; i++) {
      Token token = tokens.get(i);
      depth += token.nesting();
      if (depth < 0) return null;
      if (depth > 0) continue;
      // The commas of "for a in x, b in y return" divide no entries.
      if (token.kind() == Kind.NAME && i + 2 < tokens.size()) {
        if (WORDS_WITH_COMMAS.contains(token.text()) && tokens.get(i + 2).text().equals("in"))
          isInHead = true;
        if (token.text().equals("return") || token.text().equals("satisfies")) isInHead = false;
      }
      if (token.is(",") && !isInHead) {
        parts.add(tokens.subList(start, i));
        start = i + 1;
      }
    }
    if (start < tokens.size() - 1) parts.add(tokens.subList(start, tokens.size() - 1));
    return depth == 0 ? parts : null;
  }

  static String key(List<Token> tokens) {
    var key = new StringBuilder();
    for (int i = 0; i < tokens.size(); i++) {
      if (i > 0 && tokens.get(i).kind() == Kind.NAME && tokens.get(i - 1).kind() == Kind.NAME)
        key.append(' ');
      key.append(tokens.get(i).text());
    }
    return key.toString();
  }

  private static SecretPlaces ofExpression(
      List<Token> tokens, Function<String, @Nullable SecretPlaces> earlier) {
    var names = new HashSet<String>();
    for (int at = 0; at < tokens.size(); at++) {
      Token token = tokens.get(at);
      if (token.kind() == Kind.STRING) names.addAll(SecretText.names(token.text()));
      boolean beginsPath = token.kind() == Kind.NAME && (at == 0 || !tokens.get(at - 1).is("."));
      SecretPlaces read = beginsPath ? earlier.apply(token.text()) : null;
      if (read == null) continue;
      int end = at + 1;
      for (; end + 1 < tokens.size() && tokens.get(end).is("."); end += 2)
        read = read.member(tokens.get(end + 1).text());
      if (at == 0 && end == tokens.size()) return read;
      read.collect(names, Collections.newSetFromMap(new IdentityHashMap<>()));
    }
    return new SecretPlaces(names, Map.of());
  }

  /// @param seen by identity: entries that read each other share their places
  private void collect(Set<String> all, Set<SecretPlaces> seen) {
    if (!seen.add(this)) return;
    all.addAll(names);
    members.values().forEach(member -> member.collect(all, seen));
  }

  /// A copy of the value that these are the places of, with the secrets filled in.
  JsonNode fill(JsonNode value, SecretText secrets) {
    if (names.isEmpty() && members.isEmpty()) return value;
    if (value.isTextual()) return TextNode.valueOf(secrets.fill(value.asText(), names::contains));
    if (value instanceof ArrayNode items) {
      ArrayNode filled = items.arrayNode();
      for (int i = 0; i < items.size(); i++)
        filled.add(member(String.valueOf(i)).fill(items.get(i), secrets));
      return filled;
    }
    if (!value.isObject()) return value;
    ObjectNode filled = Trees.object();
    for (var entry : value.properties()) {
      String key = entry.getKey();
      boolean isOfModel = members.containsKey(key);
      filled.set(
          secrets.fill(key, name -> isOfModel || names.contains(name)),
          member(key).fill(entry.getValue(), secrets));
    }
    return filled;
  }
}
