package io.skep.analysis.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormComponentTest {
  @Test
  void shouldPrefixKeysWithThePathsOfTheirContainers() {
    var all =
        components(
            """
            {"type": "textfield", "key": "name"},
            {"type": "group", "path": "address", "components": [
              {"type": "group", "components": [{"type": "textfield", "key": "city"}]}]},
            {"type": "dynamiclist", "path": "items", "components": [{"key": "price.net"}]}""");

    assertEquals(
        List.of("name", "address.city", "items.price.net"),
        all.stream().filter(each -> !each.isContainer()).map(FormComponent::fullKey).toList());
  }

  @Test
  void shouldDisableTheContentOfADisabledContainer() {
    var all =
        components(
            """
            {"type": "dynamiclist", "disabled": true, "components": [{"key": "a"}]}, {"key": "b"}""");

    assertEquals(List.of(true, true, false), all.stream().map(FormComponent::isDisabled).toList());
  }

  @Test
  void shouldIgnoreMembersOfOtherTypes() {
    var all =
        components(
            """
            1, {"key": 2, "values": {}}, {"type": "group", "components": "none"}""");

    assertEquals(List.of("", ""), all.stream().map(FormComponent::key).toList());
    assertEquals(List.of(), all.getFirst().options());
  }

  @Test
  void shouldOmitTheContentOfContainersThatAreTooDeep() {
    var all = components("{\"components\": [".repeat(40) + "]}".repeat(40));

    assertEquals(33, all.size());
    assertTrue(all.getLast().isTooDeep());
  }

  private static List<FormComponent> components(String json) {
    return FormComponent.allOf(
        JsonObject.parse(("{\"components\": [" + json + "]}").getBytes(UTF_8)));
  }
}
