openapi: 3.1.0
info:
  title: Skep REST API
  version: "2"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: >-
    Deploys processes, starts instances, hands out work and finds what happened.
    Keys are texts, times are ISO 8601 in UTC, and fields without a value are null.
    In requests an empty list counts as not given, and a field that does not exist is refused.
    Each call tells by `x-access` who may make it: `everybody`; `identified`, any known caller; `permitted`, who has one
    of its `x-permissions` on the resource, or one of its `x-roles` or a higher one; `filtered`, likewise, but the
    answer leaves out what is not permitted.
servers:
  - url: /
paths:
  /v2/changes:
    get:
      tags: [search]
      operationId: changes
      summary: Hear what changes, as server-sent events
      description: >-
        An event `change` comes some times a second at most, and a comment when there is nothing to tell. Its data are the
        process instances that have changed and the kinds of things that searches may find other than before.
      responses:
        '200': {description: 'Events, for as long as the client listens.', content: {text/event-stream: {schema: {$ref: '#/components/schemas/ChangeEvent'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/topology:
    get:
      tags: [cluster]
      operationId: topology
      summary: Which broker leads and follows which partition
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/Topology'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/status:
    get:
      tags: [cluster]
      operationId: status
      summary: Whether any partition can work
      responses:
        '204': {description: It is done.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/history/status:
    get:
      tags: [cluster]
      operationId: historyStatus
      summary: Whether searches find everything
      description: >-
        Skep's own. Tells what the leader of each partition says of its history. A gap is a time of which no replica has the
        history: what ended within it is not found. Gaps that are older than anything that is kept are left out.
      responses:
        '200': {description: How the history is., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryStatus'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster:
    get:
      tags: [cluster]
      operationId: cluster
      summary: How brokers, partitions, histories, exporters and backups are
      description: >-
        Skep's own, for the role administer. Any gateway asks all brokers and answers within three seconds; a broker that
        has not answered by then is AWAY.
      responses:
        '200': {description: 'How the cluster is, also if it is not healthy.', content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting:
    get:
      tags: [cluster]
      operationId: exportingStatus
      summary: Whether exporters run or are paused
      responses:
        '200': {description: EXPORTING also where there are no exporters., content: {application/json: {schema: {$ref: '#/components/schemas/ExportingStatus'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting/pause:
    post:
      tags: [cluster]
      operationId: pauseExporting
      summary: Pause all exporters
      parameters:
        - {name: soft, in: query, description: 'They go on, and their records are kept as if they did not', schema: {type: boolean, default: false}}
      responses:
        '204': {description: It is done.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting/resume:
    post:
      tags: [cluster]
      operationId: resumeExporting
      summary: Have all exporters go on
      responses:
        '204': {description: It is done.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/backups/runtime:
    post:
      tags: [cluster]
      operationId: takeBackup
      summary: Take a backup of all partitions, with their history
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TakeBackupRequest'}}}}
      responses:
        '202': {description: It has begun., content: {application/json: {schema: {$ref: '#/components/schemas/TriggeredBackup'}}}}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [cluster]
      operationId: listBackups
      summary: All backups, the newest first
      parameters:
        - {name: prefix, in: query, description: The first digits of their ids and a star, schema: {type: string}}
      responses:
        '200': {description: The backups., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/RuntimeBackup'}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/backups/runtime/{backupId}:
    parameters:
      - {name: backupId, in: path, required: true, schema: {type: integer, format: int64}}
    get:
      tags: [cluster]
      operationId: getBackup
      summary: How far a backup is
      responses:
        '200': {description: The backup., content: {application/json: {schema: {$ref: '#/components/schemas/RuntimeBackup'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [cluster]
      operationId: deleteBackup
      summary: Delete a backup
      responses:
        '204': {description: It is done.}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting:
    get:
      tags: [cluster]
      operationId: exportingStatusOfCluster
      summary: Whether exporters run or are paused
      responses:
        '200': {description: EXPORTING also where there are no exporters., content: {application/json: {schema: {$ref: '#/components/schemas/ExportingStatus'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting/pause:
    post:
      tags: [cluster]
      operationId: pauseExportingOfCluster
      summary: Pause all exporters
      parameters:
        - {name: soft, in: query, description: 'They go on, and their records are kept as if they did not', schema: {type: boolean, default: false}}
      responses:
        '204': {description: It is done.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting/resume:
    post:
      tags: [cluster]
      operationId: resumeExportingOfCluster
      summary: Have all exporters go on
      responses:
        '204': {description: It is done.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/backups/runtime:
    post:
      tags: [cluster]
      operationId: takeBackupOfCluster
      summary: Take a backup of all partitions, with their history
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TakeBackupRequest'}}}}
      responses:
        '202': {description: It has begun., content: {application/json: {schema: {$ref: '#/components/schemas/TriggeredClusterBackup'}}}}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [cluster]
      operationId: listBackupsOfCluster
      summary: All backups, the newest first
      parameters:
        - {name: prefix, in: query, description: The first digits of their ids and a star, schema: {type: string}}
      responses:
        '200': {description: The backups., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ClusterRuntimeBackup'}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/backups/runtime/{backupId}:
    parameters:
      - {name: backupId, in: path, required: true, schema: {type: integer, format: int64}}
    get:
      tags: [cluster]
      operationId: getBackupOfCluster
      summary: How far a backup is
      responses:
        '200': {description: The backup., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterRuntimeBackup'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [cluster]
      operationId: deleteBackupOfCluster
      summary: Delete a backup
      responses:
        '204': {description: It is done.}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/status:
    get:
      tags: [cluster]
      operationId: clusterStatus
      summary: Whether all, some or no partitions are well
      responses:
        '200': {description: HEALTHY or DEGRADED., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterStatus'}}}}
        '503': {description: DOWN., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/topology:
    get:
      tags: [cluster]
      operationId: clusterTopology
      summary: The topology by physical tenants, of which there is one
      responses:
        '200': {description: Brokers and the physical tenant default., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterTopology'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/license:
    get:
      tags: [cluster]
      operationId: license
      summary: Under which licence the server runs
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/License'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authentication/me:
    get:
      tags: [cluster]
      operationId: whoAmI
      summary: Whom the server takes you for
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CurrentUser'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authentication/me/authorizations/search:
    post:
      tags: [directory]
      operationId: searchOwnAuthorizations
      summary: Find your authorizations, with those of your groups, roles and mapping rules
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/AuthorizationPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/clock:
    put:
      tags: [cluster]
      operationId: pinClock
      summary: Have the time of processes stand still, for tests
      description: 'Only with zeebe.clock.controlled=true.'
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PinClockRequest'}}}}
      responses:
        '204': {description: It is done.}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/clock/reset:
    post:
      tags: [cluster]
      operationId: resetClock
      summary: Have processes go by the machines' clocks again
      responses:
        '204': {description: It is done.}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployments:
    post:
      tags: [definitions]
      operationId: deploy
      summary: Deploy files, all of them or none
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/DeployRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/Deployment'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{resourceKey}/deletion:
    parameters:
      - {name: resourceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [definitions]
      operationId: deleteResource
      summary: Delete a version of a process, of decisions, of a form or of another file
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DeleteResourceRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/DeletedResource'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances:
    post:
      tags: [instances]
      operationId: createProcessInstance
      summary: Start a process
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CreateProcessInstanceRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedProcessInstance'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '503': {$ref: '#/components/responses/NotNow'}
        '504': {$ref: '#/components/responses/TooLate'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/cancellation:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: cancelProcessInstance
      summary: End an instance with all that is active in it
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/business-id-assignment:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: assignProcessInstanceBusinessId
      summary: Give a business id to a running root instance that has none
      description: Refused while business ids are unique. To repeat it with the same id changes nothing.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AssignProcessInstanceBusinessIdRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/import:
    post:
      tags: [instances]
      operationId: importProcessInstances
      summary: Install running instances, each all or nothing, and once for its id
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImport'}}}}
      responses:
        '200': {description: 'One result for each instance, in their order.', content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImportResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/import/dry-run:
    post:
      tags: [instances]
      operationId: tryProcessInstanceImport
      summary: Check instances and work out what they leave out, without installing them
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImport'}}}}
      responses:
        '200': {description: 'One result for each instance, in their order.', content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImportResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/export:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [instances]
      operationId: exportProcessInstance
      summary: Write a running root instance down, with those it has called
      parameters:
        - {name: source, in: query, schema: {type: string, maxLength: 256, default: skep}, description: What the result calls this cluster}
      responses:
        '200': {description: The instance as it is now., content: {application/json: {schema: {$ref: '#/components/schemas/RunningInstance'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/suspension:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: suspendProcessInstance
      summary: Have an instance stand still
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/resumption:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: resumeProcessInstance
      summary: Have a suspended instance go on
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/modification:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: modifyProcessInstance
      summary: Begin and end elements of an instance, all or nothing
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ModifyProcessInstanceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/modification/dry-run:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: tryModification
      summary: Tell what a modification would do, or be refused as it would be
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ModifyProcessInstanceRequest'}}}}
      responses:
        '200': {description: What would happen. Nothing has changed., content: {application/json: {schema: {$ref: '#/components/schemas/DryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/migration:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: migrateProcessInstance
      summary: Have an instance go on by another version or process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateProcessInstanceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/migration/dry-run:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: tryMigration
      summary: Tell what a migration would do, or be refused as it would be
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateProcessInstanceRequest'}}}}
      responses:
        '200': {description: What would happen. Nothing has changed., content: {application/json: {schema: {$ref: '#/components/schemas/DryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/{elementInstanceKey}/variables:
    parameters:
      - {name: elementInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    put:
      tags: [instances]
      operationId: setVariables
      summary: Set variables of an element or a process instance
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SetVariablesRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation:
    parameters:
      - {name: adHocSubProcessInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: activateAdHocActivities
      summary: Begin activities of an ad-hoc sub-process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ActivateAdHocActivitiesRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/{incidentKey}/resolution:
    parameters:
      - {name: incidentKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: resolveIncident
      summary: Try the step again that an incident has stopped
      description: A job without retries needs some first.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/activation:
    post:
      tags: [jobs]
      operationId: activateJobs
      summary: Get work of one type, or wait for some
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ActivateJobsRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ActivatedJobs'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    patch:
      tags: [jobs]
      operationId: updateJob
      summary: Change the retries, the time-out or the priority of a job
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateJobRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/completion:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: completeJob
      summary: Say that a job is done
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CompleteJobRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/failure:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: failJob
      summary: Say that a job could not be done
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/FailJobRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/error:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: throwJobError
      summary: Have the process handle an error
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ThrowJobErrorRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/publication:
    post:
      tags: [messages]
      operationId: publishMessage
      summary: Send a message, which is kept for a while if nobody waits for it
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PublishMessageRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/PublishedMessage'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/import:
    post:
      tags: [messages]
      operationId: importMessage
      summary: Keep a message that another engine has kept, without starting instances by it
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ImportMessageRequest'}}}}
      responses:
        '200': {description: 'Its key; 0 if its deadline has passed, and it is not kept.', content: {application/json: {schema: {$ref: '#/components/schemas/PublishedMessage'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/correlation:
    post:
      tags: [messages]
      operationId: correlateMessage
      summary: Send a message to somebody who waits already, and learn who that is
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CorrelateMessageRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CorrelatedMessage'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '503': {$ref: '#/components/responses/NotNow'}
        '504': {$ref: '#/components/responses/TooLate'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/signals/broadcast:
    post:
      tags: [messages]
      operationId: broadcastSignal
      summary: Tell everybody who listens
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastSignalRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastSignal'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/conditionals/evaluation:
    post:
      tags: [messages]
      operationId: evaluateConditionals
      summary: Start processes whose condition is true for some variables
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/EvaluateConditionalsRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ConditionalEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/evaluation:
    post:
      tags: [definitions]
      operationId: evaluateDecision
      summary: Evaluate a decision without a process
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/EvaluateDecisionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}/assignment:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: assignTask
      summary: Give a task to somebody, also one with a job
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AssignTaskRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}/assignee:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    delete:
      tags: [tasks]
      operationId: unassignTask
      summary: Take a task from whoever has it
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}/completion:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: completeTask
      summary: Say that a task is done
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CompleteTaskRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    patch:
      tags: [tasks]
      operationId: updateTask
      summary: Change dates, candidates or priority of a task
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/UpdateTaskRequest'}}}}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [search]
      operationId: get-user-tasks
      summary: Get one of the user tasks by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/UserTask'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/sequence-flows:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: flowsOfInstance
      summary: Which flows an instance has taken
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/SequenceFlows'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/trace:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: traceOfInstance
      summary: The OpenTelemetry trace of an instance
      responses:
        '200': {description: Both are null unless the instance is traced and sampled., content: {application/json: {schema: {$ref: '#/components/schemas/Trace'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/call-hierarchy:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: callersOfInstance
      summary: Through which instances an instance was called
      responses:
        '200': {description: From the outermost on., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/CallHierarchyEntry'}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/statistics/element-instances:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: countElementsOfInstance
      summary: How many instances each element has in a process instance
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ElementStatisticsList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/incidents/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: incidentsOfInstance
      summary: Find incidents of an instance and of those that it has called
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentSearch'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/{key}/incidents/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: incidentsOfElement
      summary: Find incidents of an element and of what lies in it
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentSearch'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/statistics/element-instances:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: countElementsOfDefinition
      summary: How many instances each element of a process has
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ElementStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ElementStatisticsList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/process-instances:
    post:
      tags: [search]
      operationId: countInstancesByProcess
      summary: How many instances each process has, and how many of them have incidents
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstanceStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/process-instances-by-version:
    post:
      tags: [search]
      operationId: countInstancesByVersion
      summary: The same for each version of a process
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstanceStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/VersionStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-error:
    post:
      tags: [search]
      operationId: countInstancesByError
      summary: How many instances have which error
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-error-pattern:
    post:
      tags: [search]
      operationId: countInstancesByErrorPattern
      summary: How many instances have which error, whatever numbers and ids stand in its message
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorPatternStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-element:
    post:
      tags: [search]
      operationId: countInstancesWithErrorByElement
      summary: How many instances have an error at which element
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorElementStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-definition:
    post:
      tags: [search]
      operationId: countInstancesWithErrorByDefinition
      summary: How many instances of which version have an error
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorDefinitionStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: variablesOfTask
      summary: Find variables that a task sees, hidden ones as well
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableSearch'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/audit-logs/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: auditLogOfTask
      summary: Find who has changed a task, or tried to
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/AuditLogSearch'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/AuditLogPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/effective-variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: effectiveVariablesOfTask
      summary: Find variables that a task sees, each name once
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableSearch'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/xml:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: xml-process-definitions
      summary: The model of a process
      responses:
        '200': {description: The file in UTF-8 whatever encoding it was deployed in, content: {text/xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/{key}/xml:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: xml-decision-definitions
      summary: The model of a decision
      responses:
        '200': {description: The file in UTF-8 whatever encoding it was deployed in, content: {text/xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-requirements/{key}/xml:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: xml-decision-requirements
      summary: The model of decisions
      responses:
        '200': {description: The file in UTF-8 whatever encoding it was deployed in, content: {text/xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: startForm
      summary: The form that starts a process; 204 if there is none
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Form'}}}}
        '204': {description: There is no form.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: formOfAnyTask
      summary: The deployed or embedded form of a task, with or without a job; 204 if there is none
      responses:
        '200': {description: The form., content: {application/json: {schema: {$ref: '#/components/schemas/TaskForm'}}}}
        '204': {description: It has no form that is known here.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documentation:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: documentationOfTask
      summary: What the model says about a task, as text
      responses:
        '200': {description: 'The text, or null.', content: {application/json: {schema: {$ref: '#/components/schemas/TaskDocumentation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/effective-variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: effectiveVariablesOfAnyTask
      summary: Find variables that a task with or without a job sees, each name once
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableSearch'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/variables:
    post:
      tags: [search]
      operationId: variablesOfTasks
      summary: Some variables of many tasks, for the columns of a list
      description: Of each name the innermost among those of the task, of the scope that it is in, and of its process instance.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/VariablesOfTasksRequest'}}}}
      responses:
        '200': {description: Those that are there., content: {application/json: {schema: {$ref: '#/components/schemas/TaskVariables'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documents:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [documents]
      operationId: createDocumentForTask
      summary: Keep a file for an open task that the caller may complete; needs no permission on documents
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/CreateDocumentForTaskRequest'}}}}
      responses:
        '201': {description: It is synced on a majority of its brokers., content: {application/json: {schema: {$ref: '#/components/schemas/DocumentReference'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documents/{documentId}:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      - {name: documentId, in: path, required: true, schema: {type: string}}
    get:
      tags: [documents]
      operationId: getDocumentOfTask
      summary: The content of a document to which a task's variables refer; needs no permission on documents
      parameters:
        - {name: contentHash, in: query, schema: {type: string}, description: As in the reference; required of callers who may not read all documents}
      responses:
        '200': {description: The file., content: {'*/*': {schema: {type: string, format: binary}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/completion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: completeAnyTask
      summary: Complete a task with or without a job, and keep who did; 409 if it is somebody else's
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CompleteAnyTaskRequest'}}}}
      responses:
        '204': {description: Done.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: taskForm
      summary: The form of a task; 204 if there is none
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Form'}}}}
        '204': {description: There is no form.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/cancellation:
    post:
      tags: [batches]
      operationId: cancelMany
      summary: End all running instances that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/suspension:
    post:
      tags: [batches]
      operationId: suspendMany
      summary: Suspend all active instances that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/resumption:
    post:
      tags: [batches]
      operationId: resumeMany
      summary: Resume all suspended instances that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/retry:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: retryJob
      summary: End the back-off of a failed job
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/{timerKey}/trigger:
    parameters:
      - {name: timerKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: triggerTimer
      summary: Fire a timer now
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '200': {description: 'The instance that has gone on, or was started.', content: {application/json: {schema: {$ref: '#/components/schemas/TriggeredTimer'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/{timerKey}/rescheduling:
    parameters:
      - {name: timerKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: rescheduleTimer
      summary: Change the date of a timer
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RescheduleTimerRequest'}}}}
      responses:
        '200': {description: The key that the timer has from now on., content: {application/json: {schema: {$ref: '#/components/schemas/RescheduledTimer'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/trigger:
    post:
      tags: [batches]
      operationId: triggerTimers
      summary: Fire all timers that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TriggerTimersRequest'}}}}
      responses:
        '200': {description: The batch operation., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/rescheduling:
    post:
      tags: [batches]
      operationId: rescheduleTimers
      summary: Change the dates of all timers that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RescheduleTimersRequest'}}}}
      responses:
        '200': {description: The batch operation., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/start-timers/suspension:
    post:
      tags: [definitions]
      operationId: pauseStartTimers
      summary: Pause the start timers of a process, in all its versions
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PauseStartTimersRequest'}}}}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/start-timers/resumption:
    post:
      tags: [definitions]
      operationId: resumeStartTimers
      summary: Resume the start timers of a process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ResumeStartTimersRequest'}}}}
      responses:
        '204': {description: It is done.}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/batch-update:
    post:
      tags: [batches]
      operationId: updateJobs
      summary: Update all jobs that a filter finds and that have not ended
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateJobsRequest'}}}}
      responses:
        '200': {description: The batch operation., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/restart:
    post:
      tags: [instances]
      operationId: restartInstance
      summary: Begin an ended root instance anew, with its variables, tags and business id
      description: "Skep's own. The new instance has the tag `restartOf:KEY`, by which a repeated call makes no second one."
      parameters:
        - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/RestartInstanceRequest'}}}}
      responses:
        '200': {description: There is a new instance., content: {application/json: {schema: {$ref: '#/components/schemas/Restart'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/restart:
    post:
      tags: [batches]
      operationId: restartMany
      summary: Restart the ended root instances that a filter finds, 1,000 at most
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RestartManyRequest'}}}}
      responses:
        '200': {description: What has become of each., content: {application/json: {schema: {$ref: '#/components/schemas/Restarts'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/erasure:
    post:
      tags: [batches]
      operationId: eraseMany
      summary: Erase the ended instances that a filter finds, with their documents, from the history and from all files
      description: Skep's own. The files are scrubbed also if the filter finds nothing. It can be repeated after a failure.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ErasureRequest'}}}}
      responses:
        '200': {description: The erasure is in the logs of all partitions., content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/erasure/dry-run:
    post:
      tags: [batches]
      operationId: tryErasure
      summary: Count what an erasure would take
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ErasureRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ErasureExtent'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/personal-data/erasure:
    get:
      tags: [batches]
      operationId: erasureStatus
      summary: Where values of the last erasure, and so of all before, may still be
      responses:
        '200': {description: What all replicas and the store of backups tell., content: {application/json: {schema: {$ref: '#/components/schemas/ErasureStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/personal-data/masks:
    get:
      tags: [batches]
      operationId: masks
      summary: Which variables are masked for the caller
      responses:
        '200': {description: 'The patterns of their names, none for who may see all.', content: {application/json: {schema: {$ref: '#/components/schemas/Masks'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/deletion:
    post:
      tags: [batches]
      operationId: deleteMany
      summary: Forget all ended instances that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/incident-resolution:
    post:
      tags: [batches]
      operationId: resolveMany
      summary: Resolve the incidents of all instances that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/migration:
    post:
      tags: [batches]
      operationId: migrateMany
      summary: Have all instances that a filter finds go on by another version
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateManyRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/migration/dry-run:
    post:
      tags: [batches]
      operationId: tryMigrationOfMany
      summary: Tell what a batch of migrations would do, and which would be refused
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateManyRequest'}}}}
      responses:
        '200': {description: What would happen. Nothing has changed., content: {application/json: {schema: {$ref: '#/components/schemas/BatchDryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/modification:
    post:
      tags: [batches]
      operationId: modifyMany
      summary: Move all instances that a filter finds from one element to another
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ModifyManyRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/modification/dry-run:
    post:
      tags: [batches]
      operationId: tryModificationOfMany
      summary: Tell what a batch of modifications would do, and which would be refused
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ModifyManyRequest'}}}}
      responses:
        '200': {description: What would happen. Nothing has changed., content: {application/json: {schema: {$ref: '#/components/schemas/BatchDryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/incident-resolution:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: resolveAllOfInstance
      summary: Resolve all incidents of an instance
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}/cancellation:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: cancellationOfBatch
      summary: End a batch early
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}/suspension:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: suspensionOfBatch
      summary: Have a batch stand still
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}/resumption:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: resumptionOfBatch
      summary: Have a batch go on
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/expression/evaluation:
    post:
      tags: [definitions]
      operationId: evaluateExpression
      summary: Evaluate an expression without a process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/EvaluateExpressionRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ExpressionEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/global:
    post:
      tags: [definitions]
      operationId: createGlobalClusterVariable
      summary: Give all processes a value, which expressions see as camunda.vars.env.NAME
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CreateClusterVariableRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '409': {description: There is one with this name., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/global/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getGlobalClusterVariable
      summary: A value that all processes see
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateGlobalClusterVariable
      summary: Change a value that all processes see
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateClusterVariableRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: deleteGlobalClusterVariable
      summary: Take a value away from all processes
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/tenants/{tenantId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [definitions]
      operationId: createTenantClusterVariable
      summary: Give the processes of a tenant a value, which expressions see as camunda.vars.env.NAME
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CreateClusterVariableRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '409': {description: There is one with this name., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/tenants/{tenantId}/{name}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: name, in: path, required: true, schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getTenantClusterVariable
      summary: A value that the processes of a tenant see
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateTenantClusterVariable
      summary: Change a value that the processes of a tenant see
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateClusterVariableRequest'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: deleteTenantClusterVariable
      summary: Take a value away from the processes of a tenant
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/secrets/list:
    post:
      tags: [definitions]
      operationId: listSecrets
      summary: The references of the secrets that the caller may know of
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ListSecretsRequest'}}}}
      responses:
        '200': {description: 'The references, sorted.', content: {application/json: {schema: {$ref: '#/components/schemas/SecretReferences'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/secrets/resolve:
    post:
      tags: [definitions]
      operationId: resolveSecrets
      summary: The values of secrets
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ResolveSecretsRequest'}}}}
      responses:
        '200': {description: Each reference is in one of the two lists., content: {application/json: {schema: {$ref: '#/components/schemas/ResolvedSecrets'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents:
    post:
      tags: [documents]
      operationId: createDocument
      summary: Keep a file, to which processes refer
      parameters:
        - {name: documentId, in: query, schema: {type: string}, description: 'Letters, digits, dots, dashes and underscores; made up if it is left out'}
        - {name: storeId, in: query, schema: {type: string, enum: [local]}}
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/CreateDocumentForTaskRequest'}}}}
      responses:
        '201': {description: It is synced on a majority of its brokers., content: {application/json: {schema: {$ref: '#/components/schemas/DocumentReference'}}}}
        '409': {description: There is one with this id., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        '413': {description: The file is larger than skep.documents.maxFileSize., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        '507': {description: All documents together are at a limit., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/batch:
    post:
      tags: [documents]
      operationId: createDocuments
      summary: Keep files, each by itself
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/CreateDocumentsRequest'}}}}
      responses:
        '201': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedDocuments'}}}}
        '207': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedDocuments'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/{documentId}:
    parameters:
      - {name: documentId, in: path, required: true, schema: {type: string}}
    get:
      tags: [documents]
      operationId: getDocument
      summary: The content of a document, checked by its hash
      parameters:
        - {name: contentHash, in: query, schema: {type: string}, description: Refused if the content has another}
        - {name: tenantId, in: query, schema: {type: string}, description: Finds the document only if this tenant can read it}
      responses:
        '200': {description: The file., content: {'*/*': {schema: {type: string, format: binary}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [documents]
      operationId: deleteDocument
      summary: Delete a document
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/{documentId}/links:
    parameters:
      - {name: documentId, in: path, required: true, schema: {type: string}}
    post:
      tags: [documents]
      operationId: linkDocument
      summary: An address by which anybody can read this content for a while, at any gateway
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/LinkDocumentRequest'}}}}
      responses:
        '201': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/DocumentLink'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/statistics/wait-states:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: waitStateStatistics
      summary: How many instances of each element wait
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/WaitStateStatisticsList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/users:
    post:
      tags: [directory]
      operationId: createUser
      summary: Create a user
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewUser'}}}}
      responses:
        '201': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/users/search:
    post:
      tags: [directory]
      operationId: search-users
      summary: Find users
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/UserPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/users/{username}:
    parameters:
      - {name: username, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-user
      summary: One of the users
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateUser
      summary: Change a user
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UserChange'}}}}
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteUser
      summary: Delete a user with all that is assigned or granted to it
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups:
    post:
      tags: [directory]
      operationId: createGroup
      summary: Create a group
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewGroup'}}}}
      responses:
        '201': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/search:
    post:
      tags: [directory]
      operationId: search-groups
      summary: Find groups
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/GroupPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-group
      summary: One of the groups
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateGroup
      summary: Change a group
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GroupChange'}}}}
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteGroup
      summary: Delete a group with all that is assigned or granted to it
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/users/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchUsersOfGroup
      summary: Find the users of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/users/{username}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
      - {name: username, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignUserToGroup
      summary: Make a user a member of a group
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignUserFromGroup
      summary: Take a user out of a group
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/clients/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchClientsOfGroup
      summary: Find the clients of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/clients/{clientId}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
      - {name: clientId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignClientToGroup
      summary: Make a client a member of a group
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignClientFromGroup
      summary: Take a client out of a group
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/mapping-rules/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchMappingRulesOfGroup
      summary: Find the mapping rules of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignMappingRuleToGroup
      summary: Make a mapping rule a member of a group
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignMappingRuleFromGroup
      summary: Take a mapping rule out of a group
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/roles/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchRolesOfGroup
      summary: Find the roles that a group has
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/RolePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles:
    post:
      tags: [directory]
      operationId: createRole
      summary: Create a role
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewRole'}}}}
      responses:
        '201': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Role'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/search:
    post:
      tags: [directory]
      operationId: search-roles
      summary: Find roles
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/RolePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-role
      summary: One of the roles
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Role'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateRole
      summary: Change a role
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RoleChange'}}}}
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Role'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteRole
      summary: Delete a role with all that is assigned or granted to it
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/users/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchUsersOfRole
      summary: Find the users of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/users/{username}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: username, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignUserToRole
      summary: Make a user a member of a role
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignUserFromRole
      summary: Take a user out of a role
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/clients/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchClientsOfRole
      summary: Find the clients of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/clients/{clientId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: clientId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignClientToRole
      summary: Make a client a member of a role
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignClientFromRole
      summary: Take a client out of a role
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/groups/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchGroupsOfRole
      summary: Find the groups of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/groups/{groupId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: groupId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignGroupToRole
      summary: Make a group a member of a role
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignGroupFromRole
      summary: Take a group out of a role
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/mapping-rules/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchMappingRulesOfRole
      summary: Find the mapping rules of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignMappingRuleToRole
      summary: Make a mapping rule a member of a role
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignMappingRuleFromRole
      summary: Take a mapping rule out of a role
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants:
    post:
      tags: [directory]
      operationId: createTenant
      summary: Create a tenant
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewTenant'}}}}
      responses:
        '201': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Tenant'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/search:
    post:
      tags: [directory]
      operationId: search-tenants
      summary: Find tenants
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/TenantPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-tenant
      summary: One of the tenants
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Tenant'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateTenant
      summary: Change a tenant
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TenantChange'}}}}
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Tenant'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteTenant
      summary: Delete a tenant with all that is assigned or granted to it
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/users/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchUsersOfTenant
      summary: Find the users of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/users/{username}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: username, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignUserToTenant
      summary: Make a user a member of a tenant
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignUserFromTenant
      summary: Take a user out of a tenant
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/clients/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchClientsOfTenant
      summary: Find the clients of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/clients/{clientId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: clientId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignClientToTenant
      summary: Make a client a member of a tenant
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignClientFromTenant
      summary: Take a client out of a tenant
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/groups/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchGroupsOfTenant
      summary: Find the groups of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/groups/{groupId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: groupId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignGroupToTenant
      summary: Make a group a member of a tenant
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignGroupFromTenant
      summary: Take a group out of a tenant
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/roles/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchRolesOfTenant
      summary: Find the roles of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/RolePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/roles/{roleId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: roleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignRoleToTenant
      summary: Make a role a member of a tenant
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignRoleFromTenant
      summary: Take a role out of a tenant
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/mapping-rules/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchMappingRulesOfTenant
      summary: Find the mapping rules of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignMappingRuleToTenant
      summary: Make a mapping rule a member of a tenant
      responses:
        '204': {description: It is one.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignMappingRuleFromTenant
      summary: Take a mapping rule out of a tenant
      responses:
        '204': {description: It is no member any more.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/mapping-rules:
    post:
      tags: [directory]
      operationId: createMappingRule
      summary: Create a mapping rule
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewMappingRule'}}}}
      responses:
        '201': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRule'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/mapping-rules/search:
    post:
      tags: [directory]
      operationId: search-mapping-rules
      summary: Find mapping rules
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-mapping-rule
      summary: One of the mapping rules
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRule'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateMappingRule
      summary: Change a mapping rule
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MappingRuleChange'}}}}
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRule'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteMappingRule
      summary: Delete a mapping rule with all that is assigned or granted to it
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations:
    post:
      tags: [directory]
      operationId: createAuthorization
      summary: Give permissions
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewAuthorization'}}}}
      responses:
        '201': {description: Its key., content: {application/json: {schema: {$ref: '#/components/schemas/AuthorizationCreated'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations/search:
    post:
      tags: [directory]
      operationId: search-authorizations
      summary: Find authorizations
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/AuthorizationPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations/explanation:
    post:
      tags: [directory]
      operationId: explainAuthorizations
      summary: Why somebody may do something, or may not
      description: Everybody may ask about themselves. To ask about others, or with claims, takes READ on AUTHORIZATION.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ExplainAuthorizationsRequest'}}}}
      responses:
        '200': {description: The answer., content: {application/json: {schema: {$ref: '#/components/schemas/Explanation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations/{authorizationKey}:
    parameters:
      - {name: authorizationKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [directory]
      operationId: get-authorization
      summary: One of the authorizations
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/Authorization'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateAuthorization
      summary: Replace an authorization
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewAuthorization'}}}}
      responses:
        '204': {description: It is replaced.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteAuthorization
      summary: Take permissions away
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/global-task-listeners:
    post:
      tags: [definitions]
      operationId: createGlobalTaskListener
      summary: Have a worker hear of the tasks for people of all processes
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerRequest'}}}}
      responses:
        '201': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/global-task-listeners/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getGlobalTaskListener
      summary: Who hears of the tasks for people of all processes
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateGlobalTaskListener
      summary: Change what a global listener hears of
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerRequest'}}}}
      responses:
        '200': {description: It., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: deleteGlobalTaskListener
      summary: End a global listener
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/global-task-listeners/search:
    post:
      tags: [definitions]
      operationId: searchGlobalTaskListeners
      summary: Find global listeners
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerSearch'}}}}
      responses:
        '200': {description: A page of what was found., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/deletion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: deleteProcessInstance
      summary: Forget an instance that has ended
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/{key}/deletion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [definitions]
      operationId: deleteDecisionEvaluation
      summary: Forget decisions that were evaluated together
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: It is done.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/deletion:
    post:
      tags: [batches]
      operationId: deleteDecisionInstances
      summary: Forget all evaluated decisions that a filter finds
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DeleteDecisionInstancesRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployed-files/{key}/content:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: deployedFileContent
      summary: The file of a process, of decisions, of a form or of another resource, as it was deployed
      responses:
        '200': {description: Its bytes., content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{key}/content:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: resourceContent
      summary: A deployed file that is neither a process nor a decision nor a form
      responses:
        '200': {description: The file as text in UTF-8; in place of bytes that are none there is U+FFFD., content: {text/plain: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{key}/content/binary:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: resourceBytes
      summary: The same file, byte for byte
      responses:
        '200': {description: The file., content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/variable-names/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: searchVariableNames
      summary: The names of the variables that instances of a definition have
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableStatisticsRequest'}}}}
      responses:
        '200': {description: A page of names., content: {application/json: {schema: {$ref: '#/components/schemas/VariableNamePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/global:
    get:
      tags: [search]
      operationId: countJobs
      summary: How many jobs were created, completed and failed within some time
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: to, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: jobType, in: query, required: false, schema: {type: string}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/JobStatistics'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/by-types:
    post:
      tags: [search]
      operationId: countJobsByType
      summary: The same for each type of job
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/JobTypeStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types:
    get:
      tags: [jobs]
      operationId: getJobTypes
      summary: The job types that have a setting, and the processes whose jobs are paused
      responses:
        '200': {description: Those of the caller's tenants., content: {application/json: {schema: {$ref: '#/components/schemas/JobTypeSettings'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/limit:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Needed where there are tenants., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: limitJobType
      summary: Limit how many jobs of a type workers get, in place of the limit before
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/JobLimitRequest'}}}}
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: removeJobLimit
      summary: Remove the limit of a job type
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/retry-policy:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Needed where there are tenants., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: setRetryPolicy
      summary: Say how long failed jobs of a type wait, and which errors are not retried
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RetryPolicyRequest'}}}}
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: removeRetryPolicy
      summary: Remove the retry policy of a job type
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/pause:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Needed where there are tenants., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: pauseJobType
      summary: Hand out no jobs of a type
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: resumeJobType
      summary: Hand out the jobs of a type again
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/paused-processes/{processDefinitionId}:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Needed where there are tenants., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: pauseProcess
      summary: Hand out no jobs of a process
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: resumeProcess
      summary: Hand out the jobs of a process again
      responses:
        '204': {description: 'All partitions go by it, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/workers:
    get:
      tags: [search]
      operationId: getWorkers
      summary: How each type of job is served, and who asks for it at any gateway
      parameters:
        - {name: minutes, in: query, description: How far back jobs are counted., schema: {type: integer, minimum: 1, maximum: 10080, default: 15}}
        - {name: jobType, in: query, description: Only this type., schema: {type: string}}
      responses:
        '200': {description: 'Types with open jobs, recent jobs or pollers. Those with a backlog that nobody asks for come first.', content: {application/json: {schema: {$ref: '#/components/schemas/Workers'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/webhooks:
    get:
      tags: [search]
      operationId: getWebhooks
      summary: Which webhooks listen, and why others do not
      responses:
        '200': {description: 'The webhooks of newest versions, and of older ones that listen. Those that do not listen come first.', content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/{key}/diagnosis:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: diagnoseMessage
      summary: Which instances have had a message, or why none has
      responses:
        '200': {description: What has become of it., content: {application/json: {schema: {$ref: '#/components/schemas/MessageDiagnosis'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/by-workers:
    post:
      tags: [search]
      operationId: countJobsByWorker
      summary: The same for each worker of a type of job
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/JobWorkerStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/errors:
    post:
      tags: [search]
      operationId: countJobErrors
      summary: How many workers had which error
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/JobErrorStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/durations:
    post:
      tags: [search]
      operationId: durations
      summary: How long the instances and elements of a process take
      description: >-
        Skep's own. Counts what has ended in the period. The filter needs processDefinitionId or processDefinitionKey; a
        process of which nothing is known gets 404.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DurationsRequest'}}}}
      responses:
        '200': {description: The figures., content: {application/json: {schema: {$ref: '#/components/schemas/Durations'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/throughput:
    post:
      tags: [search]
      operationId: throughput
      summary: How many instances start and end, and how many incidents are raised, over time
      description: Skep's own. Of all processes, unless the filter names one.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ThroughputRequest'}}}}
      responses:
        '200': {description: The figures., content: {application/json: {schema: {$ref: '#/components/schemas/Throughput'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/message-subscriptions:
    post:
      tags: [search]
      operationId: countSubscriptionsByProcess
      summary: How many instances of each process version wait for messages
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageSubscriptionStatisticsRequest'}}}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/SubscriptionStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/system/usage-metrics:
    get:
      tags: [search]
      operationId: usageMetrics
      summary: How much was done within some time
      parameters:
        - {name: startTime, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: endTime, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: tenantId, in: query, required: false, schema: {type: string}}
        - {name: withTenants, in: query, required: false, schema: {type: boolean}}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/UsageMetrics'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/search:
    post:
      tags: [search]
      operationId: search-process-instances
      summary: Find process instances
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstanceSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstancePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-process-instances
      summary: Get one of the process instances by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/search:
    post:
      tags: [search]
      operationId: search-element-instances
      summary: Find element instances
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ElementInstanceSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/ElementInstancePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-element-instances
      summary: Get one of the element instances by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/ElementInstance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/variables/search:
    post:
      tags: [search]
      operationId: search-variables
      summary: Find variables
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/variables/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-variables
      summary: Get one of the variables by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/Variable'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/search:
    post:
      tags: [search]
      operationId: search-incidents
      summary: Find incidents
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-incidents
      summary: Get one of the incidents by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/Incident'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/search:
    post:
      tags: [search]
      operationId: search-jobs
      summary: Find jobs
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/JobPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/search:
    post:
      tags: [search]
      operationId: search-user-tasks
      summary: Find user tasks
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/UserTaskSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/UserTaskPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/search:
    post:
      tags: [search]
      operationId: search-tasks
      summary: Find tasks
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TaskSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/TaskPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-tasks
      summary: Get one of the tasks by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/search:
    post:
      tags: [search]
      operationId: search-process-definitions
      summary: Find process definitions
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessDefinitionSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessDefinitionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-process-definitions
      summary: Get one of the process definitions by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessDefinition'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/message-subscriptions/search:
    post:
      tags: [search]
      operationId: search-message-subscriptions
      summary: Find message subscriptions
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageSubscriptionSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MessageSubscriptionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/correlated-message-subscriptions/search:
    post:
      tags: [search]
      operationId: search-correlated-message-subscriptions
      summary: Find correlated message subscriptions
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/search:
    post:
      tags: [search]
      operationId: search-decision-instances
      summary: Find decision instances
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DecisionInstanceSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionInstancePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-decision-instances
      summary: Get one of the decision instances by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionInstance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/search:
    post:
      tags: [search]
      operationId: search-decision-definitions
      summary: Find decision definitions
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DecisionDefinitionSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionDefinitionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-decision-definitions
      summary: Get one of the decision definitions by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionDefinition'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-requirements/search:
    post:
      tags: [search]
      operationId: search-decision-requirements
      summary: Find decision requirements
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DecisionRequirementsSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionRequirementsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-requirements/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-decision-requirements
      summary: Get one of the decision requirements by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionRequirements'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/forms/search:
    post:
      tags: [search]
      operationId: search-forms
      summary: Find forms
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/FormSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/FormPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/forms/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-forms
      summary: Get one of the forms by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/Form'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/search:
    post:
      tags: [search]
      operationId: search-resources
      summary: Find resources
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ResourceSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/ResourcePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-resources
      summary: Get one of the resources by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/Resource'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployed-files/search:
    post:
      tags: [search]
      operationId: search-deployed-files
      summary: Find deployed files
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DeployedFileSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/DeployedFilePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployed-files/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-deployed-files
      summary: Get one of the deployed files by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/DeployedFile'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/search:
    post:
      tags: [search]
      operationId: search-batch-operations
      summary: Find batch operations
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperationSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperationPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-batch-operations
      summary: Get one of the batch operations by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operation-items/search:
    post:
      tags: [search]
      operationId: search-batch-operation-items
      summary: Find batch operation items
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperationItemSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperationItemPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/search:
    post:
      tags: [search]
      operationId: search-cluster-variables
      summary: Find cluster variables
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/wait-states/search:
    post:
      tags: [search]
      operationId: search-element-instances/wait-states
      summary: Find element instances/wait states
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WaitStateSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/WaitStatePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/variable-values/search:
    post:
      tags: [search]
      operationId: search-variable-values
      summary: Find variable values
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableValueSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/VariableValuePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/variable-values/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-variable-values
      summary: Get one of the variable values by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/VariableValue'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/search:
    post:
      tags: [search]
      operationId: search-timers
      summary: Find timers
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TimerSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/TimerPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/search:
    post:
      tags: [search]
      operationId: search-messages
      summary: Find messages
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MessagePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-messages
      summary: Get one of the messages by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/message-start-events/search:
    post:
      tags: [search]
      operationId: search-message-start-events
      summary: Find message start events
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageStartSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MessageStartPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/audit-logs/search:
    post:
      tags: [search]
      operationId: search-audit-logs
      summary: Find audit logs
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/AuditLogSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/AuditLogPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/audit-logs/{key}:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: get-audit-logs
      summary: Get one of the audit logs by its key
      responses:
        '200': {description: The item., content: {application/json: {schema: {$ref: '#/components/schemas/AuditLog'}}}}
        default: {$ref: '#/components/responses/Problem'}
components:
  responses:
    Problem:
      description: It was not done, or nobody knows; the title tells programs why and the detail people.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Refused:
      description: The request cannot be read or makes no sense.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Forbidden:
      description: Whoever asks may not do this.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Unknown:
      description: There is nothing with this key or name.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    OtherState:
      description: It is there, but not in a state in which this can be done.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotNow:
      description: There is too much to do, or a partition has no leader. It was not done and can be sent again.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooLate:
      description: There was no answer in time. It may have been done.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  schemas:
    ActivateAdHocActivitiesRequest:
      type: object
      required: [elements]
      properties:
        elements: {type: array, items: {$ref: '#/components/schemas/ElementWithVariables'}}
        cancelRemainingInstances: {type: boolean, description: Whether what is active in it ends}
    ActivateJobsRequest:
      type: object
      required: [type, timeout, maxJobsToActivate]
      properties:
        type: {type: string}
        timeout: {type: integer, format: int64, description: 'How long the jobs are yours, in milliseconds'}
        maxJobsToActivate: {type: integer, format: int32}
        worker: {type: string, description: 'Your name, for people who look'}
        fetchVariable: {type: array, items: {type: string}, description: Which variables to hand out; all if there are none here}
        requestTimeout: {type: integer, format: int64, description: "How long to wait for the first job, in milliseconds; 0 for the server's default, below 0 for not at all"}
        tenantIds: {type: array, items: {type: string}}
        tenantFilter: {type: string, enum: [PROVIDED, ASSIGNED]}
        withLease: {type: [boolean, 'null'], description: 'Gives each job a new lease token. Without it, jobs that have ever had one are left out'}
    ActivatedJob:
      type: object
      required: [type, processDefinitionId, processDefinitionVersion, elementId, customHeaders, worker, retries, deadline, variables, tenantId, jobKey, processInstanceKey, processDefinitionKey, elementInstanceKey, kind, listenerEventType, userTask, tags, rootProcessInstanceKey, priority, businessId, physicalTenantId, jobLeaseToken, leaseToken]
      properties:
        type: {type: string}
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int32}
        elementId: {type: string}
        customHeaders: {type: object, additionalProperties: true}
        worker: {type: string}
        retries: {type: integer, format: int32}
        deadline: {type: integer, format: int64, description: 'Until when it is yours, milliseconds since 1970 in UTC'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
        jobKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        kind: {type: string, enum: [BPMN_ELEMENT, EXECUTION_LISTENER, TASK_LISTENER, AD_HOC_SUB_PROCESS]}
        listenerEventType: {type: string}
        userTask: {oneOf: [{$ref: '#/components/schemas/ActivatedUserTask'}, {type: 'null'}], description: The task that a listener is asked about}
        tags: {type: array, items: {type: string}}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        priority: {type: integer, format: int32}
        businessId: {type: [string, 'null']}
        physicalTenantId: {type: string, example: default}
        jobLeaseToken: {type: [string, 'null'], description: "To be sent with the job's completion, failure or error; null without withLease"}
        leaseToken: {type: [string, 'null'], description: The former name of jobLeaseToken}
    ActivatedJobs:
      type: object
      required: [jobs]
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/ActivatedJob'}, description: None if there was no work in time}
    ActivatedUserTask:
      type: object
      required: [action, assignee, candidateGroups, candidateUsers, changedAttributes, dueDate, followUpDate, formKey, priority, userTaskKey]
      properties:
        action: {type: string}
        assignee: {type: [string, 'null']}
        candidateGroups: {type: array, items: {type: string}}
        candidateUsers: {type: array, items: {type: string}}
        changedAttributes: {type: array, items: {type: string}}
        dueDate: {type: [string, 'null']}
        followUpDate: {type: [string, 'null']}
        formKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        priority: {type: integer, format: int32}
        userTaskKey: {$ref: '#/components/schemas/Key'}
    Activation:
      type: object
      properties:
        elementId: {type: string}
        ancestorElementInstanceKey: {$ref: '#/components/schemas/Key', description: 'In which instance, if there are several'}
        variableInstructions: {type: array, items: {$ref: '#/components/schemas/ScopeVariables'}}
    AssignProcessInstanceBusinessIdRequest:
      type: object
      required: [businessId]
      properties:
        businessId: {type: string, minLength: 1, maxLength: 256}
        operationReference: {type: integer, format: int64}
    AssignTaskRequest:
      type: object
      required: [assignee]
      properties:
        assignee: {type: string}
        allowOverride: {type: boolean, description: Whether it may be taken from somebody else; true if it is not said}
        action: {type: string, description: What listeners are told that it is}
    Authorization:
      type: object
      required: [authorizationKey, ownerId, ownerType, resourceType, resourceId, resourcePropertyName, permissionTypes, predefined]
      properties:
        authorizationKey: {$ref: '#/components/schemas/Key'}
        ownerId: {type: string}
        ownerType: {$ref: '#/components/schemas/OwnerType'}
        resourceType: {$ref: '#/components/schemas/ResourceType'}
        resourceId: {type: [string, 'null'], description: 'An id, or * for all.'}
        resourcePropertyName: {type: [string, 'null'], description: 'On USER_TASK in place of an id: assignee, candidateUsers or candidateGroups.'}
        permissionTypes: {type: array, items: {type: string}, example: [READ_PROCESS_INSTANCE]}
        predefined: {type: boolean, description: Whether it is always there and cannot be changed.}
    AuthorizationCreated:
      type: object
      required: [authorizationKey]
      properties:
        authorizationKey: {$ref: '#/components/schemas/Key'}
    AuthorizationPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Authorization'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    BatchDryRun:
      type: object
      required: [batchOperationType, selectedCount, acceptedCount, refusedCount, completedCount, terminatedCount, withNewIncidentsCount, incompleteCount, effects, refusals]
      properties:
        batchOperationType: {type: string}
        selectedCount: {type: integer, description: Instances that the batch would take}
        acceptedCount: {type: integer}
        refusedCount: {type: integer}
        completedCount: {type: integer, description: Instances that would complete at once}
        terminatedCount: {type: integer, description: 'Instances that would be terminated, at once or after their listeners'}
        withNewIncidentsCount: {type: integer}
        incompleteCount: {type: integer, description: Instances with more steps or effects than a dry run tells}
        effects: {type: array, items: {$ref: '#/components/schemas/EffectCount'}}
        refusals: {type: array, description: The 100 most frequent reasons., items: {$ref: '#/components/schemas/BatchRefusal'}}
    BatchOperationError:
      type: object
      required: [type, message]
      properties:
        type: {type: string}
        message: {type: string}
    BatchRefusal:
      type: object
      required: [reason, message, count, processInstanceKeys]
      properties:
        reason: {type: string}
        message: {type: string, description: With KEY in place of the instance's key}
        count: {type: integer}
        processInstanceKeys: {type: array, items: {$ref: '#/components/schemas/Key'}, description: The first 100}
    BatchSelectionRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'As in the search of process instances. A property that names no value, such as an empty $in, is refused'}
        operationReference: {type: integer, format: int64}
    BroadcastSignal:
      type: object
      required: [tenantId, signalKey]
      properties:
        tenantId: {type: string}
        signalKey: {$ref: '#/components/schemas/Key'}
    BroadcastSignalRequest:
      type: object
      required: [signalName]
      properties:
        signalName: {type: string}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    Broker:
      type: object
      required: [nodeId, brokerId, host, port, partitions, version]
      properties:
        nodeId: {type: integer, format: int32}
        brokerId: {type: string, description: The node id as a text}
        host: {type: string}
        port: {type: integer, format: int32}
        partitions: {type: array, items: {$ref: '#/components/schemas/Partition'}}
        version: {type: string}
    BrokerAddress:
      type: object
      required: [brokerId, host, port, version]
      properties:
        brokerId: {type: string}
        host: {type: string}
        port: {type: integer, format: int32}
        version: {type: string}
    BrokerPartitions:
      type: object
      required: [brokerId, partitions]
      properties:
        brokerId: {type: string}
        partitions: {type: array, items: {$ref: '#/components/schemas/Partition'}}
    CallHierarchyEntry:
      type: object
      required: [processInstanceKey, processDefinitionKey, processDefinitionName]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionName: {type: string}
    ChangeEvent:
      type: object
      required: [isEverything, processInstanceKeys, entities]
      properties:
        isEverything: {type: boolean, description: Anything may have changed.}
        processInstanceKeys: {type: array, items: {type: string}}
        entities: {type: array, items: {type: string}, example: [process-instances, jobs]}
    Cluster:
      type: object
      required: [isHealthy, brokers, partitions, exporters, backups]
      properties:
        isHealthy: {type: boolean, description: 'Whether no broker is UNHEALTHY or AWAY, all partitions are HEALTHY, and no exporter has a problem.'}
        brokers: {type: array, items: {$ref: '#/components/schemas/ClusterBroker'}}
        partitions: {type: array, items: {$ref: '#/components/schemas/ClusterPartition'}}
        exporters: {type: array, description: Each exporter on each partition whose leader has answered., items: {$ref: '#/components/schemas/ClusterExporter'}}
        backups: {$ref: '#/components/schemas/ClusterBackups'}
    ClusterBackup:
      type: object
      required: [backupId, state, sizeInBytes, problem, createdAt]
      properties:
        backupId: {type: string}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        sizeInBytes: {type: integer, format: int64}
        problem: {type: [string, 'null']}
        createdAt: {type: [string, 'null'], format: date-time}
    ClusterBackups:
      type: object
      required: [hasStore, problem, totalItems, items]
      properties:
        hasStore: {type: boolean, description: False if the brokers are known to have none.}
        problem: {type: [string, 'null'], description: Why they cannot be listed.}
        totalItems: {type: integer}
        items: {type: array, description: The newest 20., items: {$ref: '#/components/schemas/ClusterBackup'}}
    ClusterBroker:
      type: object
      required: [nodeId, address, version, health, problems]
      properties:
        nodeId: {type: integer}
        address: {type: [string, 'null'], description: 'Of its Command API. Null, like the version, if this gateway has never seen it.'}
        version: {type: [string, 'null']}
        health: {type: string, enum: [HEALTHY, UNHEALTHY, AWAY, UNKNOWN], description: UNKNOWN if it is of a version that does not tell.}
        problems: {type: array, items: {type: string}}
    ClusterExporter:
      type: object
      required: [exporterId, partitionId, state, position, lag, problem]
      properties:
        exporterId: {type: string}
        partitionId: {type: integer}
        state: {type: string, enum: [EXPORTING, PAUSED, SOFT_PAUSED, DISABLED]}
        position: {type: string, description: Up to which it has acknowledged all records.}
        lag: {type: integer, format: int64, description: How many positions it is behind.}
        problem: {type: [string, 'null'], description: Why it fails.}
    ClusterPartition:
      type: object
      required: [partitionId, health, leader, replicas]
      properties:
        partitionId: {type: integer}
        health: {type: string, enum: [HEALTHY, DEGRADED, UNAVAILABLE], description: 'DEGRADED if a replica is away or not well, UNAVAILABLE without a leader or a majority.'}
        leader: {type: [integer, 'null']}
        replicas: {type: array, items: {$ref: '#/components/schemas/Replica'}}
    ClusterRuntimeBackup:
      type: object
      required: [backupId, state, failureReason, physicalTenants]
      properties:
        backupId: {type: integer, format: int64}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        failureReason: {type: [string, 'null']}
        physicalTenants: {type: array, items: {$ref: '#/components/schemas/PhysicalTenantBackup'}, description: 'One, with physicalTenantId, state, failureReason and details'}
    ClusterStatus:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [HEALTHY, DEGRADED, DOWN]}
    ClusterTopology:
      type: object
      required: [brokers, clusterId, clusterSize, gatewayVersion, physicalTenants]
      properties:
        brokers: {type: array, items: {$ref: '#/components/schemas/BrokerAddress'}}
        clusterId: {type: [string, 'null']}
        clusterSize: {type: integer, format: int32}
        gatewayVersion: {type: string}
        physicalTenants: {type: array, items: {$ref: '#/components/schemas/PhysicalTenantTopology'}}
    ClusterVariableValue:
      type: object
      required: [name, value, scope, tenantId, kind, metadata]
      properties:
        name: {type: string}
        value: {type: string, description: JSON as text}
        scope: {type: string, enum: [GLOBAL, TENANT]}
        tenantId: {type: [string, 'null']}
        kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
        metadata: {type: object, additionalProperties: {type: [string, number]}}
    Comparison:
      description: A value that has to be equal, or an object of operators that all have to hold.
      oneOf: [{type: [string, number, boolean]}, {type: object, properties: {$eq: {}, $neq: {}, $exists: {type: boolean}, $gt: {}, $gte: {}, $lt: {}, $lte: {}, $in: {type: array, items: {}}, $notIn: {type: array, items: {}}, $like: {type: string, description: '* stands for any text, ? for any character'}}}]
    CompleteAnyTaskRequest:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        memberUpdates: {type: array, maxItems: 100, description: 'Sets single members of variables and keeps their other members, also if the variable is masked for the caller', items: {$ref: '#/components/schemas/MemberUpdate'}}
        completedBy: {type: string, maxLength: 256, description: Where nobody signs in; else it is the caller}
        allowOverride: {type: boolean, default: false, description: Also if it is assigned to somebody else}
    CompleteJobRequest:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        result: {$ref: '#/components/schemas/JobResult', description: 'What the worker decides, if it listens to a user task or fills an ad-hoc sub-process'}
        jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
        leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: The former name of jobLeaseToken}
        businessId: {type: [string, 'null'], description: 'Gives the process instance a business id; if it cannot have it, the job is not completed'}
    CompleteTaskRequest:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        action: {type: string}
    ConditionalEvaluation:
      type: object
      required: [conditionalEvaluationKey, tenantId, processInstances]
      properties:
        conditionalEvaluationKey: {$ref: '#/components/schemas/Key'}
        tenantId: {type: string}
        processInstances: {type: array, items: {$ref: '#/components/schemas/StartedInstance'}}
    CorrelateMessageRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        correlationKey: {type: string}
        businessId: {type: string, maxLength: 256, description: Only instances with it take the message; an instance that the message starts gets it}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    CorrelatedMessage:
      type: object
      required: [tenantId, messageKey, processInstanceKey]
      properties:
        tenantId: {type: string}
        messageKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key', description: The first that has taken it}
    CreateClusterVariableRequest:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        value: {description: Any JSON}
        kind: {type: string, enum: [JSON, SECRET_REFERENCE], description: 'With SECRET_REFERENCE, camunda.secrets.NAME in its texts is filled in for workers'}
        metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: To search it by}
    CreateDocumentForTaskRequest:
      type: object
      required: [file]
      properties:
        file: {type: string, format: binary}
        metadata: {$ref: '#/components/schemas/DocumentMetadataRequest'}
    CreateDocumentsRequest:
      type: object
      required: [files]
      properties:
        files: {type: array, maxItems: 128, items: {type: string, format: binary}}
        metadataList: {type: array, items: {$ref: '#/components/schemas/DocumentMetadataRequest'}, description: One for each file}
    CreateProcessInstanceRequest:
      type: object
      properties:
        processDefinitionId: {type: string, description: The id in the model; either this or the key}
        processDefinitionKey: {$ref: '#/components/schemas/Key', description: A certain version}
        processDefinitionVersion: {type: integer, format: int32, description: With the id; without it the newest}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
        awaitCompletion: {type: boolean, description: 'Whether to answer when the instance completes, with its variables'}
        requestTimeout: {type: integer, format: int64, description: 'How long to wait for that, in milliseconds'}
        fetchVariables: {type: array, items: {type: string}, description: Which variables to answer with; all if there are none here}
        startInstructions: {type: array, items: {$ref: '#/components/schemas/StartInstruction'}, description: Where to begin instead of the start event}
        runtimeInstructions: {type: array, items: {$ref: '#/components/schemas/RuntimeInstruction'}, description: Where to end early}
        tags: {type: array, items: {type: string}, description: Up to 10 words that jobs and searches show}
        businessId: {type: string, description: 'What the instance is about, in your words'}
        operationReference: {type: integer, format: int64}
    CreatedBatchOperation:
      type: object
      required: [batchOperationKey, batchOperationType]
      properties:
        batchOperationKey: {$ref: '#/components/schemas/Key'}
        batchOperationType: {type: string}
    CreatedDocuments:
      type: object
      required: [createdDocuments, failedDocuments]
      properties:
        createdDocuments: {type: array, items: {$ref: '#/components/schemas/DocumentReference'}}
        failedDocuments: {type: array, items: {$ref: '#/components/schemas/FailedDocument'}}
    CreatedProcessInstance:
      type: object
      required: [processDefinitionId, processDefinitionVersion, tenantId, variables, processDefinitionKey, processInstanceKey, tags, businessId]
      properties:
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int32}
        tenantId: {type: string}
        variables: {type: object, additionalProperties: true, description: 'Of an instance that was waited for, else empty'}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        tags: {type: array, items: {type: string}}
        businessId: {type: [string, 'null']}
    CurrentUser:
      type: object
      required: [username, displayName, email, clientId, authentication, authorizedComponents, mappingRules, tenants, groups, roles, salesPlanType, c8Links, canLogout]
      properties:
        username: {type: string}
        displayName: {type: [string, 'null']}
        email: {type: [string, 'null']}
        clientId: {type: [string, 'null'], description: The same as the username if the caller is a client.}
        authentication: {type: string, enum: [none, password, token]}
        authorizedComponents: {type: array, items: {type: string}}
        mappingRules: {type: array, items: {type: string}}
        tenants: {type: array, items: {$ref: '#/components/schemas/CurrentUserTenant'}}
        groups: {type: array, items: {type: string}}
        roles: {type: array, items: {type: string}}
        salesPlanType: {type: [string, 'null']}
        c8Links: {type: object, additionalProperties: true}
        canLogout: {type: boolean}
    CurrentUserTenant:
      type: object
      required: [tenantId, name, description]
      properties:
        tenantId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
    DecisionEvaluation:
      type: object
      required: [decisionDefinitionId, decisionDefinitionKey, decisionDefinitionName, decisionDefinitionVersion, decisionEvaluationKey, decisionInstanceKey, decisionRequirementsId, decisionRequirementsKey, failedDecisionDefinitionId, failureMessage, output, tenantId, evaluatedDecisions]
      properties:
        decisionDefinitionId: {type: string}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        decisionDefinitionName: {type: string}
        decisionDefinitionVersion: {type: integer, format: int32}
        decisionEvaluationKey: {$ref: '#/components/schemas/Key'}
        decisionInstanceKey: {$ref: '#/components/schemas/Key'}
        decisionRequirementsId: {type: string}
        decisionRequirementsKey: {$ref: '#/components/schemas/Key'}
        failedDecisionDefinitionId: {type: [string, 'null']}
        failureMessage: {type: [string, 'null']}
        output: {type: string, description: As JSON text}
        tenantId: {type: string}
        evaluatedDecisions: {type: array, items: {$ref: '#/components/schemas/EvaluatedDecision'}}
    DeleteDecisionInstancesRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/DecisionInstanceFilter'}
        operationReference: {type: integer, format: int64, description: A number of yours that records carry}
    DeleteResourceRequest:
      type: object
      properties:
        operationReference: {type: integer, format: int64, description: A number of yours that records carry}
        deleteHistory: {type: boolean, description: 'Also delete the ended instances of the process, or the evaluations of the decisions'}
    DeletedResource:
      type: object
      required: [resourceKey, batchOperation]
      properties:
        resourceKey: {$ref: '#/components/schemas/Key'}
        batchOperation: {oneOf: [{$ref: '#/components/schemas/CreatedBatchOperation'}, {type: 'null'}]}
    DeployRequest:
      type: object
      properties:
        resources: {type: array, items: {type: string, format: binary}, description: 'Files; their names tell what they are: .bpmn, .dmn, .form or any other'}
        tenantId: {type: string}
    Deployed:
      type: object
      description: What became of a file. One of the fields has a value.
      required: [processDefinition, decisionDefinition, decisionRequirements, form, resource]
      properties:
        processDefinition: {oneOf: [{$ref: '#/components/schemas/DeployedProcess'}, {type: 'null'}]}
        decisionDefinition: {oneOf: [{$ref: '#/components/schemas/DeployedDecision'}, {type: 'null'}]}
        decisionRequirements: {oneOf: [{$ref: '#/components/schemas/DeployedDecisionRequirements'}, {type: 'null'}]}
        form: {oneOf: [{$ref: '#/components/schemas/DeployedForm'}, {type: 'null'}]}
        resource: {oneOf: [{$ref: '#/components/schemas/DeployedResource'}, {type: 'null'}]}
    DeployedDecision:
      type: object
      required: [decisionDefinitionId, version, name, tenantId, decisionRequirementsId, decisionDefinitionKey, decisionRequirementsKey]
      properties:
        decisionDefinitionId: {type: string}
        version: {type: integer, format: int32}
        name: {type: string}
        tenantId: {type: string}
        decisionRequirementsId: {type: string}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        decisionRequirementsKey: {$ref: '#/components/schemas/Key'}
    DeployedDecisionRequirements:
      type: object
      required: [decisionRequirementsId, decisionRequirementsName, version, resourceName, tenantId, decisionRequirementsKey]
      properties:
        decisionRequirementsId: {type: string}
        decisionRequirementsName: {type: string}
        version: {type: integer, format: int32}
        resourceName: {type: string}
        tenantId: {type: string}
        decisionRequirementsKey: {$ref: '#/components/schemas/Key'}
    DeployedForm:
      type: object
      required: [formId, version, resourceName, tenantId, formKey]
      properties:
        formId: {type: string}
        version: {type: integer, format: int32}
        resourceName: {type: string}
        tenantId: {type: string}
        formKey: {$ref: '#/components/schemas/Key'}
    DeployedProcess:
      type: object
      required: [processDefinitionId, processDefinitionVersion, resourceName, tenantId, processDefinitionKey]
      properties:
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int32}
        resourceName: {type: string}
        tenantId: {type: string}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
    DeployedResource:
      type: object
      required: [resourceId, version, resourceName, tenantId, resourceKey]
      properties:
        resourceId: {type: string}
        version: {type: integer, format: int32}
        resourceName: {type: string}
        tenantId: {type: string}
        resourceKey: {$ref: '#/components/schemas/Key'}
    Deployment:
      type: object
      required: [deploymentKey, tenantId, deployments]
      properties:
        deploymentKey: {$ref: '#/components/schemas/Key'}
        tenantId: {type: string}
        deployments: {type: array, items: {$ref: '#/components/schemas/Deployed'}}
        warnings: {type: array, description: 'Connectors that nothing serves, and webhooks that cannot work. Missing if there are none.', items: {$ref: '#/components/schemas/DeploymentWarning'}}
    DeploymentWarning:
      type: object
      required: [processDefinitionId, elementId, message]
      properties:
        processDefinitionId: {type: string}
        elementId: {type: string}
        message: {type: string}
    DirectorySearch:
      type: object
      properties:
        filter: {type: object, description: By any field of the items. Authorizations also by the lists resourceIds and resourcePropertyNames., additionalProperties: true}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    DocumentLink:
      type: object
      required: [url, expiresAt]
      properties:
        url: {type: string, format: uri}
        expiresAt: {type: string, format: date-time}
    DocumentMetadata:
      type: object
      required: [contentType, fileName, expiresAt, size, processDefinitionId, processInstanceKey, customProperties]
      properties:
        contentType: {type: string}
        fileName: {type: string}
        expiresAt: {type: [string, 'null'], format: date-time}
        size: {type: integer, format: int64}
        processDefinitionId: {type: [string, 'null']}
        processInstanceKey: {type: [string, 'null']}
        customProperties: {type: object, additionalProperties: true}
    DocumentMetadataRequest:
      type: object
      properties:
        contentType: {type: string}
        fileName: {type: string}
        expiresAt: {type: [string, 'null'], format: date-time}
        size: {type: integer, format: int64}
        processDefinitionId: {type: [string, 'null']}
        processInstanceKey: {type: [string, 'null']}
        customProperties: {type: object, additionalProperties: true}
        tenantId: {type: string, description: 'The one tenant that gets the document. Default: all tenants of the caller, or the tenant of the task'}
    DocumentReference:
      type: object
      required: [camunda.document.type, storeId, documentId, contentHash, metadata]
      properties:
        camunda.document.type: {type: string, enum: [camunda]}
        storeId: {type: string}
        documentId: {type: string}
        contentHash: {type: string}
        metadata: {$ref: '#/components/schemas/DocumentMetadata'}
    DryRun:
      type: object
      required: [processInstanceKey, resultingState, newIncidents, hasMoreSteps, omittedEffects, effects]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        resultingState: {type: string, enum: [ACTIVE, SUSPENDED, TERMINATING, TERMINATED, COMPLETED]}
        newIncidents: {type: integer}
        hasMoreSteps: {type: boolean, description: Whether more than 500 steps would follow. The others were not tried}
        omittedEffects: {type: integer, description: 'How many there are beyond the first 1,000'}
        effects: {type: array, items: {$ref: '#/components/schemas/Effect'}}
    Durations:
      type: object
      required: [instances, versions, elements, isIncomplete, oldestEndDate]
      properties:
        instances: {$ref: '#/components/schemas/TimeFigures'}
        versions: {type: array, description: 'Of the instances of each version that has any figure, the newest first.', items: {$ref: '#/components/schemas/VersionFigures'}}
        elements: {type: array, description: 'Of each element that has any figure, by id. Of a multi-instance activity each item counts.', items: {$ref: '#/components/schemas/ElementFigures'}}
        isIncomplete: {type: boolean, description: Whether a gap of the history overlaps the period.}
        oldestEndDate: {type: [string, 'null'], format: date-time, description: 'The earliest end of an instance that is still kept, of any process.'}
    DurationsRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/TimeFilter'}
    Effect:
      type: object
      required: [subject, action, key, processInstanceKey, elementId]
      properties:
        subject: {$ref: '#/components/schemas/EffectSubject'}
        action: {$ref: '#/components/schemas/EffectAction'}
        key: {type: [string, 'null'], description: Of the subject; null if that does not exist yet}
        processInstanceKey: {type: [string, 'null'], description: Null if that does not exist yet}
        elementId: {type: [string, 'null'], description: 'Of what is migrated, in the target'}
        elementType: {type: string}
        sourceElementId: {type: [string, 'null'], description: Of an element that is migrated}
        jobType: {type: string}
        dueDate: {type: string, format: date-time}
        name: {type: string, description: 'Of a message, signal or variable'}
        correlationKey: {type: string}
        errorType: {type: string}
        errorMessage: {type: string}
    EffectAction:
      type: string
      enum: [MIGRATED, ACTIVATED, COMPLETED, TERMINATING, TERMINATED, CREATED, UPDATED, CANCELED, TRIGGERED, RESOLVED, BROADCAST]
    EffectCount:
      type: object
      required: [subject, action, count]
      properties:
        subject: {$ref: '#/components/schemas/EffectSubject'}
        action: {$ref: '#/components/schemas/EffectAction'}
        count: {type: integer, format: int64}
    EffectSubject:
      type: string
      enum: [ELEMENT, JOB, USER_TASK, TIMER, MESSAGE_SUBSCRIPTION, SIGNAL_SUBSCRIPTION, CONDITIONAL_SUBSCRIPTION, COMPENSATION_SUBSCRIPTION, INCIDENT, VARIABLE, SIGNAL]
    ElementFigures:
      type: object
      description: TimeFigures of one element.
      required: [elementId, completed, canceled, active, incidents, medianMs, p95Ms, maxMs]
      properties:
        elementId: {type: string}
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        active: {type: integer, format: int64}
        incidents: {type: integer, format: int64}
        medianMs: {type: [integer, 'null'], format: int64}
        p95Ms: {type: [integer, 'null'], format: int64}
        maxMs: {type: [integer, 'null'], format: int64}
    ElementStatistics:
      type: object
      required: [elementId, active, canceled, incidents, completed]
      properties:
        elementId: {type: string}
        active: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        incidents: {type: integer, format: int64}
        completed: {type: integer, format: int64}
    ElementStatisticsList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ElementStatistics'}}
    ElementStatisticsRequest:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter'}
    ElementWithVariables:
      type: object
      properties:
        elementId: {type: string}
        variables: {type: object, additionalProperties: true}
    Erasure:
      type: object
      required: [erasedInstances, runningInstances, sharedDocuments, batchOperationKey, erasedDocuments, erasedAt, filesGoneBy]
      properties:
        erasedInstances: {type: integer, description: With the ended ones that they have called.}
        runningInstances: {type: integer, description: Those that the filter finds and that have not ended. They stay.}
        sharedDocuments: {type: integer, description: Those that stay because other instances or cluster variables refer to them.}
        batchOperationKey: {$ref: '#/components/schemas/Key'}
        erasedDocuments: {type: integer}
        erasedAt: {type: string, format: date-time}
        filesGoneBy: {type: string, format: date-time, description: If all brokers run and exporters keep up.}
    ErasureExtent:
      type: object
      required: [erasedInstances, runningInstances, sharedDocuments]
      properties:
        erasedInstances: {type: integer, description: With the ended ones that they have called.}
        runningInstances: {type: integer, description: Those that the filter finds and that have not ended. They stay.}
        sharedDocuments: {type: integer, description: Those that stay because other instances or cluster variables refer to them.}
    ErasureRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: As in the search of process instances. It compares masked variables too}
    ErasureStatus:
      type: object
      required: [erasedAt, filesGoneBy, files, backups, backupsGoneBy, backupsProblem]
      properties:
        erasedAt: {type: [string, 'null'], format: date-time}
        filesGoneBy: {type: [string, 'null'], format: date-time}
        files: {type: array, description: Empty once the values are in no file of any broker., items: {$ref: '#/components/schemas/UnerasedFile'}}
        backups: {type: array, items: {$ref: '#/components/schemas/UnerasedBackup'}}
        backupsGoneBy: {type: [string, 'null'], format: date-time, description: When the schedule will have deleted these.}
        backupsProblem: {type: [string, 'null']}
    ErrorDefinitionStatistics:
      type: object
      required: [processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId, activeInstancesWithErrorCount]
      properties:
        processDefinitionId: {type: string}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionName: {type: [string, 'null']}
        processDefinitionVersion: {type: integer, format: int32}
        tenantId: {type: string}
        activeInstancesWithErrorCount: {type: integer, format: int64}
    ErrorDefinitionStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ErrorDefinitionStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ErrorElementStatistics:
      type: object
      required: [processDefinitionId, tenantId, elementId, elementName, activeInstancesWithErrorCount]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        elementId: {type: string}
        elementName: {type: [string, 'null']}
        activeInstancesWithErrorCount: {type: integer, format: int64}
    ErrorElementStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ErrorElementStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ErrorPatternStatistics:
      type: object
      required: [errorPattern, activeInstancesWithErrorCount]
      properties:
        errorPattern: {type: string}
        activeInstancesWithErrorCount: {type: integer, format: int64}
    ErrorPatternStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ErrorPatternStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ErrorStatistics:
      type: object
      required: [errorHashCode, errorMessage, activeInstancesWithErrorCount]
      properties:
        errorHashCode: {type: integer, format: int64}
        errorMessage: {type: string}
        activeInstancesWithErrorCount: {type: integer, format: int64}
    ErrorStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ErrorStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    EvaluateConditionalsRequest:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        processDefinitionKey: {$ref: '#/components/schemas/Key', description: The only process to look at}
        tenantId: {type: string}
    EvaluateDecisionRequest:
      type: object
      properties:
        decisionDefinitionId: {type: string, description: The newest version; either this or the key}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    EvaluateExpressionRequest:
      type: object
      required: [expression]
      properties:
        expression: {type: string, description: 'With a leading =, as in a model; without one it is a text'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string, description: Whose cluster variables it sees}
        scopeKey: {type: string, description: An active process instance or element instance whose variables it sees}
    EvaluatedDecision:
      type: object
      required: [decisionDefinitionId, decisionDefinitionName, decisionDefinitionVersion, decisionDefinitionType, output, tenantId, matchedRules, evaluatedInputs, decisionDefinitionKey, decisionEvaluationInstanceKey]
      properties:
        decisionDefinitionId: {type: string}
        decisionDefinitionName: {type: string}
        decisionDefinitionVersion: {type: integer, format: int32}
        decisionDefinitionType: {type: string}
        output: {type: string, description: As JSON text}
        tenantId: {type: string}
        matchedRules: {type: array, items: {$ref: '#/components/schemas/MatchedRule'}}
        evaluatedInputs: {type: array, items: {$ref: '#/components/schemas/EvaluatedInput'}}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        decisionEvaluationInstanceKey: {type: string}
    EvaluatedInput:
      type: object
      required: [inputId, inputName, inputValue]
      properties:
        inputId: {type: string}
        inputName: {type: string}
        inputValue: {type: string}
    EvaluatedOutput:
      type: object
      required: [outputId, outputName, outputValue, ruleId, ruleIndex]
      properties:
        outputId: {type: string}
        outputName: {type: string}
        outputValue: {type: string}
        ruleId: {type: string}
        ruleIndex: {type: integer, format: int32}
    ExplainAuthorizationsRequest:
      type: object
      required: [ownerType, ownerId]
      properties:
        ownerType: {$ref: '#/components/schemas/OwnerType'}
        ownerId: {type: string}
        resourceType: {$ref: '#/components/schemas/ResourceType', description: Without it and the permission the reasons are all that the owner has.}
        permissionType: {type: string, example: CANCEL_PROCESS_INSTANCE}
        resourceId: {type: string, description: Without it any resource will do.}
        claims: {type: object, additionalProperties: true, description: Of the token that a user or a client would bring.}
    Explanation:
      type: object
      required: [ownerType, ownerId, groups, roles, mappingRules, tenants, allTenants, allowed, reasons, nearMisses, missing, notes]
      properties:
        ownerType: {type: string}
        ownerId: {type: string}
        groups: {type: array, items: {type: string}}
        roles: {type: array, items: {type: string}}
        mappingRules: {type: array, items: {type: string}}
        tenants: {type: array, items: {type: string}}
        allTenants: {type: boolean}
        allowed: {type: [boolean, 'null'], description: Null if no permission was asked for. Tenants are checked beside it.}
        reasons: {type: array, items: {$ref: '#/components/schemas/ExplanationReason'}}
        nearMisses: {type: array, items: {$ref: '#/components/schemas/ExplanationReason'}, description: 'Of the same resource type, with another id or permission.'}
        missing: {type: [string, 'null']}
        notes: {type: array, items: {type: string}, description: What one of the four roles or the configuration does to the answer.}
    ExplanationLink:
      type: object
      required: [type, id]
      properties:
        type: {$ref: '#/components/schemas/OwnerType'}
        id: {type: string}
    ExplanationReason:
      type: object
      required: [chain, authorization]
      properties:
        chain: {type: array, description: From the one who is asked about to the owner of the authorization., items: {$ref: '#/components/schemas/ExplanationLink'}}
        authorization: {$ref: '#/components/schemas/Authorization'}
    ExportingStatus:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [EXPORTING, PAUSED, SOFT_PAUSED, MIXED]}
    ExpressionEvaluation:
      type: object
      required: [expression, result, referencedSecrets, warnings]
      properties:
        expression: {type: string}
        result: {}
        referencedSecrets: {type: array, items: {$ref: '#/components/schemas/ReferencedSecret'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/ExpressionWarning'}}
    ExpressionWarning:
      type: object
      required: [message]
      properties:
        message: {type: string}
    FailJobRequest:
      type: object
      properties:
        retries: {type: integer, format: int32, description: How often it may be tried again; without any there is an incident}
        errorMessage: {type: string}
        retryBackOff: {type: integer, format: int64, description: 'How long nobody gets it, in milliseconds'}
        variables: {type: object, additionalProperties: true}
        jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
        leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: The former name of jobLeaseToken}
    FailedDocument:
      type: object
      required: [fileName, status, title, detail]
      properties:
        fileName: {type: string}
        status: {type: integer, format: int32}
        title: {type: string}
        detail: {type: string}
    FoundPage:
      type: object
      required: [totalItems, hasMoreTotalItems, startCursor, endCursor]
      properties:
        totalItems: {type: integer, format: int64, description: How many there are on all pages}
        hasMoreTotalItems: {type: boolean, description: Whether there are even more than that}
        startCursor: {type: [string, 'null']}
        endCursor: {type: [string, 'null']}
    GlobalListener:
      type: object
      required: [id, eventTypes, type, retries, afterNonGlobal, priority, source]
      properties:
        id: {type: string}
        eventTypes: {type: array, items: {type: string, enum: [all, creating, assigning, updating, completing, canceling]}}
        type: {type: string, description: Of the jobs that its worker takes.}
        retries: {type: integer}
        afterNonGlobal: {type: boolean, description: Whether it hears after the listeners of the process.}
        priority: {type: integer}
        source: {type: string}
    GlobalListenerPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/GlobalListener'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    GlobalListenerRequest:
      type: object
      required: [eventTypes, type]
      properties:
        id: {type: string}
        eventTypes: {type: array, items: {type: string, enum: [all, creating, assigning, updating, completing, canceling]}}
        type: {type: string, description: Of the jobs that its worker takes.}
        retries: {type: integer}
        afterNonGlobal: {type: boolean, description: Whether it hears after the listeners of the process.}
        priority: {type: integer}
    GlobalListenerSearch:
      type: object
      properties:
        filter: {type: object, additionalProperties: true}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    Group:
      type: object
      required: [groupId, name, description]
      properties:
        groupId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
    GroupChange:
      type: object
      required: [name]
      properties:
        name: {type: string}
        description: {type: [string, 'null']}
    GroupPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Group'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    HistoryGap:
      type: object
      required: [from, to]
      properties:
        from: {type: [string, 'null'], format: date-time, description: Null if it reaches back to the beginning.}
        to: {type: string, format: date-time}
    HistoryStatus:
      type: object
      required: [isComplete, partitions]
      properties:
        isComplete: {type: boolean, description: Whether every partition is READY and has no gap.}
        partitions: {type: array, items: {$ref: '#/components/schemas/PartitionHistory'}}
    ImportMessageRequest:
      type: object
      required: [name, deadline]
      properties:
        name: {type: string}
        correlationKey: {type: string}
        deadline: {type: string, format: date-time, description: Until when it is kept}
        messageId: {type: string, description: Refuses the same message again while the first is kept}
        businessId: {type: string, maxLength: 256}
        processDefinitionIds: {type: array, maxItems: 1000, items: {type: string}, description: 'The processes that have had it, and do not get it again'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    ImportedKey:
      type: object
      required: [kind, id, key]
      properties:
        kind: {type: string, enum: [PROCESS_INSTANCE, ELEMENT_INSTANCE, JOB, USER_TASK, INCIDENT]}
        id: {type: string}
        key: {$ref: '#/components/schemas/Key'}
    IncidentStatisticsRequest:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/IncidentFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    InstanceImport:
      type: object
      required: [instances]
      properties:
        instances: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/RunningInstance'}}
        suspended: {type: boolean, description: 'Installs all of them suspended, or none. Left out, each is as it says'}
        againIfEnded: {type: boolean, description: Installs an instance again whose earlier import has ended}
    InstanceImportFinding:
      type: object
      required: [path, message]
      properties:
        path: {type: string, description: A JSON path into the instance}
        message: {type: string}
    InstanceImportResult:
      type: object
      required: [source, id, status, keys, workedOut, faults]
      properties:
        source: {type: string}
        id: {type: string}
        status: {type: string, enum: [IMPORTED, ALREADY_IMPORTED, IMPORTABLE, REFUSED, FAILED]}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        keys: {type: array, items: {$ref: '#/components/schemas/ImportedKey'}}
        workedOut: {type: array, items: {$ref: '#/components/schemas/InstanceImportFinding'}}
        faults: {type: array, items: {$ref: '#/components/schemas/InstanceImportFinding'}}
    InstanceImportResults:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/InstanceImportResult'}}
    JobChanges:
      type: object
      properties:
        retries: {type: integer, format: int32}
        timeout: {type: integer, format: int64, description: 'From now on, in milliseconds'}
        priority: {type: integer, format: int32, description: Jobs with a higher one are handed out before}
    JobCount:
      type: object
      required: [count, lastUpdatedAt]
      properties:
        count: {type: integer, format: int64}
        lastUpdatedAt: {type: [string, 'null'], format: date-time}
    JobErrorStatistics:
      type: object
      required: [errorCode, errorMessage, workers]
      properties:
        errorCode: {type: [string, 'null']}
        errorMessage: {type: [string, 'null']}
        workers: {type: integer, format: int64}
    JobErrorStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/JobErrorStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    JobFailure:
      type: object
      required: [time, retries, message]
      properties:
        time: {type: string, format: date-time}
        retries: {type: integer, format: int32}
        message: {type: string}
    JobLeaseToken:
      type: [string, 'null']
      description: >-
        That of the job's latest activation, or * to override its lease. A leased job needs it to be completed, failed or to
        throw; an update checks it if it is there
    JobLimit:
      type: object
      description: See JobLimitRequest.
      required: [maxActive, rate, period, key, maxActivePerKey, ratePerKey]
      properties:
        maxActive: {type: [integer, 'null']}
        rate: {type: [integer, 'null']}
        period: {type: integer}
        key: {type: [string, 'null']}
        maxActivePerKey: {type: [integer, 'null']}
        ratePerKey: {type: [integer, 'null']}
    JobLimitRequest:
      type: object
      description: Over the whole cluster. What is left out is not limited.
      properties:
        maxActive: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: How many jobs workers may have at once.}
        rate: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: How many jobs are handed out within any period.}
        period: {type: integer, minimum: 10, maximum: 86400000, default: 1000, description: Milliseconds.}
        key: {type: [string, 'null'], maxLength: 256, description: 'A variable, with dots before members. Its values take turns.'}
        maxActivePerKey: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
        ratePerKey: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
    JobResult:
      type: object
      properties:
        type: {type: string, enum: [userTask, adHocSubProcess]}
        denied: {type: boolean, description: Whether the task must not take its step}
        deniedReason: {type: string}
        corrections: {type: object, additionalProperties: true, description: What the task is to be like instead; assignee and what TaskChanges has}
        activateElements: {type: array, items: {$ref: '#/components/schemas/ElementWithVariables'}, description: What begins in the ad-hoc sub-process}
        isCompletionConditionFulfilled: {type: boolean}
        isCancelRemainingInstances: {type: boolean}
    JobStatistics:
      type: object
      required: [created, completed, failed, isIncomplete]
      properties:
        created: {$ref: '#/components/schemas/JobCount'}
        completed: {$ref: '#/components/schemas/JobCount'}
        failed: {$ref: '#/components/schemas/JobCount'}
        isIncomplete: {type: boolean}
    JobStatisticsFilter:
      type: object
      description: Statistics by worker and by error need a jobType. Only those by error take errorCode and errorMessage.
      required: [from, to]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        jobType: {$ref: '#/components/schemas/Comparison'}
        errorCode: {$ref: '#/components/schemas/Comparison'}
        errorMessage: {$ref: '#/components/schemas/Comparison'}
    JobStatisticsRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/JobStatisticsFilter'}
        page: {$ref: '#/components/schemas/Page'}
    JobTypeSetting:
      type: object
      required: [jobType, tenantId, isPaused, limit, retryPolicy, waiting, active, recent, isHeldBack, heldBackKeys]
      properties:
        jobType: {type: string}
        tenantId: {type: string}
        isPaused: {type: boolean}
        limit: {oneOf: [{$ref: '#/components/schemas/JobLimit'}, {type: 'null'}]}
        retryPolicy: {oneOf: [{$ref: '#/components/schemas/RetryPolicy'}, {type: 'null'}]}
        waiting: {type: integer, description: Jobs that a worker could get but for limits and pauses.}
        active: {type: [integer, 'null'], description: Jobs that workers have; counted only with a limit.}
        recent: {type: [integer, 'null'], description: Jobs handed out within the period; counted only with a rate.}
        isHeldBack: {type: boolean, description: A worker has asked and found the limit reached.}
        heldBackKeys: {type: integer, description: At least so many keys have reached their limit.}
    JobTypeSettings:
      type: object
      required: [isComplete, items, pausedProcesses]
      properties:
        isComplete: {type: boolean, description: False if the counts lack a partition that did not answer.}
        items: {type: array, items: {$ref: '#/components/schemas/JobTypeSetting'}}
        pausedProcesses: {type: array, items: {$ref: '#/components/schemas/PausedProcess'}}
    JobTypeStatistics:
      type: object
      required: [jobType, created, completed, failed, workers]
      properties:
        jobType: {type: string}
        created: {$ref: '#/components/schemas/JobCount'}
        completed: {$ref: '#/components/schemas/JobCount'}
        failed: {$ref: '#/components/schemas/JobCount'}
        workers: {type: integer, format: int64}
    JobTypeStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/JobTypeStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    JobTypeWorkers:
      type: object
      required: [jobType, tenantId, backlog, leased, active, incidents, created, completed, failed, oldestCreationTime, isAskedFor, nearest, pollers]
      properties:
        jobType: {type: string}
        tenantId: {type: string}
        backlog: {type: integer, description: Open jobs that no worker has and no incident holds up.}
        leased: {type: integer, description: Those of the backlog that only workers with leases get.}
        active: {type: integer, description: Jobs that a worker has.}
        incidents: {type: integer, description: Jobs that an incident holds up.}
        created: {type: integer, description: Within the minutes.}
        completed: {type: integer, description: Within the minutes.}
        failed: {type: integer, description: Jobs that a worker has failed within the minutes.}
        oldestCreationTime: {type: [string, 'null'], format: date-time, description: Of the backlog.}
        isAskedFor: {type: boolean, description: 'A poller waits, or was seen in the last minute.'}
        nearest: {oneOf: [{$ref: '#/components/schemas/NearestJobType'}, {type: 'null'}], description: 'For a backlog that nobody asks for, the most similar type that somebody does ask for.'}
        pollers: {type: array, items: {$ref: '#/components/schemas/Poller'}}
    JobWorkerStatistics:
      type: object
      required: [worker, created, completed, failed]
      properties:
        worker: {type: string}
        created: {$ref: '#/components/schemas/JobCount'}
        completed: {$ref: '#/components/schemas/JobCount'}
        failed: {$ref: '#/components/schemas/JobCount'}
    JobWorkerStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/JobWorkerStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    Key:
      type: string
      description: Names one thing in the whole cluster. Requests may have it as a number.
      pattern: '^-?[0-9]+$'
    License:
      type: object
      required: [validLicense, licenseType, isCommercial, expiresAt]
      properties:
        validLicense: {type: boolean}
        licenseType: {type: string}
        isCommercial: {type: boolean}
        expiresAt: {type: [string, 'null'], format: date-time}
    LinkDocumentRequest:
      type: object
      properties:
        timeToLive: {type: integer, format: int64, default: 3600000, description: Milliseconds}
    ListSecretsRequest:
      type: object
      properties:
        tenantId: {type: string, description: 'Whose secrets, if each tenant has its own'}
    Mapping:
      type: object
      properties:
        sourceElementId: {type: string}
        targetElementId: {type: string}
    MappingRule:
      type: object
      required: [mappingRuleId, name, claimName, claimValue]
      properties:
        mappingRuleId: {type: string}
        name: {type: string}
        claimName: {type: string, description: The name of a claim or a JSONPath.}
        claimValue: {type: string}
    MappingRuleChange:
      type: object
      required: [name, claimName, claimValue]
      properties:
        name: {type: string}
        claimName: {type: string, description: The name of a claim or a JSONPath.}
        claimValue: {type: string}
    MappingRulePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MappingRule'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    Masks:
      type: object
      required: [variables, mask, overwrite]
      properties:
        variables: {type: array, items: {type: string}}
        mask: {type: string, description: What stands in the place of a value.}
        overwrite: {type: string, enum: [ALLOW, IGNORE, REJECT], description: What happens to a value that the caller sends for one of these variables.}
    MatchedRule:
      type: object
      required: [ruleId, ruleIndex, evaluatedOutputs]
      properties:
        ruleId: {type: string}
        ruleIndex: {type: integer, format: int32}
        evaluatedOutputs: {type: array, items: {$ref: '#/components/schemas/EvaluatedOutput'}}
    Member:
      type: object
      description: Has the id of its kind.
      properties:
        username: {type: string}
        source: {type: string, enum: [DIRECTORY, FILE], description: What the users file says cannot be changed by calls.}
        clientId: {type: string}
        groupId: {type: string}
    MemberPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Member'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    MemberUpdate:
      type: object
      required: [path, value]
      properties:
        path: {type: array, minItems: 2, maxItems: 32, items: {type: string}, description: "The variable's name, then names of members or indexes of list items, from 0"}
        value: {description: Any JSON value}
    MessageDiagnosis:
      type: object
      required: [message, correlations, nearest]
      properties:
        message: {$ref: '#/components/schemas/Message'}
        correlations: {type: array, items: {$ref: '#/components/schemas/CorrelatedMessageSubscription'}}
        nearest: {oneOf: [{$ref: '#/components/schemas/NearestSubscription'}, {type: 'null'}], description: 'For a message that nobody has had, the most similar subscription or start event.'}
    MessageDifference:
      type: object
      required: [kind, text]
      properties:
        kind: {type: string, enum: [NAME, NAME_CASE, NAME_BLANKS, CORRELATION_KEY, CORRELATION_KEY_CASE, CORRELATION_KEY_BLANKS, TENANT, TOO_EARLY, TOO_LATE, NOT_READY, INSTANCE_RUNNING, BUSINESS_ID, BUSINESS_ID_IN_USE]}
        text: {type: string}
    MessageSubscriptionStatisticsRequest:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/MessageSubscriptionFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    MigrateManyRequest:
      type: object
      required: [filter, migrationPlan]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'As in the search of process instances. A property that names no value, such as an empty $in, is refused'}
        migrationPlan: {$ref: '#/components/schemas/MigrationPlan'}
        operationReference: {type: integer, format: int64}
    MigrateProcessInstanceRequest:
      type: object
      required: [targetProcessDefinitionKey, mappingInstructions]
      properties:
        targetProcessDefinitionKey: {$ref: '#/components/schemas/Key'}
        mappingInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
        operationReference: {type: integer, format: int64}
    MigrationPlan:
      type: object
      required: [targetProcessDefinitionKey, mappingInstructions]
      properties:
        targetProcessDefinitionKey: {$ref: '#/components/schemas/Key'}
        mappingInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
    ModifyManyRequest:
      type: object
      required: [filter, moveInstructions]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'As in the search of process instances. A property that names no value, such as an empty $in, is refused'}
        moveInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
        operationReference: {type: integer, format: int64}
    ModifyProcessInstanceRequest:
      type: object
      properties:
        activateInstructions: {type: array, items: {$ref: '#/components/schemas/Activation'}}
        terminateInstructions: {type: array, items: {$ref: '#/components/schemas/Termination'}}
        moveInstructions: {type: array, items: {$ref: '#/components/schemas/Move'}}
        operationReference: {type: integer, format: int64}
    Move:
      type: object
      properties:
        sourceElementInstruction: {$ref: '#/components/schemas/MoveSource', description: 'What ends: sourceType byId with sourceElementId, or byKey with sourceElementInstanceKey'}
        targetElementId: {type: string, description: What begins for each}
        ancestorScopeInstruction: {$ref: '#/components/schemas/MoveScope', description: 'Where: ancestorScopeType direct with ancestorElementInstanceKey, inferred or sourceParent'}
        variableInstructions: {type: array, items: {$ref: '#/components/schemas/ScopeVariables'}}
    MoveScope:
      type: object
      required: [ancestorScopeType]
      properties:
        ancestorScopeType: {type: string, enum: [direct, inferred, sourceParent]}
        ancestorElementInstanceKey: {$ref: '#/components/schemas/Key'}
    MoveSource:
      type: object
      required: [sourceType]
      properties:
        sourceType: {type: string, enum: [byId, byKey]}
        sourceElementId: {type: string}
        sourceElementInstanceKey: {$ref: '#/components/schemas/Key'}
    NearestJobType:
      type: object
      required: [jobType, tenantId, likeness]
      properties:
        jobType: {type: string}
        tenantId: {type: string}
        likeness: {type: string, enum: [SAME, BLANKS, CASE, SPELLING, OTHER]}
    NearestSubscription:
      type: object
      required: [messageName, correlationKey, tenantId, processDefinitionId, elementId, processInstanceKey, differences]
      properties:
        messageName: {type: string}
        correlationKey: {type: [string, 'null'], description: Null for a start event.}
        tenantId: {type: string}
        processDefinitionId: {type: string}
        elementId: {type: string}
        processInstanceKey: {type: [string, 'null'], description: Null for a start event.}
        differences: {type: array, items: {$ref: '#/components/schemas/MessageDifference'}}
    NewAuthorization:
      type: object
      required: [ownerId, ownerType, resourceType, permissionTypes]
      properties:
        ownerId: {type: string}
        ownerType: {$ref: '#/components/schemas/OwnerType'}
        resourceType: {$ref: '#/components/schemas/ResourceType'}
        resourceId: {type: [string, 'null'], description: 'An id, or * for all.'}
        resourcePropertyName: {type: [string, 'null'], description: 'On USER_TASK in place of an id: assignee, candidateUsers or candidateGroups.'}
        permissionTypes: {type: array, items: {type: string}, example: [READ_PROCESS_INSTANCE]}
    NewGroup:
      type: object
      required: [groupId, name]
      properties:
        groupId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
    NewMappingRule:
      type: object
      required: [mappingRuleId, name, claimName, claimValue]
      properties:
        mappingRuleId: {type: string}
        name: {type: string}
        claimName: {type: string, description: The name of a claim or a JSONPath.}
        claimValue: {type: string}
    NewRole:
      type: object
      required: [roleId, name]
      properties:
        roleId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
    NewTenant:
      type: object
      required: [tenantId, name]
      properties:
        tenantId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
    NewUser:
      type: object
      required: [username, password]
      properties:
        username: {type: string}
        password: {type: string, format: password, maxLength: 1024}
        name: {type: string}
        email: {type: string}
    OperationReferenceRequest:
      type: object
      properties:
        operationReference: {type: integer, format: int64}
    OwnerType:
      type: string
      enum: [USER, CLIENT, GROUP, ROLE, MAPPING_RULE]
    Page:
      type: object
      description: Which part of what was found. Either an offset or a cursor of an earlier answer.
      properties:
        limit: {type: integer, minimum: 1, maximum: 10000, default: 100}
        from: {type: integer, minimum: 0}
        after: {type: string, description: The endCursor of the page before}
        before: {type: string, description: The startCursor of the page behind}
    Partition:
      type: object
      required: [partitionId, role, health, state]
      properties:
        partitionId: {type: integer, format: int32}
        role: {type: string, enum: [leader, follower, inactive]}
        health: {type: string, enum: [healthy, unhealthy, dead]}
        state: {type: string, enum: [active, joining, leaving]}
    PartitionBackup:
      type: object
      required: [partitionId, state, failureReason, createdAt, lastUpdatedAt, snapshotId, checkpointPosition, brokerId, brokerVersion, firstLogPosition]
      properties:
        partitionId: {type: integer, format: int32}
        state: {type: string}
        failureReason: {type: [string, 'null']}
        createdAt: {type: [string, 'null'], format: date-time}
        lastUpdatedAt: {type: [string, 'null'], format: date-time}
        snapshotId: {type: [string, 'null']}
        checkpointPosition: {type: [integer, 'null'], format: int64}
        brokerId: {type: [integer, 'null'], format: int32}
        brokerVersion: {type: [string, 'null']}
        firstLogPosition: {type: [integer, 'null'], format: int64}
    PartitionHistory:
      type: object
      required: [partitionId, state, gaps]
      properties:
        partitionId: {type: integer}
        state: {type: string, enum: [DISABLED, OPENING, READY, INCOMPLETE, RECOVERING, REBUILDING, FAILING], description: Searches are answered in READY.}
        gaps: {type: array, items: {$ref: '#/components/schemas/HistoryGap'}}
    PauseStartTimersRequest:
      type: object
      required: [processDefinitionId]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        evenIfNotDeployed: {type: boolean, default: false, description: For a process that is yet to be deployed}
    PausedProcess:
      type: object
      required: [processDefinitionId, tenantId]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
    PhysicalTenantBackup:
      type: object
      required: [physicalTenantId, state, failureReason, details]
      properties:
        physicalTenantId: {type: string}
        state: {type: string}
        failureReason: {type: [string, 'null']}
        details: {type: array, items: {$ref: '#/components/schemas/PartitionBackup'}}
    PhysicalTenantTopology:
      type: object
      required: [physicalTenantId, partitionsCount, replicationFactor, lastCompletedChangeId, brokers]
      properties:
        physicalTenantId: {type: string}
        partitionsCount: {type: integer, format: int32}
        replicationFactor: {type: integer, format: int32}
        lastCompletedChangeId: {type: string}
        brokers: {type: array, items: {$ref: '#/components/schemas/BrokerPartitions'}}
    PinClockRequest:
      type: object
      required: [timestamp]
      properties:
        timestamp: {type: integer, format: int64, description: Milliseconds since 1970 in UTC}
    Poller:
      type: object
      required: [worker, kind, open, lastSeen]
      properties:
        worker: {type: string}
        kind: {type: string, enum: [POLL, STREAM]}
        open: {type: integer, description: Requests or streams that wait just now.}
        lastSeen: {type: string, format: date-time}
    Problem:
      type: object
      required: [type, title, status, detail, instance]
      properties:
        type: {type: string}
        title: {type: string, description: A word for programs}
        status: {type: integer, format: int32}
        detail: {type: string, description: What was expected and what came}
        instance: {type: string, description: Which request}
    ProcessInstanceStatisticsRequest:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    ProcessStatistics:
      type: object
      required: [processDefinitionId, tenantId, latestProcessDefinitionName, hasMultipleVersions, activeInstancesWithoutIncidentCount, activeInstancesWithIncidentCount]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        latestProcessDefinitionName: {type: [string, 'null']}
        hasMultipleVersions: {type: boolean}
        activeInstancesWithoutIncidentCount: {type: integer, format: int64}
        activeInstancesWithIncidentCount: {type: integer, format: int64}
    ProcessStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProcessStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    PublishMessageRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        correlationKey: {type: string, description: Whom it is for; empty for a message that starts processes}
        timeToLive: {type: integer, format: int64, description: 'How long it is kept, in milliseconds'}
        messageId: {type: string, description: Refuses the same message again while the first is kept}
        businessId: {type: string, maxLength: 256, description: Only instances with it take the message; an instance that the message starts gets it}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    PublishedMessage:
      type: object
      required: [tenantId, messageKey]
      properties:
        tenantId: {type: string}
        messageKey: {$ref: '#/components/schemas/Key'}
    ReferencedSecret:
      type: object
      required: [storeId, secretName]
      properties:
        storeId: {type: string}
        secretName: {type: string}
    Replica:
      type: object
      required: [nodeId, role, isHealthy, position, history]
      properties:
        nodeId: {type: integer}
        role: {type: string, enum: [LEADER, FOLLOWER, INACTIVE, AWAY]}
        isHealthy: {type: boolean}
        position: {type: [string, 'null'], description: Of the last record that it has processed.}
        history: {oneOf: [{$ref: '#/components/schemas/ReplicaHistory'}, {type: 'null'}]}
    ReplicaHistory:
      type: object
      required: [state, problem, gaps]
      properties:
        state: {type: string, enum: [DISABLED, OPENING, READY, INCOMPLETE, RECOVERING, REBUILDING, FAILING]}
        problem: {type: [string, 'null']}
        gaps: {type: array, items: {$ref: '#/components/schemas/HistoryGap'}}
    RescheduleTimerRequest:
      type: object
      properties:
        dueDate: {type: string, format: date-time, description: The new date; one that is past fires at once. Either this or shiftBy}
        shiftBy: {type: string, description: 'Added to the date that it has, in ISO 8601 days to seconds: P2D, -PT30M'}
        operationReference: {type: integer, format: int64}
    RescheduleTimersRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/TimerFilter', description: 'As in the search of timers. A property that names no value, such as an empty $in, is refused'}
        dueDate: {type: string, format: date-time, description: The new date; one that is past fires at once. Either this or shiftBy}
        shiftBy: {type: string, description: 'Added to the date that it has, in ISO 8601 days to seconds: P2D, -PT30M'}
        operationReference: {type: integer, format: int64}
    RescheduledTimer:
      type: object
      required: [timerKey]
      properties:
        timerKey: {$ref: '#/components/schemas/Key'}
    ResolveSecretsRequest:
      type: object
      required: [references]
      properties:
        references: {type: array, maxItems: 20, items: {type: string}, description: Each as camunda.secrets.NAME}
        tenantId: {type: string, description: 'Whose secrets, if each tenant has its own'}
    ResolvedSecret:
      type: object
      required: [reference, value]
      properties:
        reference: {type: string}
        value: {type: string}
    ResolvedSecrets:
      type: object
      required: [resolved, errors]
      properties:
        resolved: {type: array, items: {$ref: '#/components/schemas/ResolvedSecret'}}
        errors: {type: array, items: {$ref: '#/components/schemas/SecretError'}}
    ResourceType:
      type: string
      enum: [PROCESS_DEFINITION, USER_TASK, DECISION_DEFINITION, DECISION_REQUIREMENTS_DEFINITION, RESOURCE, MESSAGE, BATCH, USER, GROUP, ROLE, TENANT, MAPPING_RULE, AUTHORIZATION, CLUSTER_VARIABLE, DOCUMENT, EXPRESSION, GLOBAL_LISTENER, SYSTEM, AUDIT_LOG, COMPONENT, SECRET, BACKUP, PERSONAL_DATA, EXPORTER]
    Restart:
      type: object
      required: [endedProcessInstanceKey, status]
      properties:
        endedProcessInstanceKey: {$ref: '#/components/schemas/Key'}
        status: {type: string, enum: [RESTARTED, ALREADY_RESTARTED, REFUSED, FAILED], description: After FAILED the call can be repeated.}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        message: {type: string}
    RestartInstanceRequest:
      type: object
      properties:
        startInstructions: {type: array, items: {$ref: '#/components/schemas/StartInstruction'}, description: Where to begin. Without any it is where the ended instance began.}
        processDefinitionVersion: {type: integer, description: '-1 is the newest. Without it, that of the ended instance.'}
        variables: {type: object, additionalProperties: true, description: They take the place of those with the same names.}
        again: {type: boolean, description: Also if the history knows a restart of it.}
    RestartManyRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: As in the search of process instances}
        startInstructions: {type: array, items: {$ref: '#/components/schemas/StartInstruction'}, description: Where to begin. Without any it is where the ended instance began.}
        processDefinitionVersion: {type: integer, description: '-1 is the newest. Without it, that of the ended instance.'}
        variables: {type: object, additionalProperties: true, description: They take the place of those with the same names.}
        again: {type: boolean, description: Also if the history knows a restart of it.}
    Restarts:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/Restart'}}
    ResumeStartTimersRequest:
      type: object
      required: [processDefinitionId]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        catchUp: {type: boolean, default: false, description: A timer that has missed dates fires once; else they are skipped}
    RetryPolicy:
      type: object
      description: See RetryPolicyRequest.
      required: [backoff, multiplier, maxBackoff, jitter, noRetryOn]
      properties:
        backoff: {type: [string, 'null']}
        multiplier: {type: number}
        maxBackoff: {type: [string, 'null']}
        jitter: {type: number}
        noRetryOn: {type: array, items: {type: string, maxLength: 256}}
    RetryPolicyRequest:
      type: object
      description: It needs backoff, noRetryOn or both. Durations are ISO 8601, of 365 days at most.
      properties:
        backoff: {type: [string, 'null'], description: 'After the first failure; or several with commas between, for the first, the second and so on.'}
        multiplier: {type: number, minimum: 1, maximum: 100, default: 1, description: By which the last back-off grows with each further failure.}
        maxBackoff: {type: [string, 'null']}
        jitter: {type: number, minimum: 0, maximum: 1, default: 0, description: The share of a back-off that may be taken off at random.}
        noRetryOn: {type: array, maxItems: 32, items: {type: string, maxLength: 256}, description: A failure whose message has one of these texts is an incident at once.}
    Role:
      type: object
      required: [roleId, name, description, predefined]
      properties:
        roleId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
        predefined: {type: boolean, description: Whether it is always there and cannot be changed.}
    RoleChange:
      type: object
      required: [name]
      properties:
        name: {type: string}
        description: {type: [string, 'null']}
    RolePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Role'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    RunningInstance:
      type: object
      description: A root instance with those it has called. The manual's page instance-format.md has all members.
      required: [formatVersion, source, id, process]
      additionalProperties: true
      properties:
        formatVersion: {type: integer, format: int32}
        source: {type: string, maxLength: 256}
        id: {type: string, maxLength: 256}
        process: {type: object, additionalProperties: true}
    RuntimeBackup:
      type: object
      required: [backupId, state, failureReason, details]
      properties:
        backupId: {type: integer, format: int64}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        failureReason: {type: [string, 'null']}
        details: {type: array, items: {$ref: '#/components/schemas/PartitionBackup'}, description: One for each partition}
    RuntimeInstruction:
      type: object
      properties:
        type: {type: string, enum: [TERMINATE_PROCESS_INSTANCE]}
        afterElementId: {type: string}
    ScopeVariables:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        scopeId: {type: string, description: The element whose instance gets them; none for the process instance}
    SecretError:
      type: object
      required: [reference, code, message]
      properties:
        reference: {type: string}
        code: {type: string, enum: [NOT_FOUND, ACCESS_DENIED, INVALID_REFERENCE, UNREADABLE]}
        message: {type: string}
    SecretReferences:
      type: object
      required: [references]
      properties:
        references: {type: array, items: {type: string}}
    SequenceFlows:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SequenceFlow'}}
    SetVariablesRequest:
      type: object
      required: [variables]
      properties:
        variables: {type: object, additionalProperties: true}
        local: {type: boolean, description: 'Whether to set them in this very scope; else each where it is already, or in the process instance'}
        operationReference: {type: integer, format: int64}
    SortOrder:
      type: object
      required: [field]
      properties:
        field: {type: string}
        order: {type: string, enum: [ASC, DESC]}
    StartInstruction:
      type: object
      required: [elementId]
      properties:
        elementId: {type: string}
    StartedInstance:
      type: object
      required: [processDefinitionKey, processInstanceKey]
      properties:
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
    SubscriptionStatistics:
      type: object
      required: [processDefinitionId, tenantId, processDefinitionKey, processInstancesWithActiveSubscriptions, activeSubscriptions]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processInstancesWithActiveSubscriptions: {type: integer, format: int64}
        activeSubscriptions: {type: integer, format: int64}
    SubscriptionStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SubscriptionStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    TakeBackupRequest:
      type: object
      required: [backupId]
      properties:
        backupId: {type: integer, format: int64, minimum: 1, description: Higher than that of any backup before}
    TaskAction:
      type: string
      enum: [CLAIM, COMPLETE, CLAIM_AND_COMPLETE, UPDATE]
    TaskChanges:
      type: object
      properties:
        dueDate: {type: string, description: Empty for none}
        followUpDate: {type: string}
        candidateUsers: {type: array, items: {type: string}, description: An empty list for none}
        candidateGroups: {type: array, items: {type: string}}
        priority: {type: integer, format: int32, description: '0 to 100'}
    TaskDocumentation:
      type: object
      required: [documentation]
      properties:
        documentation: {type: [string, 'null']}
    TaskForm:
      type: object
      required: [formKey, formId, version, tenantId, schema]
      properties:
        formKey: {type: [string, 'null'], description: None if the form is embedded in the model}
        formId: {type: string}
        version: {type: integer, description: That of the process if the form is embedded}
        tenantId: {type: string}
        schema: {type: string}
    TaskVariable:
      type: object
      required: [userTaskKey, name, value, isTruncated]
      properties:
        userTaskKey: {$ref: '#/components/schemas/Key'}
        name: {type: string}
        value: {type: string, description: JSON as text}
        isTruncated: {type: boolean}
    TaskVariables:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/TaskVariable'}}
    Tenant:
      type: object
      required: [tenantId, name, description, predefined, source]
      properties:
        tenantId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
        predefined: {type: boolean, description: Whether it is always there and cannot be changed.}
        source: {type: string, enum: [DIRECTORY, IN_USE], description: "IN_USE if nobody has created it, but it has processes or is the caller's."}
    TenantChange:
      type: object
      required: [name]
      properties:
        name: {type: string}
        description: {type: [string, 'null']}
    TenantPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Tenant'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    TenantUsage:
      type: object
      required: [processInstances, decisionInstances, assignees]
      properties:
        processInstances: {type: integer, format: int64}
        decisionInstances: {type: integer, format: int64}
        assignees: {type: integer, format: int64}
    Termination:
      type: object
      properties:
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string, description: Ends all instances of the element}
    Throughput:
      type: object
      required: [bucketMs, buckets, isIncomplete, oldestEndDate]
      properties:
        bucketMs: {type: integer, format: int64}
        buckets: {type: array, description: "From the period's start on, empty ones too. The last ends with the period.", items: {$ref: '#/components/schemas/ThroughputBucket'}}
        isIncomplete: {type: boolean, description: Whether a gap of the history overlaps the period.}
        oldestEndDate: {type: [string, 'null'], format: date-time, description: 'The earliest end of an instance that is still kept, of any process.'}
    ThroughputBucket:
      type: object
      required: [from, started, completed, canceled, incidents]
      properties:
        from: {type: string, format: date-time}
        started: {type: integer, format: int64}
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        incidents: {type: integer, format: int64}
    ThroughputRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/TimeFilter'}
        bucketMs: {type: integer, format: int64, description: 'How wide a bucket is; more than 1,000 buckets are refused. Without it a round width that gives at most 100.'}
    ThrowJobErrorRequest:
      type: object
      required: [errorCode]
      properties:
        errorCode: {type: string}
        errorMessage: {type: string}
        variables: {type: object, additionalProperties: true}
        jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
        leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: The former name of jobLeaseToken}
    TimeFigures:
      type: object
      description: >-
        Durations are of the completed ones, by nearest rank, and null if there are none. They are exact below 100 ms, and
        beyond that rounded down by at most 2.5 %.
      required: [completed, canceled, active, incidents, medianMs, p95Ms, maxMs]
      properties:
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        active: {type: integer, format: int64, description: 'How many there are now, whatever the period.'}
        incidents: {type: integer, format: int64, description: 'Raised in the period, resolved or not.'}
        medianMs: {type: [integer, 'null'], format: int64}
        p95Ms: {type: [integer, 'null'], format: int64}
        maxMs: {type: [integer, 'null'], format: int64}
    TimeFilter:
      type: object
      required: [from, to]
      properties:
        from: {type: string, format: date-time, description: Included.}
        to: {type: string, format: date-time, description: Not included.}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, description: One version.}
        tenantId: {type: string}
    Topology:
      type: object
      required: [brokers, clusterId, clusterSize, partitionsCount, replicationFactor, gatewayVersion, lastCompletedChangeId]
      properties:
        brokers: {type: array, items: {$ref: '#/components/schemas/Broker'}}
        clusterId: {type: [string, 'null']}
        clusterSize: {type: integer, format: int32}
        partitionsCount: {type: integer, format: int32}
        replicationFactor: {type: integer, format: int32}
        gatewayVersion: {type: string, description: 'The version of the API, such as 8.10.0'}
        lastCompletedChangeId: {type: string, description: A number that grows when tests empty the cluster}
    Trace:
      type: object
      required: [traceId, url]
      properties:
        traceId: {type: [string, 'null'], description: '32 hex digits'}
        url: {type: [string, 'null'], description: By skep.tracing.link; null without that}
    TriggerTimersRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/TimerFilter', description: 'As in the search of timers. A property that names no value, such as an empty $in, is refused'}
        operationReference: {type: integer, format: int64}
    TriggeredBackup:
      type: object
      required: [backupId]
      properties:
        backupId: {type: integer, format: int64}
    TriggeredClusterBackup:
      type: object
      required: [physicalTenants]
      properties:
        physicalTenants: {type: array, items: {$ref: '#/components/schemas/TriggeredPhysicalTenantBackup'}}
    TriggeredPhysicalTenantBackup:
      type: object
      required: [physicalTenantId, backupId, outcome, reason]
      properties:
        physicalTenantId: {type: string}
        backupId: {type: integer, format: int64}
        outcome: {type: string}
        reason: {type: [string, 'null']}
    TriggeredTimer:
      type: object
      required: [processInstanceKey]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
    UnerasedBackup:
      type: object
      required: [backupId]
      properties:
        backupId: {type: integer, format: int64}
    UnerasedFile:
      type: object
      required: [brokerId, partitionId, what]
      properties:
        brokerId: {type: integer}
        partitionId: {type: integer}
        what: {type: string}
    UpdateClusterVariableRequest:
      type: object
      properties:
        value: {description: Any JSON}
        metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: Replaces all that it has; without it they stay}
    UpdateJobRequest:
      type: object
      required: [changeset]
      properties:
        changeset: {$ref: '#/components/schemas/JobChanges'}
        jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
        leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: The former name of jobLeaseToken}
        operationReference: {type: integer, format: int64}
    UpdateJobsRequest:
      type: object
      required: [filter, changeset]
      properties:
        filter: {$ref: '#/components/schemas/JobFilter', description: 'As in the search of jobs. A property that names no value, such as an empty $in, is refused'}
        changeset: {$ref: '#/components/schemas/JobChanges'}
        operationReference: {type: integer, format: int64}
    UpdateTaskRequest:
      type: object
      properties:
        changeset: {$ref: '#/components/schemas/TaskChanges'}
        action: {type: string}
    UsageMetrics:
      type: object
      required: [processInstances, decisionInstances, assignees, activeTenants, tenants]
      properties:
        processInstances: {type: integer, format: int64}
        decisionInstances: {type: integer, format: int64}
        assignees: {type: integer, format: int64}
        activeTenants: {type: integer, format: int64}
        tenants: {type: object, additionalProperties: {$ref: '#/components/schemas/TenantUsage'}}
    User:
      type: object
      required: [username, name, email, source]
      properties:
        username: {type: string}
        name: {type: [string, 'null']}
        email: {type: [string, 'null']}
        source: {type: string, enum: [DIRECTORY, FILE], description: What the users file says cannot be changed by calls.}
    UserChange:
      type: object
      description: What is left out stays, and so does the password if it is blank.
      properties:
        password: {type: string, format: password, maxLength: 1024}
        name: {type: string}
        email: {type: string}
    UserPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/User'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    VariableComparison:
      type: object
      description: Either the name of a variable, or the path to one of its members, with dots. Values are JSON as text.
      properties:
        name: {type: string}
        path: {type: string}
        value: {$ref: '#/components/schemas/Comparison'}
    VariableName:
      type: object
      required: [name]
      properties:
        name: {type: string}
    VariableNamePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/VariableName'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    VariableStatisticsRequest:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/VariableFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    VariablesOfTasksRequest:
      type: object
      required: [userTaskKeys, names]
      properties:
        userTaskKeys: {type: array, maxItems: 100, items: {type: string}}
        names: {type: array, maxItems: 10, items: {type: string}}
    VersionFigures:
      type: object
      description: TimeFigures of one version.
      required: [processDefinitionKey, version, tenantId, completed, canceled, active, incidents, medianMs, p95Ms, maxMs]
      properties:
        processDefinitionKey: {type: string}
        version: {type: [integer, 'null']}
        tenantId: {type: [string, 'null']}
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        active: {type: integer, format: int64}
        incidents: {type: integer, format: int64}
        medianMs: {type: [integer, 'null'], format: int64}
        p95Ms: {type: [integer, 'null'], format: int64}
        maxMs: {type: [integer, 'null'], format: int64}
    VersionStatistics:
      type: object
      required: [processDefinitionId, tenantId, processDefinitionVersion, processDefinitionKey, processDefinitionName, activeInstancesWithoutIncidentCount, activeInstancesWithIncidentCount]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        processDefinitionVersion: {type: integer, format: int32}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionName: {type: [string, 'null']}
        activeInstancesWithoutIncidentCount: {type: integer, format: int64}
        activeInstancesWithIncidentCount: {type: integer, format: int64}
    VersionStatisticsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/VersionStatistics'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    WaitStateDetails:
      type: object
      description: The waitStateType determines which other properties are present.
      required: [waitStateType]
      properties:
        waitStateType: {type: string}
        jobKey: {$ref: '#/components/schemas/Key'}
        jobType: {type: string}
        jobKind: {type: string}
        listenerEventType: {type: [string, 'null']}
        retries: {type: integer, format: int32}
        taskKey: {$ref: '#/components/schemas/Key'}
        dueDate: {description: 'Of a timer: milliseconds since 1970. Of a user task: ISO 8601 or null.'}
        repetitions: {type: integer, format: int32}
        messageName: {type: string}
        correlationKey: {type: [string, 'null']}
        signalName: {type: string}
        expression: {type: string}
        events: {type: array, items: {type: string}}
    WaitStateStatistics:
      type: object
      required: [elementId, waitingCount]
      properties:
        elementId: {type: string}
        waitingCount: {type: integer, format: int64}
    WaitStateStatisticsList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/WaitStateStatistics'}}
    Webhook:
      type: object
      required: [context, url, state, problem, methods, authentication, isSigned, processDefinitionId, processDefinitionVersion, processDefinitionKey, elementId, tenantId]
      properties:
        context: {type: string}
        url: {type: string}
        state: {type: string, enum: [LISTENING, BROKEN, CONTEXT_TAKEN]}
        problem: {type: [string, 'null'], description: Why it does not listen.}
        methods: {type: array, items: {type: string}}
        authentication: {type: [string, 'null'], enum: [NONE, BASIC, APIKEY, JWT, null], description: Null if the properties cannot be read.}
        isSigned: {type: boolean, description: Whether requests need an HMAC.}
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string}
        tenantId: {type: string}
    Webhooks:
      type: object
      required: [isEnabled, items]
      properties:
        isEnabled: {type: boolean, description: 'Whether this gateway serves webhooks. If not, there are no items.'}
        items: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
    Workers:
      type: object
      required: [minutes, isComplete, items]
      properties:
        minutes: {type: integer}
        isComplete: {type: boolean, description: False if somebody may ask for jobs who is not named.}
        items: {type: array, items: {$ref: '#/components/schemas/JobTypeWorkers'}}
    # Generated from domain/view by SearchSchemasTest with -Dreference.write=true. Edit nothing below, except to remove null from a type.
    ProcessInstance:
      type: object
      required: [processInstanceKey, processDefinitionId, processDefinitionName, processDefinitionVersion, processDefinitionVersionTag, processDefinitionKey, parentProcessInstanceKey, parentElementInstanceKey, rootProcessInstanceKey, startDate, endDate, state, hasIncident, tenantId, businessId, tags, duration, suspendedDate, traceId, importSource, importId]
      properties:
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        processDefinitionName: {type: [string, 'null']}
        processDefinitionVersion: {type: integer, format: int64}
        processDefinitionVersionTag: {type: [string, 'null']}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        parentProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        parentElementInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        startDate: {type: [string, 'null'], format: date-time}
        endDate: {type: [string, 'null'], format: date-time}
        state: {type: string, enum: [ACTIVE, COMPLETED, TERMINATED, SUSPENDED]}
        hasIncident: {type: boolean}
        tenantId: {type: string}
        businessId: {type: [string, 'null']}
        tags: {type: array, items: {type: string}}
        duration: {type: [integer, 'null'], format: int64}
        suspendedDate: {type: [string, 'null'], format: date-time}
        traceId: {type: [string, 'null']}
        importSource: {type: [string, 'null']}
        importId: {type: [string, 'null']}
    ProcessInstancePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProcessInstance'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ProcessInstanceSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/ProcessInstanceSort'}}
        page: {$ref: '#/components/schemas/Page'}
    ProcessInstanceSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [processInstanceKey, processDefinitionId, processDefinitionName, processDefinitionVersion, processDefinitionVersionTag, processDefinitionKey, parentProcessInstanceKey, parentElementInstanceKey, startDate, endDate, state, hasIncident, tenantId, businessId, duration, suspendedDate]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    ProcessInstanceFilter:
      type: object
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionName: {$ref: '#/components/schemas/Comparison'}
        processDefinitionVersion: {$ref: '#/components/schemas/Comparison'}
        processDefinitionVersionTag: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        parentProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        parentElementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        startDate: {$ref: '#/components/schemas/Comparison'}
        endDate: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        hasIncident: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        tags: {$ref: '#/components/schemas/Comparison'}
        duration: {$ref: '#/components/schemas/Comparison'}
        suspendedDate: {$ref: '#/components/schemas/Comparison'}
        traceId: {$ref: '#/components/schemas/Comparison'}
        importSource: {$ref: '#/components/schemas/Comparison'}
        importId: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceState: {$ref: '#/components/schemas/Comparison'}
        hasElementInstanceIncident: {$ref: '#/components/schemas/Comparison'}
        errorMessage: {$ref: '#/components/schemas/Comparison'}
        incidentErrorPattern: {$ref: '#/components/schemas/Comparison'}
        incidentElementId: {$ref: '#/components/schemas/Comparison'}
        incidentErrorHashCode: {$ref: '#/components/schemas/Comparison'}
        batchOperationKey: {$ref: '#/components/schemas/Comparison'}
        batchOperationId: {$ref: '#/components/schemas/Comparison'}
        variables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        hasRetriesLeft: {type: boolean}
        $or: {type: array, items: {$ref: '#/components/schemas/ProcessInstanceFilter'}}
    ElementInstance:
      type: object
      required: [elementInstanceKey, processInstanceKey, rootProcessInstanceKey, processDefinitionKey, processDefinitionId, elementInstanceScopeKey, startDate, endDate, elementId, elementName, type, state, hasIncident, incidentKey, tenantId]
      properties:
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        elementInstanceScopeKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        startDate: {type: [string, 'null'], format: date-time}
        endDate: {type: [string, 'null'], format: date-time}
        elementId: {type: string}
        elementName: {type: string}
        type: {type: string, enum: [PROCESS, SUB_PROCESS, EVENT_SUB_PROCESS, AD_HOC_SUB_PROCESS, AD_HOC_SUB_PROCESS_INNER_INSTANCE, START_EVENT, INTERMEDIATE_CATCH_EVENT, INTERMEDIATE_THROW_EVENT, BOUNDARY_EVENT, END_EVENT, SERVICE_TASK, RECEIVE_TASK, USER_TASK, MANUAL_TASK, TASK, EXCLUSIVE_GATEWAY, INCLUSIVE_GATEWAY, PARALLEL_GATEWAY, EVENT_BASED_GATEWAY, SEQUENCE_FLOW, MULTI_INSTANCE_BODY, CALL_ACTIVITY, BUSINESS_RULE_TASK, SCRIPT_TASK, SEND_TASK, UNSPECIFIED, UNKNOWN]}
        state: {type: string, enum: [ACTIVE, COMPLETED, TERMINATED]}
        hasIncident: {type: boolean}
        incidentKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
    ElementInstancePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ElementInstance'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ElementInstanceSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ElementInstanceFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/ElementInstanceSort'}}
        page: {$ref: '#/components/schemas/Page'}
    ElementInstanceSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [elementInstanceKey, processInstanceKey, processDefinitionKey, processDefinitionId, startDate, endDate, elementId, elementName, type, state, incidentKey, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    ElementInstanceFilter:
      type: object
      properties:
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceScopeKey: {$ref: '#/components/schemas/Comparison'}
        startDate: {$ref: '#/components/schemas/Comparison'}
        endDate: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementName: {$ref: '#/components/schemas/Comparison'}
        type: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        hasIncident: {$ref: '#/components/schemas/Comparison'}
        incidentKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/ElementInstanceFilter'}}
    Variable:
      type: object
      required: [variableKey, name, value, isTruncated, scopeKey, processInstanceKey, rootProcessInstanceKey, tenantId]
      properties:
        variableKey: {type: string, pattern: '^-?[0-9]+$'}
        name: {type: string}
        value: {type: string}
        isTruncated: {type: boolean}
        scopeKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
    VariablePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Variable'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    VariableSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/VariableFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/VariableSort'}}
        page: {$ref: '#/components/schemas/Page'}
    VariableSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [variableKey, name, value, scopeKey, processInstanceKey, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    VariableFilter:
      type: object
      properties:
        variableKey: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        value: {$ref: '#/components/schemas/Comparison'}
        isTruncated: {$ref: '#/components/schemas/Comparison'}
        scopeKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/VariableFilter'}}
    Incident:
      type: object
      required: [incidentKey, processDefinitionKey, processDefinitionId, processInstanceKey, rootProcessInstanceKey, errorType, errorMessage, elementId, elementInstanceKey, creationTime, state, jobKey, tenantId]
      properties:
        incidentKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        errorType: {type: string, enum: [JOB_NO_RETRIES, IO_MAPPING_ERROR, CONDITION_ERROR, EXTRACT_VALUE_ERROR, CALLED_ELEMENT_ERROR, CALLED_DECISION_ERROR, DECISION_EVALUATION_ERROR, UNHANDLED_ERROR_EVENT, MESSAGE_SIZE_EXCEEDED, FORM_NOT_FOUND, RESOURCE_NOT_FOUND, EXECUTION_LISTENER_NO_RETRIES, TASK_LISTENER_NO_RETRIES, AD_HOC_SUB_PROCESS_NO_RETRIES, UNKNOWN, UNSPECIFIED, SECRET_RESOLUTION_ERROR]}
        errorMessage: {type: string}
        elementId: {type: string}
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        creationTime: {type: [string, 'null'], format: date-time}
        state: {type: string, enum: [ACTIVE, PENDING, RESOLVED, MIGRATED, UNKNOWN]}
        jobKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
    IncidentPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Incident'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    IncidentSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/IncidentFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/IncidentSort'}}
        page: {$ref: '#/components/schemas/Page'}
    IncidentSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [incidentKey, processDefinitionKey, processDefinitionId, processInstanceKey, errorType, errorMessage, elementId, elementInstanceKey, creationTime, state, jobKey, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    IncidentFilter:
      type: object
      properties:
        incidentKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        errorType: {$ref: '#/components/schemas/Comparison'}
        errorMessage: {$ref: '#/components/schemas/Comparison'}
        errorHashCode: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        creationTime: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        jobKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        errorPattern: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/IncidentFilter'}}
    Job:
      type: object
      required: [jobKey, type, worker, state, kind, listenerEventType, retries, deadline, endTime, creationTime, lastUpdateTime, errorCode, errorMessage, hasFailedWithRetriesLeft, isDenied, deniedReason, customHeaders, elementId, elementInstanceKey, processDefinitionId, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tenantId, priority, isLeased, businessId, nextRetryTime, failureCount, failures]
      properties:
        jobKey: {type: string, pattern: '^-?[0-9]+$'}
        type: {type: string}
        worker: {type: string}
        state: {type: string, enum: [CREATED, COMPLETED, FAILED, ERROR_THROWN, TIMED_OUT, RETRIES_UPDATED, CANCELED, MIGRATED]}
        kind: {type: string, enum: [BPMN_ELEMENT, EXECUTION_LISTENER, TASK_LISTENER, AD_HOC_SUB_PROCESS]}
        listenerEventType: {type: string, enum: [UNSPECIFIED, START, END, CREATING, ASSIGNING, UPDATING, COMPLETING, CANCELING, BEFORE_ALL, CANCEL]}
        retries: {type: integer, format: int64}
        deadline: {type: [string, 'null'], format: date-time}
        endTime: {type: [string, 'null'], format: date-time}
        creationTime: {type: [string, 'null'], format: date-time}
        lastUpdateTime: {type: [string, 'null'], format: date-time}
        errorCode: {type: [string, 'null']}
        errorMessage: {type: [string, 'null']}
        hasFailedWithRetriesLeft: {type: boolean}
        isDenied: {type: [boolean, 'null']}
        deniedReason: {type: [string, 'null']}
        customHeaders: {type: object, additionalProperties: {type: string}}
        elementId: {type: [string, 'null']}
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
        priority: {type: integer, format: int64}
        isLeased: {type: boolean}
        businessId: {type: [string, 'null']}
        nextRetryTime: {type: [string, 'null'], format: date-time}
        failureCount: {type: integer, format: int64}
        failures: {type: array, items: {$ref: '#/components/schemas/JobFailure'}}
    JobPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Job'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    JobSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/JobFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/JobSort'}}
        page: {$ref: '#/components/schemas/Page'}
    JobSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [jobKey, type, worker, state, kind, listenerEventType, retries, deadline, endTime, errorCode, errorMessage, hasFailedWithRetriesLeft, isDenied, deniedReason, elementId, elementInstanceKey, processDefinitionId, processDefinitionKey, processInstanceKey, tenantId, priority, businessId, nextRetryTime, failureCount]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    JobFilter:
      type: object
      properties:
        jobKey: {$ref: '#/components/schemas/Comparison'}
        type: {$ref: '#/components/schemas/Comparison'}
        worker: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        kind: {$ref: '#/components/schemas/Comparison'}
        listenerEventType: {$ref: '#/components/schemas/Comparison'}
        retries: {$ref: '#/components/schemas/Comparison'}
        deadline: {$ref: '#/components/schemas/Comparison'}
        endTime: {$ref: '#/components/schemas/Comparison'}
        creationTime: {$ref: '#/components/schemas/Comparison'}
        lastUpdateTime: {$ref: '#/components/schemas/Comparison'}
        errorCode: {$ref: '#/components/schemas/Comparison'}
        errorMessage: {$ref: '#/components/schemas/Comparison'}
        hasFailedWithRetriesLeft: {$ref: '#/components/schemas/Comparison'}
        isDenied: {$ref: '#/components/schemas/Comparison'}
        deniedReason: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        priority: {$ref: '#/components/schemas/Comparison'}
        isLeased: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        nextRetryTime: {$ref: '#/components/schemas/Comparison'}
        failureCount: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/JobFilter'}}
    UserTask:
      type: object
      required: [userTaskKey, name, state, assignee, candidateGroups, candidateUsers, priority, creationDate, completionDate, followUpDate, dueDate, externalFormReference, formKey, customHeaders, elementId, elementInstanceKey, processName, processDefinitionId, processDefinitionVersion, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tags, tenantId, businessId]
      properties:
        userTaskKey: {type: string, pattern: '^-?[0-9]+$'}
        name: {type: [string, 'null']}
        state: {type: string, enum: [CREATING, CREATED, ASSIGNING, UPDATING, COMPLETING, COMPLETED, CANCELING, CANCELED, FAILED]}
        assignee: {type: [string, 'null']}
        candidateGroups: {type: array, items: {type: string}}
        candidateUsers: {type: array, items: {type: string}}
        priority: {type: integer, format: int64}
        creationDate: {type: [string, 'null'], format: date-time}
        completionDate: {type: [string, 'null'], format: date-time}
        followUpDate: {type: [string, 'null'], format: date-time}
        dueDate: {type: [string, 'null'], format: date-time}
        externalFormReference: {type: [string, 'null']}
        formKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        customHeaders: {type: object, additionalProperties: {type: string}}
        elementId: {type: string}
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processName: {type: [string, 'null']}
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int64}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tags: {type: array, items: {type: string}}
        tenantId: {type: string}
        businessId: {type: [string, 'null']}
    UserTaskPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/UserTask'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    UserTaskSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/UserTaskFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/UserTaskSort'}}
        page: {$ref: '#/components/schemas/Page'}
    UserTaskSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [name, priority, creationDate, completionDate, followUpDate, dueDate, businessId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    UserTaskFilter:
      type: object
      properties:
        userTaskKey: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        assignee: {$ref: '#/components/schemas/Comparison'}
        candidateGroup: {$ref: '#/components/schemas/Comparison'}
        candidateUser: {$ref: '#/components/schemas/Comparison'}
        priority: {$ref: '#/components/schemas/Comparison'}
        creationDate: {$ref: '#/components/schemas/Comparison'}
        completionDate: {$ref: '#/components/schemas/Comparison'}
        followUpDate: {$ref: '#/components/schemas/Comparison'}
        dueDate: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tags: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        processInstanceVariables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        localVariables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        $or: {type: array, items: {$ref: '#/components/schemas/UserTaskFilter'}}
    Task:
      type: object
      required: [userTaskKey, name, state, assignee, candidateGroups, candidateUsers, priority, creationDate, completionDate, followUpDate, dueDate, externalFormReference, formKey, customHeaders, elementId, elementInstanceKey, processName, processDefinitionId, processDefinitionVersion, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tags, tenantId, implementation, businessId, completedBy, permittedActions]
      properties:
        userTaskKey: {type: string, pattern: '^-?[0-9]+$'}
        name: {type: [string, 'null']}
        state: {type: string, enum: [CREATING, CREATED, ASSIGNING, UPDATING, COMPLETING, COMPLETED, CANCELING, CANCELED, FAILED]}
        assignee: {type: [string, 'null']}
        candidateGroups: {type: array, items: {type: string}}
        candidateUsers: {type: array, items: {type: string}}
        priority: {type: integer, format: int64}
        creationDate: {type: [string, 'null'], format: date-time}
        completionDate: {type: [string, 'null'], format: date-time}
        followUpDate: {type: [string, 'null'], format: date-time}
        dueDate: {type: [string, 'null'], format: date-time}
        externalFormReference: {type: [string, 'null']}
        formKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        customHeaders: {type: object, additionalProperties: {type: string}}
        elementId: {type: string}
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processName: {type: [string, 'null']}
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int64}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tags: {type: array, items: {type: string}}
        tenantId: {type: string}
        implementation: {type: string, enum: [USER_TASK, JOB]}
        businessId: {type: [string, 'null']}
        completedBy: {type: [string, 'null']}
        completionVariables: {type: [object, 'null'], additionalProperties: true}
        permittedActions: {type: array, items: {$ref: '#/components/schemas/TaskAction'}}
    TaskPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Task'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    TaskSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/TaskFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/TaskSort'}}
        page: {$ref: '#/components/schemas/Page'}
    TaskSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [name, priority, creationDate, completionDate, followUpDate, dueDate, businessId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    TaskFilter:
      type: object
      properties:
        userTaskKey: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        assignee: {$ref: '#/components/schemas/Comparison'}
        candidateGroup: {$ref: '#/components/schemas/Comparison'}
        candidateUser: {$ref: '#/components/schemas/Comparison'}
        priority: {$ref: '#/components/schemas/Comparison'}
        creationDate: {$ref: '#/components/schemas/Comparison'}
        completionDate: {$ref: '#/components/schemas/Comparison'}
        followUpDate: {$ref: '#/components/schemas/Comparison'}
        dueDate: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tags: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        implementation: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        completedBy: {$ref: '#/components/schemas/Comparison'}
        processInstanceVariables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        localVariables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        variables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        isForMe: {type: boolean, description: 'Tasks assigned to the caller, and unassigned tasks for which the caller is a candidate'}
        $or: {type: array, items: {$ref: '#/components/schemas/TaskFilter'}}
    ProcessDefinition:
      type: object
      required: [processDefinitionKey, processDefinitionId, name, version, versionTag, resourceName, hasStartForm, state, tenantId]
      properties:
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        name: {type: [string, 'null']}
        version: {type: integer, format: int64}
        versionTag: {type: [string, 'null']}
        resourceName: {type: string}
        hasStartForm: {type: boolean}
        state: {type: [string, 'null'], enum: [ACTIVE, DRAINING, DELETED, null]}
        tenantId: {type: string}
    ProcessDefinitionPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProcessDefinition'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ProcessDefinitionSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ProcessDefinitionFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/ProcessDefinitionSort'}}
        page: {$ref: '#/components/schemas/Page'}
    ProcessDefinitionSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [processDefinitionKey, processDefinitionId, name, version, versionTag, resourceName, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    ProcessDefinitionFilter:
      type: object
      properties:
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        version: {$ref: '#/components/schemas/Comparison'}
        versionTag: {$ref: '#/components/schemas/Comparison'}
        resourceName: {$ref: '#/components/schemas/Comparison'}
        hasStartForm: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        isLatestVersion: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/ProcessDefinitionFilter'}}
    MessageSubscription:
      type: object
      required: [messageSubscriptionKey, messageName, correlationKey, messageSubscriptionState, lastUpdatedDate, elementId, elementInstanceKey, processDefinitionId, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tenantId, messageSubscriptionType, processDefinitionName, processDefinitionVersion, toolName, inboundConnectorType, toolProperties, businessId]
      properties:
        messageSubscriptionKey: {type: string, pattern: '^-?[0-9]+$'}
        messageName: {type: string}
        correlationKey: {type: [string, 'null']}
        messageSubscriptionState: {type: string, enum: [CREATED, CORRELATED, DELETED, MIGRATED]}
        lastUpdatedDate: {type: [string, 'null'], format: date-time}
        elementId: {type: string}
        elementInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
        messageSubscriptionType: {type: string, enum: [PROCESS_EVENT, START_EVENT]}
        processDefinitionName: {type: [string, 'null']}
        processDefinitionVersion: {type: [integer, 'null'], format: int64}
        toolName: {type: [string, 'null']}
        inboundConnectorType: {type: [string, 'null']}
        toolProperties: {type: object, additionalProperties: {type: string}}
        businessId: {type: [string, 'null']}
    MessageSubscriptionPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MessageSubscription'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    MessageSubscriptionSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/MessageSubscriptionFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/MessageSubscriptionSort'}}
        page: {$ref: '#/components/schemas/Page'}
    MessageSubscriptionSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [messageSubscriptionKey, messageName, correlationKey, messageSubscriptionState, lastUpdatedDate, elementId, elementInstanceKey, processDefinitionId, processInstanceKey, tenantId, messageSubscriptionType, processDefinitionName, processDefinitionVersion, toolName, inboundConnectorType, businessId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    MessageSubscriptionFilter:
      type: object
      properties:
        messageSubscriptionKey: {$ref: '#/components/schemas/Comparison'}
        messageName: {$ref: '#/components/schemas/Comparison'}
        correlationKey: {$ref: '#/components/schemas/Comparison'}
        messageSubscriptionState: {$ref: '#/components/schemas/Comparison'}
        lastUpdatedDate: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        isOpen: {$ref: '#/components/schemas/Comparison'}
        messageSubscriptionType: {$ref: '#/components/schemas/Comparison'}
        processDefinitionName: {$ref: '#/components/schemas/Comparison'}
        processDefinitionVersion: {$ref: '#/components/schemas/Comparison'}
        toolName: {$ref: '#/components/schemas/Comparison'}
        inboundConnectorType: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/MessageSubscriptionFilter'}}
    CorrelatedMessageSubscription:
      type: object
      required: [subscriptionKey, messageKey, messageName, correlationKey, correlationTime, elementId, elementInstanceKey, partitionId, processDefinitionId, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tenantId, businessId]
      properties:
        subscriptionKey: {type: string, pattern: '^-?[0-9]+$'}
        messageKey: {type: string, pattern: '^-?[0-9]+$'}
        messageName: {type: string}
        correlationKey: {type: [string, 'null']}
        correlationTime: {type: string, format: date-time}
        elementId: {type: string}
        elementInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        partitionId: {type: integer, format: int64}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
        businessId: {type: [string, 'null']}
    CorrelatedMessageSubscriptionPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CorrelatedMessageSubscription'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    CorrelatedMessageSubscriptionSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionSort'}}
        page: {$ref: '#/components/schemas/Page'}
    CorrelatedMessageSubscriptionSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [subscriptionKey, messageKey, messageName, correlationKey, correlationTime, elementId, elementInstanceKey, partitionId, processDefinitionId, processDefinitionKey, processInstanceKey, tenantId, businessId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    CorrelatedMessageSubscriptionFilter:
      type: object
      properties:
        subscriptionKey: {$ref: '#/components/schemas/Comparison'}
        messageKey: {$ref: '#/components/schemas/Comparison'}
        messageName: {$ref: '#/components/schemas/Comparison'}
        correlationKey: {$ref: '#/components/schemas/Comparison'}
        correlationTime: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        partitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionFilter'}}
    DecisionInstance:
      type: object
      required: [decisionEvaluationInstanceKey, decisionEvaluationKey, state, evaluationDate, evaluationFailure, decisionDefinitionId, decisionDefinitionKey, decisionDefinitionName, decisionDefinitionType, decisionDefinitionVersion, rootDecisionDefinitionKey, result, elementInstanceKey, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tenantId, businessId]
      properties:
        decisionEvaluationInstanceKey: {type: string}
        decisionEvaluationKey: {type: string, pattern: '^-?[0-9]+$'}
        state: {type: string, enum: [EVALUATED, FAILED]}
        evaluationDate: {type: string, format: date-time}
        evaluationFailure: {type: [string, 'null']}
        decisionDefinitionId: {type: string}
        decisionDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        decisionDefinitionName: {type: string}
        decisionDefinitionType: {type: string, enum: [DECISION_TABLE, LITERAL_EXPRESSION]}
        decisionDefinitionVersion: {type: integer, format: int64}
        rootDecisionDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        result: {type: [string, 'null']}
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
        evaluatedInputs: {type: array, items: {$ref: '#/components/schemas/EvaluatedInput'}}
        matchedRules: {type: array, items: {$ref: '#/components/schemas/MatchedRule'}}
        businessId: {type: [string, 'null']}
    DecisionInstancePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DecisionInstance'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    DecisionInstanceSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/DecisionInstanceFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/DecisionInstanceSort'}}
        page: {$ref: '#/components/schemas/Page'}
    DecisionInstanceSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [decisionEvaluationInstanceKey, decisionEvaluationKey, state, evaluationDate, evaluationFailure, decisionDefinitionId, decisionDefinitionKey, decisionDefinitionName, decisionDefinitionType, decisionDefinitionVersion, rootDecisionDefinitionKey, elementInstanceKey, processDefinitionKey, processInstanceKey, tenantId, businessId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    DecisionInstanceFilter:
      type: object
      properties:
        decisionEvaluationInstanceKey: {$ref: '#/components/schemas/Comparison'}
        decisionEvaluationKey: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        evaluationDate: {$ref: '#/components/schemas/Comparison'}
        evaluationFailure: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionId: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionName: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionType: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionVersion: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsKey: {$ref: '#/components/schemas/Comparison'}
        rootDecisionDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/DecisionInstanceFilter'}}
    DecisionDefinition:
      type: object
      required: [decisionDefinitionKey, decisionDefinitionId, name, version, decisionRequirementsId, decisionRequirementsKey, decisionRequirementsName, decisionRequirementsVersion, tenantId]
      properties:
        decisionDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        decisionDefinitionId: {type: string}
        name: {type: string}
        version: {type: integer, format: int64}
        decisionRequirementsId: {type: string}
        decisionRequirementsKey: {type: string, pattern: '^-?[0-9]+$'}
        decisionRequirementsName: {type: string}
        decisionRequirementsVersion: {type: integer, format: int64}
        tenantId: {type: string}
    DecisionDefinitionPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DecisionDefinition'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    DecisionDefinitionSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/DecisionDefinitionFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/DecisionDefinitionSort'}}
        page: {$ref: '#/components/schemas/Page'}
    DecisionDefinitionSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [decisionDefinitionKey, decisionDefinitionId, name, version, decisionRequirementsId, decisionRequirementsKey, decisionRequirementsName, decisionRequirementsVersion, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    DecisionDefinitionFilter:
      type: object
      properties:
        decisionDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionId: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        version: {$ref: '#/components/schemas/Comparison'}
        isLatestVersion: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsId: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsKey: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsName: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsVersion: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/DecisionDefinitionFilter'}}
    DecisionRequirements:
      type: object
      required: [decisionRequirementsKey, decisionRequirementsId, decisionRequirementsName, version, resourceName, tenantId]
      properties:
        decisionRequirementsKey: {type: string, pattern: '^-?[0-9]+$'}
        decisionRequirementsId: {type: string}
        decisionRequirementsName: {type: string}
        version: {type: integer, format: int64}
        resourceName: {type: string}
        tenantId: {type: string}
    DecisionRequirementsPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DecisionRequirements'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    DecisionRequirementsSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/DecisionRequirementsFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/DecisionRequirementsSort'}}
        page: {$ref: '#/components/schemas/Page'}
    DecisionRequirementsSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [decisionRequirementsKey, decisionRequirementsId, decisionRequirementsName, version, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    DecisionRequirementsFilter:
      type: object
      properties:
        decisionRequirementsKey: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsId: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsName: {$ref: '#/components/schemas/Comparison'}
        version: {$ref: '#/components/schemas/Comparison'}
        resourceName: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/DecisionRequirementsFilter'}}
    Form:
      type: object
      required: [formKey, formId, version, tenantId]
      properties:
        formKey: {type: string, pattern: '^-?[0-9]+$'}
        formId: {type: string}
        version: {type: integer, format: int64}
        tenantId: {type: string}
        schema: {type: string}
    FormPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Form'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    FormSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/FormFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/FormSort'}}
        page: {$ref: '#/components/schemas/Page'}
    FormSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [formKey, formId, version]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    FormFilter:
      type: object
      properties:
        formKey: {$ref: '#/components/schemas/Comparison'}
        formId: {$ref: '#/components/schemas/Comparison'}
        version: {$ref: '#/components/schemas/Comparison'}
        resourceName: {$ref: '#/components/schemas/Comparison'}
        isLatestVersion: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/FormFilter'}}
    Resource:
      type: object
      required: [resourceKey, resourceId, resourceName, version, versionTag, tenantId, deploymentKey]
      properties:
        resourceKey: {type: string, pattern: '^-?[0-9]+$'}
        resourceId: {type: string}
        resourceName: {type: string}
        version: {type: integer, format: int64}
        versionTag: {type: [string, 'null']}
        tenantId: {type: string}
        deploymentKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
    ResourcePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Resource'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ResourceSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ResourceFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/ResourceSort'}}
        page: {$ref: '#/components/schemas/Page'}
    ResourceSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [resourceKey, resourceId, resourceName, version, versionTag, tenantId, deploymentKey]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    ResourceFilter:
      type: object
      properties:
        resourceKey: {$ref: '#/components/schemas/Comparison'}
        resourceId: {$ref: '#/components/schemas/Comparison'}
        resourceName: {$ref: '#/components/schemas/Comparison'}
        version: {$ref: '#/components/schemas/Comparison'}
        versionTag: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        deploymentKey: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/ResourceFilter'}}
    DeployedFile:
      type: object
      required: [resourceKey, kind, resourceId, name, version, versionTag, resourceName, state, deploymentTime, deployedBy, tenantId]
      properties:
        resourceKey: {type: string, pattern: '^-?[0-9]+$'}
        kind: {type: string, enum: [PROCESS, DECISIONS, FORM, OTHER]}
        resourceId: {type: string}
        name: {type: [string, 'null']}
        version: {type: integer, format: int64}
        versionTag: {type: [string, 'null']}
        resourceName: {type: string}
        state: {type: [string, 'null'], enum: [ACTIVE, DRAINING, DELETED, null]}
        deploymentTime: {type: [string, 'null'], format: date-time}
        deployedBy: {type: [string, 'null']}
        tenantId: {type: string}
    DeployedFilePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DeployedFile'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    DeployedFileSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/DeployedFileFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/DeployedFileSort'}}
        page: {$ref: '#/components/schemas/Page'}
    DeployedFileSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [resourceKey, kind, resourceId, name, version, versionTag, resourceName, deploymentTime, deployedBy, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    DeployedFileFilter:
      type: object
      properties:
        resourceKey: {$ref: '#/components/schemas/Comparison'}
        kind: {$ref: '#/components/schemas/Comparison'}
        resourceId: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        version: {$ref: '#/components/schemas/Comparison'}
        versionTag: {$ref: '#/components/schemas/Comparison'}
        resourceName: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        deploymentTime: {$ref: '#/components/schemas/Comparison'}
        deployedBy: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/DeployedFileFilter'}}
    SequenceFlow:
      type: object
      required: [sequenceFlowId, elementId, processInstanceKey, rootProcessInstanceKey, processDefinitionKey, processDefinitionId, tenantId]
      properties:
        sequenceFlowId: {type: string}
        elementId: {type: string}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        tenantId: {type: string}
    BatchOperation:
      type: object
      required: [batchOperationKey, batchOperationType, state, startDate, endDate, actorType, actorId, operationsTotalCount, operationsFailedCount, operationsCompletedCount, errors]
      properties:
        batchOperationKey: {type: string, pattern: '^-?[0-9]+$'}
        batchOperationType: {type: string, enum: [CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE, DELETE_PROCESS_INSTANCE, DELETE_PROCESS_DEFINITION, DELETE_DECISION_INSTANCE, DELETE_DECISION_DEFINITION, ADD_VARIABLE, UPDATE_VARIABLE, SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE, UPDATE_JOB, RESCHEDULE_TIMER, TRIGGER_TIMER]}
        state: {type: string, enum: [CREATED, ACTIVE, SUSPENDED, COMPLETED, PARTIALLY_COMPLETED, CANCELED, FAILED]}
        startDate: {type: [string, 'null'], format: date-time}
        endDate: {type: [string, 'null'], format: date-time}
        actorType: {type: [string, 'null'], enum: [USER, CLIENT, ANONYMOUS, UNKNOWN, null]}
        actorId: {type: [string, 'null']}
        operationsTotalCount: {type: integer, format: int64}
        operationsFailedCount: {type: integer, format: int64}
        operationsCompletedCount: {type: integer, format: int64}
        errors: {type: array, items: {$ref: '#/components/schemas/BatchOperationError'}}
    BatchOperationPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/BatchOperation'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    BatchOperationSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/BatchOperationFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/BatchOperationSort'}}
        page: {$ref: '#/components/schemas/Page'}
    BatchOperationSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [batchOperationKey, operationType, state, startDate, endDate, actorType, actorId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    BatchOperationFilter:
      type: object
      properties:
        batchOperationKey: {$ref: '#/components/schemas/Comparison'}
        operationType: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        actorType: {$ref: '#/components/schemas/Comparison'}
        actorId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/BatchOperationFilter'}}
    BatchOperationItem:
      type: object
      required: [itemKey, batchOperationKey, operationType, state, processInstanceKey, rootProcessInstanceKey, processedDate, errorMessage]
      properties:
        itemKey: {type: string, pattern: '^-?[0-9]+$'}
        batchOperationKey: {type: string, pattern: '^-?[0-9]+$'}
        operationType: {type: string, enum: [CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE, DELETE_PROCESS_INSTANCE, DELETE_PROCESS_DEFINITION, DELETE_DECISION_INSTANCE, DELETE_DECISION_DEFINITION, ADD_VARIABLE, UPDATE_VARIABLE, SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE, UPDATE_JOB, RESCHEDULE_TIMER, TRIGGER_TIMER]}
        state: {type: string, enum: [ACTIVE, COMPLETED, SKIPPED, CANCELED, FAILED]}
        processInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processedDate: {type: [string, 'null'], format: date-time}
        errorMessage: {type: [string, 'null']}
    BatchOperationItemPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/BatchOperationItem'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    BatchOperationItemSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/BatchOperationItemFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/BatchOperationItemSort'}}
        page: {$ref: '#/components/schemas/Page'}
    BatchOperationItemSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [itemKey, batchOperationKey, state, processInstanceKey, processedDate]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    BatchOperationItemFilter:
      type: object
      properties:
        itemKey: {$ref: '#/components/schemas/Comparison'}
        batchOperationKey: {$ref: '#/components/schemas/Comparison'}
        operationType: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/BatchOperationItemFilter'}}
    ClusterVariable:
      type: object
      required: [name, value, isTruncated, scope, tenantId, kind, metadata]
      properties:
        name: {type: string}
        value: {type: string}
        isTruncated: {type: boolean}
        scope: {type: string, enum: [GLOBAL, TENANT]}
        tenantId: {type: [string, 'null']}
        kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
        metadata: {type: object, additionalProperties: true}
    ClusterVariablePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ClusterVariable'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    ClusterVariableSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/ClusterVariableFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/ClusterVariableSort'}}
        page: {$ref: '#/components/schemas/Page'}
    ClusterVariableSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [name, value, scope, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    ClusterVariableFilter:
      type: object
      properties:
        clusterVariableKey: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        value: {$ref: '#/components/schemas/Comparison'}
        isTruncated: {$ref: '#/components/schemas/Comparison'}
        scope: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        kind: {$ref: '#/components/schemas/Comparison'}
        metadata: {$ref: '#/components/schemas/Comparison'}
        metadataKeys: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/ClusterVariableFilter'}}
    WaitState:
      type: object
      required: [elementInstanceKey, processInstanceKey, rootProcessInstanceKey, bpmnProcessId, elementId, elementType, details, tenantId]
      properties:
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        bpmnProcessId: {type: string}
        elementId: {type: string}
        elementType: {type: string, enum: [PROCESS, SUB_PROCESS, EVENT_SUB_PROCESS, AD_HOC_SUB_PROCESS, AD_HOC_SUB_PROCESS_INNER_INSTANCE, START_EVENT, INTERMEDIATE_CATCH_EVENT, INTERMEDIATE_THROW_EVENT, BOUNDARY_EVENT, END_EVENT, SERVICE_TASK, RECEIVE_TASK, USER_TASK, MANUAL_TASK, TASK, EXCLUSIVE_GATEWAY, INCLUSIVE_GATEWAY, PARALLEL_GATEWAY, EVENT_BASED_GATEWAY, SEQUENCE_FLOW, MULTI_INSTANCE_BODY, CALL_ACTIVITY, BUSINESS_RULE_TASK, SCRIPT_TASK, SEND_TASK, UNSPECIFIED, UNKNOWN]}
        details: {$ref: '#/components/schemas/WaitStateDetails'}
        tenantId: {type: string}
    WaitStatePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/WaitState'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    WaitStateSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/WaitStateFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/WaitStateSort'}}
        page: {$ref: '#/components/schemas/Page'}
    WaitStateSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [elementInstanceKey, processInstanceKey, rootProcessInstanceKey, elementId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    WaitStateFilter:
      type: object
      properties:
        waitStateKey: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        bpmnProcessId: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementType: {$ref: '#/components/schemas/Comparison'}
        waitStateType: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/WaitStateFilter'}}
    VariableValue:
      type: object
      required: [variableValueKey, variableKey, value, isTruncated, replacedDate, elementId, processInstanceKey, rootProcessInstanceKey, tenantId]
      properties:
        variableValueKey: {type: string, pattern: '^-?[0-9]+$'}
        variableKey: {type: string, pattern: '^-?[0-9]+$'}
        value: {type: string}
        isTruncated: {type: boolean}
        replacedDate: {type: string, format: date-time}
        elementId: {type: [string, 'null']}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        tenantId: {type: string}
    VariableValuePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/VariableValue'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    VariableValueSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/VariableValueFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/VariableValueSort'}}
        page: {$ref: '#/components/schemas/Page'}
    VariableValueSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [variableValueKey, variableKey, replacedDate, elementId, processInstanceKey, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    VariableValueFilter:
      type: object
      properties:
        variableValueKey: {$ref: '#/components/schemas/Comparison'}
        variableKey: {$ref: '#/components/schemas/Comparison'}
        value: {$ref: '#/components/schemas/Comparison'}
        isTruncated: {$ref: '#/components/schemas/Comparison'}
        replacedDate: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/VariableValueFilter'}}
    Timer:
      type: object
      required: [timerKey, type, dueDate, repetitions, interval, isSuspended, elementId, elementName, elementInstanceKey, processInstanceKey, rootProcessInstanceKey, processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId]
      properties:
        timerKey: {type: string, pattern: '^-?[0-9]+$'}
        type: {type: string, enum: [CATCH_EVENT, BOUNDARY_EVENT, EVENT_SUB_PROCESS, START_EVENT]}
        dueDate: {type: string, format: date-time}
        repetitions: {type: integer, format: int64}
        interval: {type: [string, 'null']}
        isSuspended: {type: boolean}
        elementId: {type: string}
        elementName: {type: [string, 'null']}
        elementInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionName: {type: [string, 'null']}
        processDefinitionVersion: {type: integer, format: int64}
        tenantId: {type: string}
    TimerPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Timer'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    TimerSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/TimerFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/TimerSort'}}
        page: {$ref: '#/components/schemas/Page'}
    TimerSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [timerKey, type, dueDate, repetitions, interval, isSuspended, elementId, elementName, elementInstanceKey, processInstanceKey, processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    TimerFilter:
      type: object
      properties:
        timerKey: {$ref: '#/components/schemas/Comparison'}
        type: {$ref: '#/components/schemas/Comparison'}
        dueDate: {$ref: '#/components/schemas/Comparison'}
        repetitions: {$ref: '#/components/schemas/Comparison'}
        interval: {$ref: '#/components/schemas/Comparison'}
        isSuspended: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementName: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionName: {$ref: '#/components/schemas/Comparison'}
        processDefinitionVersion: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/TimerFilter'}}
    Message:
      type: object
      required: [messageKey, name, correlationKey, messageId, state, timeToLive, publishDate, deadline, endDate, processDefinitionIds, tenantId, businessId]
      properties:
        messageKey: {type: string, pattern: '^-?[0-9]+$'}
        name: {type: string}
        correlationKey: {type: string}
        messageId: {type: [string, 'null']}
        state: {type: string, enum: [KEPT, CORRELATED, EXPIRED]}
        timeToLive: {type: integer, format: int64}
        publishDate: {type: [string, 'null'], format: date-time}
        deadline: {type: string, format: date-time}
        endDate: {type: [string, 'null'], format: date-time}
        processDefinitionIds: {type: array, items: {type: string}}
        tenantId: {type: string}
        businessId: {type: [string, 'null']}
    MessagePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Message'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    MessageSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/MessageFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/MessageSort'}}
        page: {$ref: '#/components/schemas/Page'}
    MessageSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [messageKey, name, correlationKey, messageId, state, timeToLive, publishDate, deadline, endDate, tenantId, businessId]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    MessageFilter:
      type: object
      properties:
        messageKey: {$ref: '#/components/schemas/Comparison'}
        name: {$ref: '#/components/schemas/Comparison'}
        correlationKey: {$ref: '#/components/schemas/Comparison'}
        messageId: {$ref: '#/components/schemas/Comparison'}
        state: {$ref: '#/components/schemas/Comparison'}
        timeToLive: {$ref: '#/components/schemas/Comparison'}
        publishDate: {$ref: '#/components/schemas/Comparison'}
        deadline: {$ref: '#/components/schemas/Comparison'}
        endDate: {$ref: '#/components/schemas/Comparison'}
        processDefinitionIds: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        businessId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/MessageFilter'}}
    MessageStart:
      type: object
      required: [subscriptionKey, messageName, elementId, elementName, processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId, toolName, inboundConnectorType, toolProperties]
      properties:
        subscriptionKey: {type: string, pattern: '^-?[0-9]+$'}
        messageName: {type: string}
        elementId: {type: string}
        elementName: {type: [string, 'null']}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionName: {type: [string, 'null']}
        processDefinitionVersion: {type: integer, format: int64}
        tenantId: {type: string}
        toolName: {type: [string, 'null']}
        inboundConnectorType: {type: [string, 'null']}
        toolProperties: {type: object, additionalProperties: {type: string}}
    MessageStartPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MessageStart'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    MessageStartSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/MessageStartFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/MessageStartSort'}}
        page: {$ref: '#/components/schemas/Page'}
    MessageStartSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [subscriptionKey, messageName, elementId, elementName, processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId, toolName, inboundConnectorType]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    MessageStartFilter:
      type: object
      properties:
        subscriptionKey: {$ref: '#/components/schemas/Comparison'}
        messageName: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementName: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionName: {$ref: '#/components/schemas/Comparison'}
        processDefinitionVersion: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        toolName: {$ref: '#/components/schemas/Comparison'}
        inboundConnectorType: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/MessageStartFilter'}}
    AuditLog:
      type: object
      required: [auditLogKey, entityKey, entityType, operationType, category, result, timestamp, actorId, actorType, agentElementId, tenantId, batchOperationKey, batchOperationType, processDefinitionId, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, elementInstanceKey, jobKey, userTaskKey, decisionRequirementsId, decisionRequirementsKey, decisionDefinitionId, decisionDefinitionKey, decisionEvaluationKey, deploymentKey, formKey, resourceKey, relatedEntityKey, relatedEntityType, entityDescription, failureReason, attempts, inboundChannelType, inboundChannelToolName]
      properties:
        auditLogKey: {type: string, pattern: '^-?[0-9]+$'}
        entityKey: {type: string}
        entityType: {type: string, enum: [PROCESS_INSTANCE, VARIABLE, INCIDENT, JOB, RESOURCE, DECISION, BATCH, USER_TASK, USER, CLIENT, GROUP, ROLE, TENANT, MAPPING_RULE, AUTHORIZATION]}
        operationType: {type: string, enum: [CREATE, UPDATE, DELETE, ASSIGN, UNASSIGN, COMPLETE, CANCEL, MODIFY, MIGRATE, RESOLVE, SUSPEND, RESUME, EVALUATE, UNKNOWN]}
        category: {type: string, enum: [DEPLOYED_RESOURCES, USER_TASKS, ADMIN]}
        result: {type: string, enum: [SUCCESS, FAIL]}
        timestamp: {type: string, format: date-time}
        actorId: {type: [string, 'null']}
        actorType: {type: [string, 'null'], enum: [USER, CLIENT, ANONYMOUS, UNKNOWN, null]}
        agentElementId: {type: [string, 'null']}
        tenantId: {type: [string, 'null']}
        batchOperationKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        batchOperationType: {type: [string, 'null'], enum: [CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE, DELETE_PROCESS_INSTANCE, DELETE_PROCESS_DEFINITION, DELETE_DECISION_INSTANCE, DELETE_DECISION_DEFINITION, ADD_VARIABLE, UPDATE_VARIABLE, SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE, UPDATE_JOB, RESCHEDULE_TIMER, TRIGGER_TIMER, null]}
        processDefinitionId: {type: [string, 'null']}
        processDefinitionKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        elementInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        jobKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        userTaskKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        decisionRequirementsId: {type: [string, 'null']}
        decisionRequirementsKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        decisionDefinitionId: {type: [string, 'null']}
        decisionDefinitionKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        decisionEvaluationKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        deploymentKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        formKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        resourceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        relatedEntityKey: {type: [string, 'null']}
        relatedEntityType: {type: [string, 'null'], enum: [PROCESS_INSTANCE, VARIABLE, INCIDENT, JOB, RESOURCE, DECISION, BATCH, USER_TASK, USER, CLIENT, GROUP, ROLE, TENANT, MAPPING_RULE, AUTHORIZATION, null]}
        entityDescription: {type: [string, 'null']}
        failureReason: {type: [string, 'null'], enum: [INVALID_STATE, FORBIDDEN, UNAUTHENTICATED, null]}
        attempts: {type: [integer, 'null'], format: int64}
        inboundChannelType: {type: [string, 'null']}
        inboundChannelToolName: {type: [string, 'null']}
    AuditLogPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AuditLog'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    AuditLogSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/AuditLogFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/AuditLogSort'}}
        page: {$ref: '#/components/schemas/Page'}
    AuditLogSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [auditLogKey, entityKey, entityType, operationType, category, result, timestamp, actorId, actorType, agentElementId, tenantId, batchOperationKey, batchOperationType, processDefinitionId, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, elementInstanceKey, jobKey, userTaskKey, decisionRequirementsId, decisionRequirementsKey, decisionDefinitionId, decisionDefinitionKey, decisionEvaluationKey, deploymentKey, formKey, resourceKey, relatedEntityKey, relatedEntityType, entityDescription, failureReason, attempts, inboundChannelType, inboundChannelToolName]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    AuditLogFilter:
      type: object
      properties:
        auditLogKey: {$ref: '#/components/schemas/Comparison'}
        entityKey: {$ref: '#/components/schemas/Comparison'}
        entityType: {$ref: '#/components/schemas/Comparison'}
        operationType: {$ref: '#/components/schemas/Comparison'}
        category: {$ref: '#/components/schemas/Comparison'}
        result: {$ref: '#/components/schemas/Comparison'}
        timestamp: {$ref: '#/components/schemas/Comparison'}
        actorId: {$ref: '#/components/schemas/Comparison'}
        actorType: {$ref: '#/components/schemas/Comparison'}
        agentElementId: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        batchOperationKey: {$ref: '#/components/schemas/Comparison'}
        batchOperationType: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        jobKey: {$ref: '#/components/schemas/Comparison'}
        userTaskKey: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsId: {$ref: '#/components/schemas/Comparison'}
        decisionRequirementsKey: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionId: {$ref: '#/components/schemas/Comparison'}
        decisionDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        decisionEvaluationKey: {$ref: '#/components/schemas/Comparison'}
        deploymentKey: {$ref: '#/components/schemas/Comparison'}
        formKey: {$ref: '#/components/schemas/Comparison'}
        resourceKey: {$ref: '#/components/schemas/Comparison'}
        relatedEntityKey: {$ref: '#/components/schemas/Comparison'}
        relatedEntityType: {$ref: '#/components/schemas/Comparison'}
        entityDescription: {$ref: '#/components/schemas/Comparison'}
        failureReason: {$ref: '#/components/schemas/Comparison'}
        attempts: {$ref: '#/components/schemas/Comparison'}
        inboundChannelType: {$ref: '#/components/schemas/Comparison'}
        inboundChannelToolName: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/AuditLogFilter'}}
