package io.skep.adapter.connector.http;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;

/// What the network says of names and addresses.
public interface Resolver {
  /// This machine's.
  Resolver SYSTEM =
      new Resolver() {
        @Override
        public List<InetAddress> resolve(String host) throws UnknownHostException {
          return List.of(InetAddress.getAllByName(host));
        }

        @Override
        public boolean isThisMachine(InetAddress address) {
          try {
            return address.isLoopbackAddress()
                || NetworkInterface.getByInetAddress(address) != null;
          } catch (SocketException _) {
            // In doubt the own ports stay closed.
            return true;
          }
        }
      };

  /// The addresses of a name, or the one that a literal spells. May wait.
  List<InetAddress> resolve(String host) throws UnknownHostException;

  boolean isThisMachine(InetAddress address);
}
