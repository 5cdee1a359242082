package io.skep.spring.transaction;

import java.time.Duration;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The properties under `skep.transactions`. All durations are positive.
///
/// @param enabled false to send commands at once, even inside a transaction
/// @param senders how many commands one application sends at a time, 1 to 256
/// @param pollInterval how often the table is read, besides after each commit
/// @param messageWait how long a message waits for an instance that can receive it
/// @param keyLifetime how long a command is repeated with one idempotency key; shorter than the
///   gateway's retention of keys
/// @param retention how long sent commands and handled jobs are kept
public record OutboxSettings(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("true") boolean createTables,
    @DefaultValue("8") int senders,
    @DefaultValue("500ms") Duration pollInterval,
    @DefaultValue("15m") Duration messageWait,
    @DefaultValue("23h") Duration keyLifetime,
    @DefaultValue("7d") Duration retention) {

  /// @throws IllegalArgumentException if a value is out of range
  public OutboxSettings {
    if (senders < 1 || senders > 256)
      throw new IllegalArgumentException(
          "Expected skep.transactions.senders from 1 to 256, but it is " + senders);
    requirePositive("poll-interval", pollInterval);
    requirePositive("message-wait", messageWait);
    requirePositive("key-lifetime", keyLifetime);
    requirePositive("retention", retention);
  }

  private static void requirePositive(String property, Duration value) {
    if (value.toMillis() <= 0)
      throw new IllegalArgumentException(
          "Expected a positive skep.transactions.%s, but it is %s".formatted(property, value));
  }
}
