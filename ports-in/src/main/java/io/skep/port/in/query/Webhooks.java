package io.skep.port.in.query;

import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Reports which webhooks are deployed, and whether they are listening.
@FunctionalInterface
public interface Webhooks {
  /// The part of a webhook's URL path that precedes its context.
  String PATH = "/inbound/";

  /// Lists the webhooks of the processes that the caller may read: those of the default versions,
  /// and those of other versions that still listen.
  ///
  /// @return fails if a partition does not answer
  CompletionStage<Overview> overview(TenantScope scope);

  /// All webhooks.
  ///
  /// @param isEnabled whether this gateway serves webhooks; if not, there are no items
  /// @param items those that do not listen first, then by context
  record Overview(boolean isEnabled, List<Item> items) {}

  /// Whether requests reach an element.
  enum State {
    LISTENING,
    /// The element's properties are invalid, or a secret is missing.
    BROKEN,
    /// Another process holds the address.
    CONTEXT_TAKEN
  }

  /// One webhook element.
  ///
  /// @param methods the accepted HTTP methods; empty if the properties cannot be read
  /// @param authentication `NONE`, `BASIC`, `APIKEY` or `JWT`; empty likewise
  /// @param isSigned whether requests need an HMAC
  /// @param problem why it does not listen, and what to do; empty if it does
  record Item(
      String context,
      String tenantId,
      String bpmnProcessId,
      int version,
      long processDefinitionKey,
      String elementId,
      List<String> methods,
      String authentication,
      boolean isSigned,
      State state,
      String problem) {}
}
