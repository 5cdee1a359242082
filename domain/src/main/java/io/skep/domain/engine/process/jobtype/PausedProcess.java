package io.skep.domain.engine.process.jobtype;

/// A process of one tenant, in all its versions, whose jobs are not handed out.
public record PausedProcess(String tenantId, String bpmnProcessId) {}
