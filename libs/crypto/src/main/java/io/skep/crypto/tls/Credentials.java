package io.skep.crypto.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// What a process proves itself with over TLS. It can be renewed while it is in use: connections
/// that there are stay, and those that are made from then on are shown the new certificate.
///
/// Among members of a cluster the certificates also say whom the process trusts: who shows one of
/// them, or one that one of them vouches for, is a member.
public final class Credentials {
  private final Supplier<Identity> source;
  private final RenewableKeyManager keys;
  private final RenewableTrustManager members;
  private volatile Identity identity;

  /// Reads them for the first time.
  ///
  /// @param source reads them again each time it is asked; throws [IllegalArgumentException] if
  ///   they are of no use, with a message that says where and why
  public Credentials(Supplier<Identity> source) {
    this.source = source;
    identity = source.get();
    keys = new RenewableKeyManager(identity);
    members = new RenewableTrustManager(identity);
  }

  /// Some that never change.
  ///
  /// @param chain the certificate, and those that vouch for it; one at least
  public Credentials(PrivateKey key, List<X509Certificate> chain) {
    this(() -> new Identity(key, chain));
  }

  /// Those in use.
  public Identity identity() {
    return identity;
  }

  /// Reads them again, and uses them from then on if they are others.
  ///
  /// @return whether they are
  /// @throws IllegalArgumentException if they are of no use; the former ones stay in use
  public synchronized boolean renew() {
    Identity read = source.get();
    if (read.equals(identity)) return false;
    // First whom to trust: others may have the new ones already.
    members.use(read);
    keys.use(read);
    identity = read;
    return true;
  }

  public KeyManager keyManager() {
    return keys;
  }

  /// Trusts members. Does not look at host names: members are known by their certificates, and
  /// their addresses may change.
  public X509ExtendedTrustManager trustManager() {
    return members;
  }

  @Override
  public String toString() {
    return identity.toString();
  }
}
