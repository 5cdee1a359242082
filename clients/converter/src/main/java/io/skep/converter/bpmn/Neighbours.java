package io.skep.converter.bpmn;

import io.skep.converter.dmn.ResultShape;
import java.util.Map;

/// What is known of the files that are converted together with a model.
///
/// @param decisions by their ids
/// @param formIds by the names of their files, without directories
public record Neighbours(Map<String, ResultShape> decisions, Map<String, String> formIds) {}
