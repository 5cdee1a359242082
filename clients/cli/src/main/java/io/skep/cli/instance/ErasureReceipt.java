package io.skep.cli.instance;

import io.skep.api.model.Erasure;
import io.skep.api.model.ErasureRemainder;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Set;

/// Prints the result of an erasure's final search.
final class ErasureReceipt {
  /// The erasure status, which follows the receipt, describes these.
  private static final Set<String> IN_STATUS = Set.of("FILES_PENDING", "IN_BACKUP");

  private static final int SHOWN_KEYS = 3;

  private ErasureReceipt() {}

  static void print(Erasure erasure, Output output) {
    var table = new Table("REMAINS IN", "ITEMS", "KEYS", "UNTIL", "WHY");
    for (ErasureRemainder each : erasure.remaining()) {
      if (IN_STATUS.contains(each.reason())) continue;
      String until = each.hasUntil() ? Output.time(each.until()) : "";
      table.wholeRow(each.place(), each.count(), keys(each.keys()), until, each.explanation());
    }
    if (!table.isEmpty()) output.table(table);
    else if (erasure.searchedValues() > 0) output.say("The final search found no other occurrence");
    if (!erasure.tenantIds().isEmpty())
      output.say("Searched tenants: %s", String.join(", ", erasure.tenantIds()));
    for (String place : erasure.notSearched()) output.say("Not searched: %s", place);
  }

  private static String keys(List<String> keys) {
    String shown = String.join("\n", keys.subList(0, Math.min(SHOWN_KEYS, keys.size())));
    return keys.size() > SHOWN_KEYS ? shown + "\n(more with --json)" : shown;
  }
}
