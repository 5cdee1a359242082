import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.protocol.record.Record;

/// Takes each record and acknowledges it: what remains is what the broker pays for an exporter.
/// With the argument `kind=json` it asks for the record's JSON first, as most exporters do.
@SuppressWarnings("DefaultPackage") // A single file outside the modules.
public final class AcknowledgingExporter implements Exporter {
  private Controller controller;
  private boolean asksForJson;

  @Override
  public void configure(Context context) {
    asksForJson = "json".equals(context.getConfiguration().getArguments().get("kind"));
  }

  @Override
  public void open(Controller controller) {
    this.controller = controller;
  }

  @Override
  public void export(Record<?> record) {
    if (asksForJson && record.toJson().isEmpty())
      throw new IllegalStateException("Expected the JSON of a record, but it is empty");
    controller.updateLastExportedRecordPosition(record.getPosition());
  }
}
