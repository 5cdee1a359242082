package io.skep.domain.engine.process.message;

/// Where messages and those who wait for them meet.
public record Address(String tenantId, String messageName, String correlationKey) {
  /// Under which indexes have what is at this address with a business id. Others may share it.
  Address narrowedTo(String businessId) {
    return new Address(tenantId, messageName, correlationKey + '\0' + businessId);
  }
}
