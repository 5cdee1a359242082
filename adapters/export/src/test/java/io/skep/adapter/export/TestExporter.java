package io.skep.adapter.export;

import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.protocol.record.Record;
import io.skep.adapter.export.host.ExporterSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// An exporter that follows a test's script and remembers the records that it received.
public class TestExporter implements Exporter {
  private static final Map<String, TestExporter.Script> SCRIPTS = new ConcurrentHashMap<>();

  /// What it does with a record, and what became of it.
  static final class Script {
    final List<Record<?>> given = new CopyOnWriteArrayList<>();
    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile BiConsumer<Record<?>, Controller> behaviour =
        (record, controller) -> controller.updateLastExportedRecordPosition(record.getPosition());

    volatile Consumer<Context> onConfigure = _ -> {};
    volatile Consumer<Controller> onOpen = _ -> {};
    volatile Runnable onPurge = () -> {};
    volatile Runnable onClose = () -> {};

    List<Long> positions() {
      return given.stream().map(Record::getPosition).toList();
    }
  }

  /// One that has a purge of its own.
  public static final class Purging extends TestExporter {
    @Override
    public void purge() {
      script.calls.add("purge");
      script.onPurge.run();
      script.given.clear();
    }
  }

  Script script;
  private Controller controller;

  static Script script(String id) {
    return SCRIPTS.computeIfAbsent(id, _ -> new Script());
  }

  static ExporterSettings settings(String id) {
    return new ExporterSettings(id, TestExporter.class.getName(), null, Map.of());
  }

  @Override
  public void configure(Context context) {
    script = script(context.getConfiguration().getId());
    script.calls.add("configure");
    script.onConfigure.accept(context);
  }

  @Override
  public void open(Controller controller) {
    this.controller = controller;
    script.calls.add("open");
    script.onOpen.accept(controller);
  }

  @Override
  public void export(Record<?> record) {
    script.behaviour.accept(record, controller);
    script.given.add(record);
  }

  @Override
  public void close() {
    script.calls.add("close");
    script.onClose.run();
  }
}
