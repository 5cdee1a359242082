package io.skep.port.out.secret;

/// The store of secrets, or one secret in it, cannot be read. A later try may succeed. The message
/// has no value of a secret and no path, so it may go into an incident or to a client.
public final class SecretStoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public SecretStoreException(String message) {
    super(message);
  }
}
