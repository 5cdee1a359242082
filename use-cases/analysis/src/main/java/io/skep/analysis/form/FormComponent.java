package io.skep.analysis.form;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A field, a container or another component of a form. A deployment does not validate a form's
/// components, so a member of an unexpected type counts as absent.
///
/// @param containers the groups and dynamic lists around it, the outermost first
public record FormComponent(JsonObject json, List<FormComponent> containers) {
  private static final int MAX_DEPTH = 32;

  /// All components of a form in their order, each container before its content.
  public static List<FormComponent> allOf(JsonObject form) {
    var all = new ArrayList<FormComponent>();
    addContent(form, List.of(), all);
    return all;
  }

  private static void addContent(
      JsonObject parent, List<FormComponent> containers, List<FormComponent> all) {
    for (JsonObject json : objects(parent, "components")) {
      var component = new FormComponent(json, containers);
      all.add(component);
      if (component.isContainer() && !component.isTooDeep())
        addContent(json, component.withContainers().toList(), all);
    }
  }

  /// Such as `checkbox`; empty if it has none.
  public String type() {
    return text("type");
  }

  /// Whether it is a group or a dynamic list, even an empty one.
  public boolean isContainer() {
    return type().equals("group")
        || isList()
        || (json.indexOf("components") >= 0 && text("key").isEmpty());
  }

  /// Whether it is a dynamic list, which repeats its content for each item.
  public boolean isList() {
    return type().equals("dynamiclist");
  }

  /// Whether it is a container inside 32 others. [#allOf] omits its content.
  public boolean isTooDeep() {
    return containers.size() >= MAX_DEPTH && isContainer();
  }

  /// Its key, or its path if it is a container; empty if it has none.
  public String key() {
    return text(isContainer() ? "path" : "key");
  }

  /// The keys of its containers and its own, joined by dots, such as `address.city`.
  public String fullKey() {
    return withContainers()
        .map(FormComponent::key)
        .filter(key -> !key.isEmpty())
        .collect(Collectors.joining("."));
  }

  /// Whether it or one of its containers is disabled. A form does not submit such a field.
  public boolean isDisabled() {
    return withContainers().anyMatch(each -> each.isSet("disabled"));
  }

  /// The values of the options that it lists itself.
  public List<String> options() {
    return objects(json, "values").stream().map(option -> text(option, "value")).toList();
  }

  /// Whether a member is `true`.
  public boolean isSet(String name) {
    int at = json.indexOf(name);
    return at >= 0 && json.value(at)[0] == 't';
  }

  /// The value of a member; empty unless it is a string.
  public String text(String name) {
    return text(json, name);
  }

  private Stream<FormComponent> withContainers() {
    return Stream.concat(containers.stream(), Stream.of(this));
  }

  private static String text(JsonObject object, String name) {
    int at = object.indexOf(name);
    return at >= 0 && object.value(at)[0] == '"' ? Json.unquote(object.value(at)) : "";
  }

  private static List<JsonObject> objects(JsonObject object, String name) {
    int at = object.indexOf(name);
    if (at < 0 || object.value(at)[0] != '[') return List.of();
    return JsonArray.items(object.value(at)).stream()
        .filter(item -> item[0] == '{')
        .map(JsonObject::ofCanonical)
        .toList();
  }
}
