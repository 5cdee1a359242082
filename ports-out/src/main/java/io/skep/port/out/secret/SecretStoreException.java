package io.skep.port.out.secret;

/// The secret store, or one secret in it, cannot be read. A retry may succeed. The message contains
/// no secret value and no path, so it may go into an incident or to a client.
public final class SecretStoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public SecretStoreException(String message) {
    super(message);
  }
}
