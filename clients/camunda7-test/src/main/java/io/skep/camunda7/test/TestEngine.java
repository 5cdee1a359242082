package io.skep.camunda7.test;

import java.net.URI;

/// Controls the broker of a test's Spring context. Inject it into a test that needs more than the
/// engine's own API.
public final class TestEngine {
  private final TestBroker broker;
  private final PrivateTables tables;
  private final EngineClock clock;
  private final WaitingCalls calls;
  private final HeldTimers timers;
  private final Rollbacks rollbacks;

  TestEngine(
      TestBroker broker,
      PrivateTables tables,
      EngineClock clock,
      WaitingCalls calls,
      HeldTimers timers,
      Rollbacks rollbacks) {
    this.timers = timers;
    this.rollbacks = rollbacks;
    this.broker = broker;
    this.tables = tables;
    this.clock = clock;
    this.calls = calls;
  }

  /// Deletes all data in the broker, the outbox and the inbox, resets `ClockUtil`, and deploys the
  /// models of the application's startup again. The application's own tables stay as they are.
  public void reset() {
    tables.clear();
    clock.reset();
    broker.reset();
    timers.hold();
    rollbacks.forget();
  }

  /// Returns when no timer is due and the application has no job that could run. Call it after a
  /// change of `ClockUtil`, or after a request that did not use the engine's services.
  ///
  /// It throws the engine's `ProcessEngineException` after `skep.camunda7.test.timeout`.
  public void awaitIdle() {
    calls.awaitIdle();
  }

  /// Returns the address under which the broker serves `/v2` and `/engine-rest`.
  public URI address() {
    return broker.address();
  }
}
