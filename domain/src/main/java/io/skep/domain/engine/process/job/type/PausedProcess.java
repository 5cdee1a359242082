package io.skep.domain.engine.process.job.type;

/// A process of one tenant, in all its versions, whose jobs are not handed out.
public record PausedProcess(String tenantId, String bpmnProcessId) {}
