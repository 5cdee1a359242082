package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.SecretText;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.webhook.Webhook.Formula;
import io.skep.http.Problem;
import io.skep.port.out.secret.SecretStore;
import java.util.List;
import java.util.regex.Pattern;

/// Evaluates the expressions and fills in the secrets of one tenant's webhooks. Only texts of the
/// model are searched for secrets, never those of a request.
record Formulas(JsonFeel feel, SecretStore secrets, String tenantId) {
  private static final Pattern SECRET = Pattern.compile("\\{\\{\\s*secrets\\.([\\w./-]+)\\s*}}");
  private static final String VARIABLE = "skepSecrets";

  /// The secrets that the strings of an expression name, in their order.
  static List<String> secretNames(String feel) {
    return SECRET.matcher(feel).results().map(found -> found.group(1)).toList();
  }

  static String reference(String secretName) {
    return "{{secrets." + secretName + "}}";
  }

  /// The same expression with a variable in place of each secret. So a value needs no escaping, and
  /// is in no parsed expression.
  static String withVariables(String feel) {
    int[] count = {0};
    return SECRET.matcher(feel).replaceAll(_ -> "\" + %s[%d] + \"".formatted(VARIABLE, ++count[0]));
  }

  /// The value of an expression.
  ///
  /// @throws Problem with status 422 if it fails
  /// @throws Unusable if it names a secret that cannot be had
  JsonNode evaluate(Formula formula, ObjectNode scope) {
    List<String> names = secretNames(formula.text());
    JsonFeel ofVersion = feel.by(formula.rules());
    try {
      if (names.isEmpty()) return ofVersion.evaluate(formula.text(), scope);
      ObjectNode wider = Trees.object().setAll(scope);
      var values = wider.putArray(VARIABLE);
      for (String name : names) values.add(fill(reference(name)));
      return ofVersion.evaluate(withVariables(formula.text()), wider);
    } catch (ConnectorException _) {
      // FEEL's message quotes the expression and its values, which are not the sender's to see.
      throw Problem.of(
          422,
          "Expected a request for which the webhook's '%s' has a value, but it fails"
              .formatted(formula.property()));
    }
  }

  /// A credential of the model with its secrets filled in.
  ///
  /// @throws Unusable if one of them is missing or empty: anybody could guess what is left
  String fill(String text) {
    for (String name : SecretText.names(text)) {
      if (fillAddress(reference(name)).isBlank())
        throw new Unusable("The secret '%s' is empty. Give it a value.".formatted(name));
    }
    return fillAddress(text);
  }

  /// The same for an address, whose host may be named like `secrets.example.com`.
  ///
  /// @throws Unusable if a secret cannot be had
  String fillAddress(String text) {
    try {
      return new SecretText(secrets, tenantId, new Redaction()).fill(text, _ -> true);
    } catch (ConnectorException e) {
      throw new Unusable(String.valueOf(e.getMessage()));
    }
  }
}
