package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.SecretText;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The local variables that a deployed model gives an element, and the secrets and functions in
/// them. A job also has the variables of the scopes around it, of which one called `body` or
/// `headers` must not get into a request.
///
/// @param places has a member for each of the variables
/// @param members what mappings with dotted targets have set, by target. A later mapping can read
///   such a member by its bare name, if its own target is within the same context
record DeclaredInputs(
    SecretPlaces places, FunctionPlaces functions, Map<List<String>, Member> members) {
  static final DeclaredInputs NONE =
      new DeclaredInputs(SecretPlaces.NONE, FunctionPlaces.NONE, Map.of());

  /// Bounds the recursion over a target.
  private static final int MAX_DEPTH = 64;

  /// The places in the value that one mapping has set.
  ///
  /// @param isComputed whether its source is an expression other than `null`
  record Member(SecretPlaces secrets, FunctionPlaces functions, boolean isComputed) {}

  /// Returns the declared inputs by element ID, for the elements that have any.
  ///
  /// @throws InputException if the model is malformed XML
  static Map<String, DeclaredInputs> allOf(ModelDescription model) {
    if (!model.problem().isEmpty())
      throw new InputException("Expected to read the job's model, but: " + model.problem());
    var all = new HashMap<String, DeclaredInputs>();
    for (var element : model.inputs().entrySet()) {
      DeclaredInputs inputs = NONE;
      for (ModelDescription.Input input : element.getValue()) inputs = inputs.with(input);
      if (!inputs.places.members().isEmpty()) all.put(element.getKey(), inputs);
    }
    return all;
  }

  private DeclaredInputs with(ModelDescription.Input input) {
    boolean isMapped = input.isInputElement() && places.members().containsKey(input.target());
    return isMapped ? this : with(input.target(), input.source());
  }

  /// These inputs after one more input mapping.
  ///
  /// @param target a path with dots
  /// @param source FEEL if it begins with `=`, else a text
  DeclaredInputs with(String target, String source) {
    List<String> path = List.of(target.split("\\.", -1));
    if (path.size() > MAX_DEPTH) return with(path.getFirst(), "");
    var value =
        new Member(
            SecretPlaces.of(source, name -> visible(path, name).secrets()),
            source.startsWith("=")
                ? FunctionPlaces.of(
                    FeelTokens.of(source.substring(1)), name -> visible(path, name).functions())
                : FunctionPlaces.NONE,
            source.startsWith("=") && !List.of("", "null").contains(source.substring(1).strip()));
    var kept = new HashMap<>(members);
    kept.keySet()
        .removeIf(old -> old.size() > path.size() && old.subList(0, path.size()).equals(path));
    if (path.size() > 1) kept.put(path, value);
    return new DeclaredInputs(
        places.with(path, value.secrets()), functions.with(path, value.functions()), kept);
  }

  /// What a bare name means in the source of a mapping. As in the engine, the sibling that is
  /// nearest to the target hides the others, and the variable of that name.
  private Member visible(List<String> target, String name) {
    for (int length = target.size() - 1; length > 0; length--) {
      var path = new ArrayList<>(target.subList(0, length));
      path.add(name);
      Member sibling = members.get(path);
      if (sibling != null) return sibling;
    }
    return new Member(
        places.members().getOrDefault(name, SecretPlaces.NONE), functions.member(name), false);
  }

  /// Checks an optional text. A template's empty field is null too, so only an expression counts.
  ///
  /// @param target a path with at least one dot
  /// @throws InputException if the expression of that target has given null
  void checkText(Input input, String target) {
    List<String> path = List.of(target.split("\\.", -1));
    Member member = members.get(path);
    if (member == null || !member.isComputed()) return;
    Input holder = input;
    for (String name : path.subList(0, path.size() - 1)) holder = holder.context(name);
    var _ = holder.notNull(path.getLast());
  }

  /// Those of a job's variables that are declared.
  JsonObject among(JsonObject variables) {
    var declared = new JsonObject.Builder();
    for (int i = 0; i < variables.size(); i++) {
      if (places.members().containsKey(variables.name(i)))
        declared.append(variables.name(i), variables.value(i));
    }
    return declared.build();
  }

  /// The input that they make.
  Input fill(JsonObject declared, SecretText secrets) {
    return new Input("", (ObjectNode) places.fill(Trees.of(declared), secrets));
  }
}
