package io.skep.camunda7.code;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.deployment.ApplicationModels;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import org.springframework.beans.factory.BeanFactory;

/// What the code of all jobs shares.
public record Application(
    EngineApi api,
    BeanFactory beans,
    VariableConverter converter,
    ApplicationModels models,
    InstanceIds instanceIds) {}
