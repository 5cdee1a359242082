package io.skep.gateway.secret;

import io.skep.port.in.CommandGateway;
import io.skep.port.out.Scheduler;
import io.skep.port.out.secret.SecretStore;

/// Puts together what fills secrets into jobs.
public final class JobSecretsFixture {
  /// For tests whose jobs have no secrets.
  public static final JobSecrets UNUSED =
      (_, _, _) -> {
        throw new AssertionError("Expected jobs without secrets");
      };

  private JobSecretsFixture() {}

  public static JobSecrets of(SecretStore store, Scheduler scheduler, CommandGateway commands) {
    return new JobSecretsUseCase(new SecretLookups(store, scheduler, () -> {}), commands);
  }
}
