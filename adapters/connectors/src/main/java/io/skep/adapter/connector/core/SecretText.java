package io.skep.adapter.connector.core;

import io.skep.port.out.secret.SecretStore;
import io.skep.port.out.secret.SecretStoreException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds and replaces `{{secrets.NAME}}` and the older bare `secrets.NAME` in texts.
///
/// @param redaction learns each value that is filled in
public record SecretText(SecretStore store, String tenantId, Redaction redaction) {
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\{\\{\\s*+secrets\\.([\\w./-]++)\\s*+}}|(?<![\\w.])secrets\\.([\\w./-]*[a-zA-Z0-9])");

  /// The names of the secrets in a text.
  public static Set<String> names(String text) {
    var names = new LinkedHashSet<String>();
    REFERENCE.matcher(text).results().forEach(reference -> names.add(nameOf(reference)));
    return names;
  }

  private static String nameOf(MatchResult reference) {
    return reference.group(1) == null ? reference.group(2) : reference.group(1);
  }

  /// A text with the values in the place of the references. Values are not searched again.
  ///
  /// A bare reference within a longer text stays if there is no such secret: it may be a host such
  /// as `secrets.example.com`.
  ///
  /// @param isNamed whether the model names that secret here; references to others stay
  /// @throws ConnectorException if a secret is missing or cannot be read
  public String fill(String text, Predicate<String> isNamed) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            reference -> {
              String name = nameOf(reference);
              if (!isNamed.test(name)) return Matcher.quoteReplacement(reference.group());
              Optional<String> value = find(name);
              boolean isMeant = reference.group(1) != null || reference.group().equals(text);
              if (value.isEmpty() && isMeant) throw new InputException(store.whyMissing(name));
              value.ifPresent(redaction::add);
              return Matcher.quoteReplacement(value.orElse(reference.group()));
            });
  }

  private Optional<String> find(String name) {
    try {
      return store.find(tenantId, name);
    } catch (SecretStoreException e) {
      throw new ConnectorException(String.valueOf(e.getMessage()));
    }
  }
}
