package io.skep.crypto.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/// A key manager that presents the certificate which is current when a connection is made.
final class RenewableKeyManager extends X509ExtendedKeyManager {
  private record Generation(long number, X509ExtendedKeyManager keys) {
    static Generation of(long number, Identity identity) {
      return new Generation(number, identity.keyManager("skep-" + number));
    }
  }

  private volatile Generation current;

  /// Serves handshakes that chose an alias before the last renewal, and have not requested its key
  /// yet. `null` before the first renewal.
  private volatile Generation former;

  RenewableKeyManager(Identity identity) {
    current = Generation.of(1, identity);
  }

  /// Switches to a renewed identity. Only one thread at a time may call this.
  void use(Identity identity) {
    former = current;
    current = Generation.of(former.number() + 1, identity);
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    return current.keys().chooseEngineServerAlias(type, issuers, engine);
  }

  @Override
  public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
    return current.keys().chooseEngineClientAlias(types, issuers, engine);
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return current.keys().chooseServerAlias(type, issuers, socket);
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return current.keys().chooseClientAlias(types, issuers, socket);
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return current.keys().getServerAliases(type, issuers);
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return current.keys().getClientAliases(type, issuers);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    Generation before = former;
    var chain = current.keys().getCertificateChain(alias);
    return chain != null || before == null ? chain : before.keys().getCertificateChain(alias);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    Generation before = former;
    var key = current.keys().getPrivateKey(alias);
    return key != null || before == null ? key : before.keys().getPrivateKey(alias);
  }
}
