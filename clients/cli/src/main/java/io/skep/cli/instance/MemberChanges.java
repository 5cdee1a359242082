package io.skep.cli.instance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Variable;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Turns a path such as `customer.zip` into a change of the whole variable, which is all that the
/// API takes. The request expects the value that was read, so it overwrites no concurrent change.
/// Names mean the same as in `skep incident set`.
///
/// @param values the variables of the request
/// @param expected its expected values
record MemberChanges(
    Server server,
    Output output,
    long scopeKey,
    boolean isLocal,
    ObjectNode values,
    ObjectNode expected) {
  private static final Pattern NAME = Pattern.compile("`([^`]++)`|([^`.\\[]++)");

  /// Replaces one of the [#values] if its name is a path.
  ///
  /// @return whether it was one
  /// @throws Problem if it is ambiguous, or names no member of an object that the caller may read
  boolean resolve(String name) {
    List<String> path = parse(name);
    if (path.equals(List.of(name))) return false;
    boolean hasBackticks = name.indexOf('`') >= 0;
    Variable root = path.size() < 2 ? null : find(path.getFirst());
    if (find(name) != null) {
      if (root == null || hasBackticks || !hasMember(valueOf(root), path)) return false;
      throw new Problem(
          "'%s' is both a variable and a member. Write `%s` for the variable, or `%s`%s for the member"
              .formatted(name, name, root.name(), name.substring(root.name().length())));
    }
    if (path.size() == 1) values.set(path.getFirst(), values.remove(name));
    else if (root != null || (hasBackticks && !path.isEmpty())) setMember(name, path, root);
    else {
      output.warn(
          "Warning: '%s' is no member of an object that you can read, so it becomes a variable"
              .formatted(name));
      return false;
    }
    return true;
  }

  /// Empty if a name is empty, a backtick is not closed, or there is an index of a list.
  private static List<String> parse(String text) {
    var names = new ArrayList<String>();
    Matcher name = NAME.matcher(text);
    for (int at = 0; name.region(at, text.length()).lookingAt(); at = name.end() + 1) {
      names.add(name.group(1) != null ? name.group(1) : name.group(2));
      if (name.end() == text.length()) return Collections.unmodifiableList(names);
      if (text.charAt(name.end()) != '.') break;
    }
    return List.of();
  }

  private void setMember(String name, List<String> path, @Nullable Variable root) {
    String variable = path.getFirst();
    if (root == null || (isLocal && !root.scopeKey().equals(Long.toString(scopeKey))))
      throw new Problem(
          "Cannot set '%s': scope %d has no variable '%s'".formatted(name, scopeKey, variable));
    if (root.value().equals("\"[masked]\""))
      throw new Problem(
          "Cannot set '%s': '%s' is masked for you. Set the whole variable"
              .formatted(name, variable));
    JsonNode before = valueOf(root);
    // An earlier path may have changed another member.
    values.putIfAbsent(variable, before.deepCopy());
    expected.putIfAbsent(variable, before);
    ObjectNode parent = parentIn(values.get(variable), path);
    if (parent == null)
      throw new Problem(
          "Cannot set '%s': each name before the last must be an object. To create a variable with this name, write `%s`"
              .formatted(name, name));
    parent.set(path.getLast(), values.remove(name));
  }

  private static boolean hasMember(JsonNode value, List<String> path) {
    ObjectNode parent = parentIn(value, path);
    return parent != null && parent.get(path.getLast()) != null;
  }

  /// The object that has the last name of a path; `null` if there is none.
  private static @Nullable ObjectNode parentIn(JsonNode variable, List<String> path) {
    JsonNode value = variable;
    for (String name : path.subList(1, path.size() - 1))
      value = value instanceof ObjectNode object ? object.get(name) : null;
    return value instanceof ObjectNode object ? object : null;
  }

  /// The variable that is visible in the scope; `null` if there is none, or it cannot be read.
  private @Nullable Variable find(String name) {
    try {
      for (String key = Long.toString(scopeKey); key != null; key = outerScopeOf(key)) {
        Variable found =
            new Search("variables", "?truncateValues=false")
                .where("scopeKey", key)
                .matching("name", Json.object().put("$eq", name))
                .first(server, Variable::new);
        if (found != null) return found;
      }
    } catch (Problem.Refusal e) {
      // Setting a variable needs neither the history nor the permission to read it.
      if (!e.isForbidden() && !e.isNotImplemented()) throw e;
    }
    return null;
  }

  private @Nullable String outerScopeOf(String key) {
    ElementInstance element =
        new Search("element-instances")
            .where("elementInstanceKey", key)
            .first(server, ElementInstance::new);
    if (element == null || key.equals(element.processInstanceKey())) return null;
    return element.hasElementInstanceScopeKey()
        ? element.elementInstanceScopeKey()
        : element.processInstanceKey();
  }

  private static JsonNode valueOf(Variable variable) {
    try {
      return Json.MAPPER.readTree(variable.value());
    } catch (JsonProcessingException e) {
      throw new Problem("Cannot read the value of '%s' as JSON".formatted(variable.name()), e);
    }
  }
}
