package io.skep.bootstrap.command;

import dagger.Component;
import io.skep.adapter.bpmn.BpmnModule;
import io.skep.adapter.rest.conversion.ReaderCheck;
import io.skep.bootstrap.training.SmallModel;
import io.skep.converter.DeploymentCheck;
import io.skep.converter.Resource;
import io.skep.domain.expression.ProcessReader;
import java.util.Optional;

/// Reads a file as a broker of this version would, so that `skep convert` needs no server to say
/// whether its results deploy. The languages are loaded with the first file.
public final class OfflineDeployment implements DeploymentCheck {

  @Component(modules = BpmnModule.class)
  interface Languages {
    ProcessReader reader();
  }

  /// Starts to load BPMN's schema on another thread, while the caller parses its arguments.
  public static void preload() {
    Thread.ofPlatform()
        .daemon()
        .name("preload-bpmn")
        .start(
            () ->
                DaggerOfflineDeployment_Languages.create()
                    .reader()
                    .read(SmallModel.NAME, SmallModel.content()));
  }

  @Override
  public Optional<String> refusalOf(Resource resource) {
    return new ReaderCheck(DaggerOfflineDeployment_Languages.create().reader()).refusalOf(resource);
  }
}
