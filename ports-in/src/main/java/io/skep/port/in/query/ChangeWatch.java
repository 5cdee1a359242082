package io.skep.port.in.query;

import io.skep.domain.search.Changes;
import io.skep.port.in.TenantScope;
import java.util.function.Consumer;

/// Notifies listeners of the process instances that change on any partition.
public interface ChangeWatch {

  /// Registers a listener, which is called at most a few times per second, on any thread, and must
  /// not block.
  ///
  /// @param scope its grants determine what is reported; the listener must filter out other tenants
  /// @return unregisters the listener when it is run
  Runnable watch(TenantScope scope, Consumer<Changes> listener);
}
