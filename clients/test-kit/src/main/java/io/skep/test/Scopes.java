package io.skep.test;

import java.util.ArrayList;
import java.util.List;

/// The classes and the test that are running, outermost first. Each owns the clients, workers and
/// deployments that were made while it was the innermost.
final class Scopes {
  /// A class or a test.
  static final class Scope {
    private final List<AutoCloseable> toClose = new ArrayList<>();

    /// Deploys what the scopes around this one had deployed when it began.
    private final Runnable redeployment;

    private Scope(Runnable redeployment) {
      this.redeployment = redeployment;
    }
  }

  private final Broker broker;

  /// The first is for what is done outside of tests, and never ends.
  private final List<Scope> open = new ArrayList<>(List.of(new Scope(() -> {})));

  /// Whether the innermost was opened for a constructor, and no class or test has taken it yet.
  private boolean isPrepared;

  Scopes(Broker broker) {
    this.broker = broker;
  }

  /// What a constructor makes belongs to what begins next: a test, or a class with one instance.
  synchronized void prepare() {
    if (!isPrepared) open.add(new Scope(open.size() == 1 ? () -> {} : broker.redeployment()));
    isPrepared = true;
  }

  synchronized Scope begin() {
    prepare();
    isPrepared = false;
    return open.getLast();
  }

  synchronized void closeWithCurrent(AutoCloseable each) {
    open.getLast().toClose.add(each);
  }

  /// Ends a scope and those inside it, and leaves the broker with the deployments from before it.
  ///
  /// @throws IllegalStateException if something did not close; all the rest is done nevertheless
  synchronized void end(Scope scope) {
    int at = open.indexOf(scope);
    if (at < 0) return;
    List<Scope> ended = List.copyOf(open.subList(at, open.size()));
    open.subList(at, open.size()).clear();
    isPrepared = false;
    empty(ended, scope.redeployment);
  }

  /// Closes what the innermost scope owns and deletes everything.
  synchronized void empty() {
    empty(List.of(open.getLast()), () -> {});
  }

  private void empty(List<Scope> scopes, Runnable redeployment) {
    var failure = new IllegalStateException("Expected all workers and clients to close");
    for (Scope scope : scopes.reversed()) {
      for (AutoCloseable each : scope.toClose.reversed()) {
        try {
          each.close();
        } catch (Exception e) {
          failure.addSuppressed(e);
        }
      }
      scope.toClose.clear();
    }
    broker.resetTime();
    broker.purge();
    redeployment.run();
    if (failure.getSuppressed().length > 0) throw failure;
  }
}
