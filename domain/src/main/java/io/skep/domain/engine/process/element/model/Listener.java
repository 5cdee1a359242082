package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;

/// A worker that is told of a step in the life of an element, and that the element waits for.
///
/// @param kind which step
/// @param jobType gives a string
/// @param retries gives a number
/// @param headers what the worker is told beside that, by name
public record Listener(JobKind kind, Expression jobType, Expression retries, JsonObject headers) {}
