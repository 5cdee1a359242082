package io.skep.adapter.access.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.ConfiguredAccess;
import io.skep.adapter.access.FirstPartition;
import io.skep.adapter.access.SettableClock;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.access.SignInSettings.Registration;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.Sessions.Ticket;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import io.skep.port.out.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/// Gateways of one cluster, whose sessions end after an idle hour and after 72 hours.
final class SessionFixture {
  static final String BASE = "https://skep.example.com/below";
  static final long MINUTE_MS = 60_000;

  final SettableClock clock = new SettableClock();
  final SimulatedTime timers = new SimulatedTime();
  final FirstPartition partition = new FirstPartition(clock);
  boolean checksCsrf = true;

  private final List<DirectoryCopy> copies = new ArrayList<>();

  Sessions gateway(AccessSettings accepted, Registration... registrations) {
    DirectoryCopy copy = partition.copy();
    copies.add(copy);
    return SessionModule.sessions(
        accepted,
        new SignInSettings(
            Duration.ofHours(1), Duration.ofHours(72), checksCsrf, List.of(registrations)),
        new ConfiguredAccess(accepted, copy, clock, GatewayAudit.NONE),
        copy,
        partition,
        timers,
        clock);
  }

  /// Has all copies follow the directory.
  void follow() {
    for (DirectoryCopy copy : copies) copy.refresh().toCompletableFuture().join();
  }

  /// With a change.
  static Presented shown(Ticket ticket) {
    return new Presented(ticket.sealed(), ticket.csrfToken(), true);
  }

  /// Returns the message.
  static String assertRefused(Reason reason, Executable call) {
    SignInException refusal = assertThrows(SignInException.class, call);
    assertEquals(reason, refusal.reason(), refusal.getMessage());
    return refusal.getMessage();
  }
}
