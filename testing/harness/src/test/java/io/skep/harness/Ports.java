package io.skep.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;

/// The ports of one process. They stay the same over restarts, as an operator's would, so that
/// clients find it again.
public record Ports(int gateway, int command, int internal, int monitoring, int rest) {
  private static final int PER_FORK = 3_000;

  /// Below what Linux gives out by itself, so that nobody gets one while its owner is down. Each of
  /// up to four test JVMs has a range of its own, apart from the ports of the scripts in `.ci`.
  private static final int LOWEST =
      14_200 + PER_FORK * Math.floorMod(Integer.getInteger("skep.fork", 1) - 1, 4);

  private static final int HIGHEST = LOWEST + PER_FORK;
  private static final SplittableRandom RANDOM = new SplittableRandom();

  /// Their owners need not have begun to listen.
  private static final Set<Integer> GIVEN = new HashSet<>();

  public static Ports free() {
    return new Ports(anyFree(), anyFree(), anyFree(), anyFree(), anyFree());
  }

  private static synchronized int anyFree() {
    while (true) {
      int port = RANDOM.nextInt(LOWEST, HIGHEST);
      if (isFree(port) && GIVEN.add(port)) return port;
    }
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
