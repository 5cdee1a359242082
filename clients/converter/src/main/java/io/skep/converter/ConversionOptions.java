package io.skep.converter;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// What a model of Camunda 7 does not say.
///
/// @param correlationKey FEEL, without `=`, for messages that have no key of their own
/// @param keysByMessage the same by the names of messages, as the model writes them
/// @param starter whether the application runs the Spring Boot starter, whose workers evaluate the
///   expressions and scripts that FEEL cannot
/// @param beans the names of the application's beans, as far as they are known
public record ConversionOptions(
    String correlationKey, Map<String, String> keysByMessage, boolean starter, Set<String> beans) {
  /// Senders of Camunda 7 mostly choose an instance by its business key, or else by its id.
  public static final String BUSINESS_ID_OR_KEY =
      "get or else(camunda.processInstance.businessId, string(camunda.processInstance.key))";

  public ConversionOptions {
    keysByMessage = Map.copyOf(keysByMessage);
    beans = Set.copyOf(beans);
  }

  /// Correlates by [#BUSINESS_ID_OR_KEY].
  public static ConversionOptions defaults() {
    return new ConversionOptions(BUSINESS_ID_OR_KEY, Map.of(), false, Set.of());
  }

  /// The same with this key for messages that have none of their own.
  ///
  /// @param feel with or without a leading `=`
  /// @throws IllegalArgumentException if it is blank
  public ConversionOptions withCorrelationKey(String feel) {
    return new ConversionOptions(bare(feel), keysByMessage, starter, beans);
  }

  /// The same with this key for one message.
  ///
  /// @param feel with or without a leading `=`
  /// @throws IllegalArgumentException if it is blank
  public ConversionOptions withCorrelationKey(String messageName, String feel) {
    var keys = new HashMap<>(keysByMessage);
    keys.put(messageName, bare(feel));
    return new ConversionOptions(correlationKey, keys, starter, beans);
  }

  /// The same for an application that runs the Spring Boot starter.
  ///
  /// @param beanNames may be empty. A bean that is not listed is recognized only by a method call.
  public ConversionOptions withStarter(Collection<String> beanNames) {
    return new ConversionOptions(correlationKey, keysByMessage, true, Set.copyOf(beanNames));
  }

  /// FEEL, without `=`.
  public String correlationKeyOf(String messageName) {
    return keysByMessage.getOrDefault(messageName, correlationKey);
  }

  private static String bare(String feel) {
    String text = feel.strip().replaceFirst("^=", "").strip();
    if (text.isEmpty())
      throw new IllegalArgumentException(
          "Expected a correlation key such as 'orderId', but it is empty");
    return text;
  }
}
