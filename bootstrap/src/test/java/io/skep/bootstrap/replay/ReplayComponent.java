package io.skep.bootstrap.replay;

import dagger.Component;
import io.skep.adapter.bpmn.BpmnModule;
import io.skep.domain.expression.ProcessReader;

/// The model readers of a broker.
@Component(modules = BpmnModule.class)
interface ReplayComponent {
  ProcessReader reader();
}
