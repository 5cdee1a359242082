package io.skep.adapter.export;

import dagger.Binds;
import dagger.Module;
import dagger.multibindings.IntoSet;
import io.skep.port.in.admin.Exporting;
import io.skep.port.out.RecordSink;

/// The record streams and those who read them. Needs [ExportSettings], Membership, BrokerClient and
/// a MeterRegistry.
@Module
public interface ExportModule {
  @Binds
  @IntoSet
  RecordSink recordSink(RecordStreams streams);

  @Binds
  Exporting exporting(ExporterControl control);
}
