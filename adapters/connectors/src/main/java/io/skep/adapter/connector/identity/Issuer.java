package io.skep.adapter.connector.identity;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Work;
import java.time.Duration;

/// A cloud's way to exchange the pod's token file for a credential. No input of a job influences
/// the request.
interface Issuer {
  /// A new credential, and how long it is valid from now.
  record Issued(Credential credential, Duration lifetime) {}

  /// Checks the inputs with which a job asks for the identity.
  ///
  /// @throws InputException if they describe another identity
  void check(Input authentication);

  /// Sends one request, and reports its answer to the job's progress.
  ///
  /// @throws ConnectorException if there is no credential
  Issued issue(Work work);
}
