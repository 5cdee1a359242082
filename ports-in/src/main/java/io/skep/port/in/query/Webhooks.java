package io.skep.port.in.query;

import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Which webhooks are deployed, and whether they listen.
@FunctionalInterface
public interface Webhooks {
  /// Before the context in a webhook's address.
  String PATH = "/inbound/";

  /// Those of the processes that the caller may read: of newest versions, and of older ones that
  /// still listen.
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
    /// Its properties cannot work, or a secret is missing.
    BROKEN,
    /// Another process holds the address.
    CONTEXT_TAKEN
  }

  /// One element.
  ///
  /// @param methods of HTTP; empty if the properties cannot be read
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
