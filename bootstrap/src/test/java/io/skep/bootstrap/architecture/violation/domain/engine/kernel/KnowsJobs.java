package io.skep.bootstrap.architecture.violation.domain.engine.kernel;

import io.skep.bootstrap.architecture.violation.domain.engine.process.job.JobTable;

record KnowsJobs(JobTable known) {}
