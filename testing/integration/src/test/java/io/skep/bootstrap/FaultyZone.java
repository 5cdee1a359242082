package io.skep.bootstrap;

import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/// A time zone in this JVM whose rules fail or hang when a test says so. A command that starts
/// [#MODEL] with [#variables] then fails or hangs in the engine of every broker, as it would
/// because of a defect in the JDK.
public final class FaultyZone extends ZoneRulesProvider implements AutoCloseable {
  /// The process `reminder`, which waits until the time in the variable `due`.
  public static final String MODEL =
      """
      <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='test'>
        <process id='reminder' isExecutable='true'>
          <startEvent id='start'/><sequenceFlow id='flow' sourceRef='start' targetRef='wait'/>
          <intermediateCatchEvent id='wait'><timerEventDefinition><timeDate>=due</timeDate></timerEventDefinition></intermediateCatchEvent>
        </process>
      </definitions>""";

  private final String id = "Test/Z" + UUID.randomUUID().toString().replace("-", "");
  private volatile Runnable fault = () -> {};

  private FaultyZone() {}

  /// Registers a new zone, which works until [#onUse].
  public static FaultyZone register() {
    var zone = new FaultyZone();
    registerProvider(zone);
    return zone;
  }

  /// Runs a fault on each thread that uses the zone.
  public void onUse(Runnable next) {
    fault = next;
  }

  /// JSON with a time in this zone, and the variable `card` with the given text.
  public String variables(String card) {
    return "{\"due\":\"2099-01-01T00:00:00Z[%s]\",\"card\":\"%s\"}".formatted(id, card);
  }

  @Override
  protected Set<String> provideZoneIds() {
    return Set.of(id);
  }

  @Override
  protected ZoneRules provideRules(String zoneId, boolean forCaching) {
    fault.run();
    return ZoneOffset.UTC.getRules();
  }

  @Override
  protected NavigableMap<String, ZoneRules> provideVersions(String zoneId) {
    return new TreeMap<>();
  }

  /// A zone cannot be removed, so it becomes harmless.
  @Override
  public void close() {
    fault = () -> {};
  }
}
