package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.List;

/// One load on one broker, whose throughput is measured in alternation with others.
final class Variant {
  final Samples perSecond = new Samples();
  private final Plan plan;
  private final Broker broker;
  private final String[] options;
  private boolean hasHistory = true;

  /// @param options of `skep bench`
  Variant(Plan plan, Broker broker, String... options) {
    this.plan = plan;
    this.broker = broker;
    this.options = options;
  }

  Variant withoutHistory() {
    hasHistory = false;
    return this;
  }

  /// Measures the variants one after the other, in the opposite order in every second round.
  static void alternate(Plan plan, List<Variant> variants)
      throws IOException, InterruptedException {
    for (int round = 0; round < plan.rounds(); round++)
      for (Variant variant : round % 2 == 0 ? variants : variants.reversed())
        variant.perSecond.add(variant.run(plan.seconds()));
  }

  /// Returns the operations per second. The history is written after the responses, so the time
  /// until it has caught up counts too.
  double run(int seconds) throws IOException, InterruptedException {
    Load load = Load.run(plan, broker, seconds, options);
    return load.operations() / (load.seconds() + (hasHistory ? broker.awaitHistory() : 0));
  }
}
