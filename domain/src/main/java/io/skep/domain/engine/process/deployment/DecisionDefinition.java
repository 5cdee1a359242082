package io.skep.domain.engine.process.deployment;

import io.skep.domain.expression.DecisionModel;

/// A version of a decision, ready to be evaluated.
///
/// @param requirements the decisions it was deployed with, with their file
public record DecisionDefinition(
    DeployedDecision decision, DeployedResource requirements, DecisionModel model) {}
