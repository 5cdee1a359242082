package io.skep.adapter.connector.setting;

import java.time.Duration;

/// The limits and defaults of a gateway's webhooks.
///
/// @param maxBodyBytes of one request, 1 or more
/// @param maxRate requests a second for one context at this gateway, 1 or more
/// @param messageTtl how long a message is kept if its model does not say
public record WebhookSettings(int maxBodyBytes, int maxRate, Duration messageTtl) {
  public static final String MAX_BODY_KEY = "skep.connectors.webhooks.maxBodySize";
  public static final String MAX_RATE_KEY = "skep.connectors.webhooks.maxRate";
}
