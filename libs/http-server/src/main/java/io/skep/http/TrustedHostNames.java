package io.skep.http;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Host names that an attacker cannot point at this machine: addresses, the machine's name, and
/// names outside the public DNS.
final class TrustedHostNames {
  private static final List<String> PRIVATE_ENDINGS =
      List.of(".localhost", ".local", ".internal", ".home.arpa");

  private TrustedHostNames() {}

  /// @param name in lower case
  static boolean has(String name) {
    return name.indexOf('.') < 0
        || name.startsWith("[")
        || NetUtil.isValidIpV4Address(name)
        || PRIVATE_ENDINGS.stream().anyMatch(name::endsWith)
        || Machine.NAMES.getNow(List.of()).stream().anyMatch(name::equalsIgnoreCase);
  }

  /// Looked up at the first need. That is on an event loop, which waits only briefly for a
  /// resolver.
  private static final class Machine {
    static final CompletableFuture<List<String>> NAMES = lookUp();

    private static CompletableFuture<List<String>> lookUp() {
      var names = CompletableFuture.supplyAsync(new Lookup(), Thread::startVirtualThread);
      var _ = names.copy().completeOnTimeout(List.of(), 250, TimeUnit.MILLISECONDS).join();
      return names;
    }
  }

  /// A class of its own: a method of [Machine] could not run until that is initialized.
  private static final class Lookup implements Supplier<List<String>> {
    @Override
    public List<String> get() {
      try {
        InetAddress machine = InetAddress.getLocalHost();
        return List.of(machine.getHostName(), machine.getCanonicalHostName());
      } catch (UnknownHostException _) {
        return List.of();
      }
    }
  }
}
