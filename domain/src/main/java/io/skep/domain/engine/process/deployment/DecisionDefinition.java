package io.skep.domain.engine.process.deployment;

import io.skep.domain.expression.DecisionModel;

/// A version of a decision, ready to be evaluated.
///
/// @param requirements the DMN file that contains the decision
public record DecisionDefinition(
    DeployedDecision decision, DeployedResource requirements, DecisionModel model) {}
