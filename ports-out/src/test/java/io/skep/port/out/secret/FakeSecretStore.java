package io.skep.port.out.secret;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Secrets in memory, which all tenants have unless they are put for one.
public final class FakeSecretStore implements SecretStore {
  private final Map<String, String> ofAll = new ConcurrentHashMap<>();
  private final Map<List<String>, String> ofTenants = new ConcurrentHashMap<>();
  private volatile boolean isBroken;

  public FakeSecretStore put(String name, String value) {
    ofAll.put(name, value);
    return this;
  }

  public FakeSecretStore put(String tenantId, String name, String value) {
    ofTenants.put(List.of(tenantId, name), value);
    return this;
  }

  /// While it is broken, each call throws.
  public void setBroken(boolean isBroken) {
    this.isBroken = isBroken;
  }

  @Override
  public Optional<String> find(String tenantId, String name) {
    failIfBroken();
    return Optional.ofNullable(ofTenants.getOrDefault(List.of(tenantId, name), ofAll.get(name)));
  }

  @Override
  public List<String> names(String tenantId) {
    failIfBroken();
    return ofAll.keySet().stream().sorted().toList();
  }

  private void failIfBroken() {
    if (isBroken) throw new SecretStoreException("Expected to read the store, but it is broken");
  }
}
