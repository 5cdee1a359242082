package io.skep.analysis.replay;

import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Everything besides its models that determined the course of a process instance.
///
/// @param all in order; the first starts the instance
/// @param clusterVariables at the start; of several with one name and tenant, the last counts
/// @param draws the random numbers of its expressions, in order
/// @param instanceKeys of the instance and of those that it called, by process ID and in order
/// @param earlyMessages when messages were published, in epoch milliseconds by their keys. From
///   then on they are in the buffer, also if they came from another partition by a command of their
///   own
record Inputs(
    List<Input> all,
    List<CreateClusterVariable> clusterVariables,
    List<Long> draws,
    Map<String, List<Long>> instanceKeys,
    Map<Long, Long> earlyMessages) {
  Inputs with(List<Input> others) {
    return new Inputs(others, clusterVariables, draws, instanceKeys, earlyMessages);
  }

  Inputs withEarlyMessages(Map<Long, Long> publishedMs) {
    return new Inputs(all, clusterVariables, draws, instanceKeys, publishedMs);
  }

  /// The publication times that the causes have, as in [#earlyMessages].
  Map<Long, Long> knownPublications() {
    var times = new HashMap<Long, Long>();
    for (Input input : all)
      if (input.target() instanceof Input.OfMessage message && message.publishedMs() != 0)
        times.put(message.key(), message.publishedMs());
    return times;
  }

  /// Adds the cluster variables that the instance did not read.
  Inputs withUnread(List<CreateClusterVariable> current) {
    return new Inputs(
        all,
        Stream.concat(current.stream(), clusterVariables.stream()).toList(),
        draws,
        instanceKeys,
        earlyMessages);
  }
}
