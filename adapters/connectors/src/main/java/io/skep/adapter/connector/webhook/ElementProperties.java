package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.core.SecretText;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.webhook.Webhook.Formula;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the properties of an element by their types. What is wrong with one is thrown as an
/// [InputException], which never quotes a credential.
final class ElementProperties {
  private static final Pattern SECRET_IN_FEEL =
      Pattern.compile("=\\s*camunda\\.secrets\\.`?([\\w-]+|(?<=`)[\\w.-]+)`?\\s*");

  /// What is meant as a secret, but would be a text that anybody can guess, or null, which equals
  /// the header that a request leaves out.
  private static final Pattern MISSPELT_SECRET =
      Pattern.compile("(?i)(?<![\\w.])camunda\\.secrets\\.|\\{\\{\\s*secrets?\\.");

  private static final Pattern FEEL_LIST = Pattern.compile("\\s*=\\s*\\[");

  private final ConnectorElement element;
  private final JsonFeel feel;
  private final ModelRules rules;
  private final Set<String> withSecrets = new TreeSet<>();

  ElementProperties(ConnectorElement element, JsonFeel feel, ModelRules rules) {
    this.element = element;
    this.feel = feel.by(rules);
    this.rules = rules;
  }

  /// The rules of the element's process version.
  ModelRules rules() {
    return rules;
  }

  /// The texts that name secrets, of the properties read so far.
  List<String> withSecrets() {
    return List.copyOf(withSecrets);
  }

  boolean has(String name) {
    String value = element.property(name).strip();
    return !value.isEmpty() && !value.equals("=");
  }

  /// The first of these names that has a value, else the first one. Older templates have others.
  String either(String name, String formerName) {
    return has(name) || !has(formerName) ? name : formerName;
  }

  /// A text, or FEEL without variables that gives one; empty if there is none.
  String text(String name) {
    return has(name) ? textOf(name, element.property(name)) : "";
  }

  String textOf(String name, String value) {
    if (!value.startsWith("=")) return value;
    JsonNode constant = constant(name, value);
    if (constant.isNull() || constant.isContainerNode())
      throw wrong(name, "must give a text, and cannot use variables.");
    return constant.asText();
  }

  String required(String name) {
    String text = text(name);
    if (text.isBlank()) throw wrong(name, "is not set. Enter a value.");
    return text;
  }

  /// A text that has to be there, and may name secrets.
  String unfilled(String name) {
    Matcher reference = SECRET_IN_FEEL.matcher(element.property(name));
    return reference.matches() ? Formulas.reference(reference.group(1)) : required(name);
  }

  /// The same for one of [#withSecrets].
  String credential(String name) {
    return noted(spelledRight(name, unfilled(name)));
  }

  /// One credential, or a FEEL list of them; empty if the property has no value.
  List<String> credentials(String name) {
    if (!has(name)) return List.of();
    if (!FEEL_LIST.matcher(element.property(name)).lookingAt())
      return List.of(credential(name).strip());
    List<String> all = texts(name);
    if (all.isEmpty()) throw wrong(name, "is an empty list. Enter a value.");
    return all.stream().map(text -> noted(spelledRight(name, text))).toList();
  }

  private String noted(String text) {
    if (!SecretText.names(text).isEmpty()) withSecrets.add(text);
    return text;
  }

  /// A credential that the webhook also works without; empty if there is none.
  String optionalCredential(String name) {
    return has(name) ? spelledRight(name, unfilled(name)) : "";
  }

  private static String spelledRight(String name, String text) {
    if (SecretText.names(text).isEmpty() && MISSPELT_SECRET.matcher(text).find())
      throw misspelt(name, "{{secrets.NAME}} or =camunda.secrets.NAME");
    return text;
  }

  /// One of some words, whatever its case.
  ///
  /// @param words in lower case; the first is the default
  String choice(String name, String... words) {
    String said = text(name).strip();
    if (said.isEmpty()) return words[0];
    String word = said.toLowerCase(Locale.ROOT);
    if (List.of(words).contains(word)) return word;
    throw wrong(name, "cannot be '%s'. Use one of %s.".formatted(said, String.join(", ", words)));
  }

  boolean flag(String name) {
    return flag(name, false);
  }

  boolean flag(String name, boolean usual) {
    return choice(name, String.valueOf(usual), String.valueOf(!usual)).equals("true");
  }

  /// A FEEL list of texts, or texts with commas between them; empty if there is none.
  List<String> texts(String name) {
    if (!has(name)) return List.of();
    String value = element.property(name).strip();
    if (!value.startsWith("=") && !value.startsWith("[")) return List.of(value.split("\\s*,\\s*"));
    JsonNode list = constant(name, value);
    var texts = new ArrayList<String>();
    for (JsonNode item : list) if (item.isTextual()) texts.add(item.textValue());
    if (!list.isArray() || texts.size() < list.size())
      throw wrong(name, "must give a list of texts.");
    return Collections.unmodifiableList(texts);
  }

  Duration duration(String name, Duration usual) {
    String said = text(name).strip();
    if (said.isEmpty()) return usual;
    try {
      Duration duration = Duration.parse(said.matches("\\d+") ? "PT" + said + "S" : said);
      if (duration.toMillis() >= 0) return duration;
    } catch (DateTimeParseException | ArithmeticException _) {
      // Refused below, like a negative one.
    }
    throw wrong(name, "cannot be '%s'. Use a duration such as PT1H.".formatted(said));
  }

  /// FEEL whose value stays in the gateway or goes to the sender, so its strings may name secrets.
  Formula formula(String name) {
    if (!has(name)) return new Formula(name, "", rules);
    String text = element.property(name);
    for (String secret : Formulas.secretNames(text)) withSecrets.add(Formulas.reference(secret));
    String withVariables = Formulas.withVariables(text);
    if (MISSPELT_SECRET.matcher(withVariables).find()) throw misspelt(name, "\"{{secrets.NAME}}\"");
    check(name, withVariables);
    return new Formula(name, text, rules);
  }

  /// FEEL whose value goes into the log.
  Formula loggedFormula(String name) {
    String text = element.property(name);
    if (!Formulas.secretNames(text).isEmpty() || MISSPELT_SECRET.matcher(text).find())
      throw wrong(name, "cannot use a secret, because its value is stored. Remove the secret.");
    return formula(name);
  }

  private void check(String name, String text) {
    try {
      feel.check(text);
    } catch (InputException e) {
      throw wrong(name, "is not valid FEEL: " + e.getMessage());
    }
  }

  private JsonNode constant(String name, String text) {
    try {
      return feel.evaluate(text, Trees.object());
    } catch (InputException _) {
      throw wrong(name, "cannot be evaluated. Use FEEL without variables.");
    }
  }

  private static InputException misspelt(String name, String spelling) {
    return wrong(name, "has a misspelled secret. Write it as " + spelling + ".");
  }

  /// @param advice continues a sentence that begins with the property's name
  static InputException wrong(String name, String advice) {
    return new InputException("'%s' %s".formatted(name, advice));
  }
}
