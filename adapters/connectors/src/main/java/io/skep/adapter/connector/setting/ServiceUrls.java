package io.skep.adapter.connector.setting;

/// The base URLs of the services that connectors call without a URL in the model. None ends with a
/// slash, and each host must also be an allowed host.
///
/// @param sendGrid such as `https://api.sendgrid.com`
/// @param slack such as `https://slack.com/api`
/// @param openAi such as `https://api.openai.com/v1`
/// @param anthropic such as `https://api.anthropic.com`
/// @param gitHub such as `https://api.github.com`
/// @param gateway the public URL of the REST port, for links to documents; empty if it is not set.
///   Connectors do not call it
public record ServiceUrls(
    String sendGrid, String slack, String openAi, String anthropic, String gitHub, String gateway) {
  public static final String GATEWAY_KEY = "skep.connectors.publicUrl";
}
