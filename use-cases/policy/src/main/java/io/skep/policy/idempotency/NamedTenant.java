package io.skep.policy.idempotency;

import io.skep.domain.engine.Command;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Optional;

/// Finds the tenant that a command names: its component `tenantId`.
final class NamedTenant {
  private static final ClassValue<Optional<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .filter(component -> component.getName().equals("tenantId"))
              .map(RecordComponent::getAccessor)
              .findFirst();
        }
      };

  private NamedTenant() {}

  /// Returns an empty string if the command names no tenant, like commands that address a key.
  ///
  /// @param command without envelopes
  static String of(Command command) {
    Optional<Method> accessor = ACCESSORS.get(command.getClass());
    try {
      return accessor.isEmpty() ? "" : (String) accessor.get().invoke(command);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Expected to read the tenant of a command", e);
    }
  }
}
