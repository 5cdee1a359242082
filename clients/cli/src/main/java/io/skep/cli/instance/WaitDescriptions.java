package io.skep.cli.instance;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.skep.api.model.ElementInstance;
import io.skep.api.model.WaitReason;
import io.skep.api.model.WaitReasonList;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// Reads from the server why an instance waits, and formats the reasons.
final class WaitDescriptions {
  /// The server's limit for one request.
  private static final int MAX_KEYS = 100;

  private final List<WaitReason> reasons = new ArrayList<>();
  private final Map<String, List<WaitReason>> ownByElement;
  private final String instance;

  WaitDescriptions(String instance, List<ElementInstance> active, Server server) {
    this.instance = instance;
    var keys = new LinkedHashSet<String>();
    active.forEach(element -> keys.add(element.elementInstanceKey()));
    keys.addLast(instance);
    read(List.copyOf(keys), server);
    ownByElement =
        reasons.stream()
            .filter(reason -> !isOtherTrigger(reason))
            .collect(groupingBy(WaitReason::elementInstanceKey));
  }

  private void read(List<String> keys, Server server) {
    for (int from = 0; from < keys.size(); from += MAX_KEYS) {
      String some = String.join(",", keys.subList(from, Math.min(from + MAX_KEYS, keys.size())));
      var page =
          new WaitReasonList(
              server.get(
                  "/process-instances/" + instance + "/wait-reasons?elementInstanceKeys=" + some));
      reasons.addAll(page.items());
    }
  }

  boolean has(String code) {
    return reasons.stream().anyMatch(reason -> reason.code().equals(code));
  }

  /// The reasons of boundary events and event sub-processes.
  List<WaitReason> otherTriggers() {
    return reasons.stream().filter(WaitDescriptions::isOtherTrigger).toList();
  }

  /// The reasons of the process itself, except those that the rest of the output shows.
  String ofProcess() {
    return ownByElement.getOrDefault(instance, List.of()).stream()
        .filter(reason -> !List.of("CHILD_ELEMENTS", "SUSPENDED").contains(reason.code()))
        .map(WaitDescriptions::text)
        .collect(joining("; "));
  }

  String of(ElementInstance element) {
    return ownByElement.getOrDefault(element.elementInstanceKey(), List.of()).stream()
        .map(WaitDescriptions::text)
        .collect(joining("; "));
  }

  /// The server's text, with its time in the format of the other output.
  static String text(WaitReason reason) {
    return reason.hasTime()
        ? reason.text().replace(reason.time(), Output.time(reason.time()))
        : reason.text();
  }

  private static boolean isOtherTrigger(WaitReason reason) {
    return reason.relation().equals("ATTACHED");
  }
}
