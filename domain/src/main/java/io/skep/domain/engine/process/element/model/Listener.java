package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;

/// An execution listener or task listener of a model: a job that the element creates at one point
/// of its life cycle, and waits for.
///
/// @param kind the point in the life cycle
/// @param jobType evaluates to a string
/// @param retries evaluates to a number
/// @param headers the custom headers of the job
public record Listener(JobKind kind, Expression jobType, Expression retries, JsonObject headers) {}
