package io.skep.bootstrap.architecture.violation.adapter.raft;

class CallsOtherHosts {
  org.apache.hc.core5.http.HttpHost host;
}
