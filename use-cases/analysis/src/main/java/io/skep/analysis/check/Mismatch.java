package io.skep.analysis.check;

import io.skep.domain.expression.VariableRead;

/// A process reads something that a form or decision does not give it.
///
/// @param partId the field or table in the other file; empty if it has no ID
/// @param message fits both files
record Mismatch(Rule rule, VariableRead read, String partId, String message) {}
