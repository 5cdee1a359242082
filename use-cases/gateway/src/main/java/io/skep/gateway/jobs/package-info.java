/// Long polling and streams of jobs.
package io.skep.gateway.jobs;
