package io.skep.domain.engine.admin.clustervariable;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariableDeletion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;

/// Gives a partition the cluster variables that a forced recovery has chosen, one change at a time.
final class ClusterVariableRepairs {
  private ClusterVariableRepairs() {}

  static void adopt(List<ClusterVariable> wanted, Turn turn) {
    var own = new LinkedHashMap<Long, ClusterVariable>();
    for (ClusterVariable each : turn.state().clusterVariables().all()) own.put(each.key(), each);
    var changed = new ArrayList<ClusterVariable>();
    for (ClusterVariable each : wanted) {
      ClusterVariable known = own.remove(each.key());
      if (known == null
          || !Arrays.equals(known.value(), each.value())
          || !Arrays.equals(known.metadata().text(), each.metadata().text())) changed.add(each);
    }
    // Deletions come first, because a variable may have been created again under the same name.
    for (ClusterVariable each : own.values())
      turn.then(new DistributeClusterVariableDeletion(each));
    for (ClusterVariable each : changed) turn.then(new DistributeClusterVariable(each));
  }
}
