openapi: 3.1.0
info:
  title: Skep REST API
  version: "2"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: >-
    Deploy processes, start process instances, activate jobs and search the history. Keys are strings, timestamps are ISO 8601 in
    UTC, and fields without a value are null. In requests, an empty list is treated as absent, and unknown fields are rejected.
    The `x-access` extension of each operation states who can call it. `everybody`: no authentication is required. `identified`:
    any authenticated caller. `permitted`: a caller with one of the `x-permissions` on the resource, or with one of the `x-roles`
    or a higher role. `filtered`: the same as `permitted`, but the response omits the items that the caller is not permitted to
    see. Operations that change something accept the header `Idempotency-Key`, except job activation, which ignores it.


    Under the base path `/strict`, responses have only what Camunda's clients know. `x-extension` marks the operations and
    properties that they do not know; a list limits the mark to those operations. The strict view omits marked properties, and does
    not change marked operations. It replaces null with `x-strict-default`, replaces the values in `x-strict-substitutes`, and omits
    the items that have a value in `x-strict-hides`. It sends text with `x-strict-json` as JSON. A Go client that you generate from this
    file must use the base path `/full` or its own user agent, because the generator's default agent gets the strict view.
servers:
  - url: /
paths:
  /v2/changes:
    get:
      tags: [search]
      operationId: changes
      x-extension: true
      summary: Stream change notifications as server-sent events
      description: >-
        The server sends a `change` event at most a few times per second, and a comment when nothing has changed. The event lists
        the process instances that changed and the kinds of entities whose search results may have changed. A process instance is
        reported if the caller can read it, or the user task or decision in it that changed. Deployments, and decisions evaluated
        outside a process, are reported only to callers who can read all resources of that kind. The stream ends when the
        permissions of the caller change.
      responses:
        '200': {description: An event stream that stays open until the client disconnects., content: {text/event-stream: {schema: {$ref: '#/components/schemas/ChangeEvent'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/topology:
    get:
      tags: [cluster]
      operationId: topology
      summary: Get the cluster topology
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/Topology'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/status:
    get:
      tags: [cluster]
      operationId: status
      summary: Check whether at least one partition is available
      responses:
        '204': {description: The request succeeded.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/history/status:
    get:
      tags: [cluster]
      operationId: historyStatus
      x-extension: true
      summary: Get the history status
      description: >-
        Returns the history status that each partition leader reports. A gap is a period for which no replica has
        the history, so searches do not find what ended in that period. Gaps that are older than all retained data are omitted.
      responses:
        '200': {description: The history status., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryStatus'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster:
    get:
      tags: [cluster]
      operationId: cluster
      x-extension: true
      summary: Get the health of brokers, partitions, history, exporters and backups
      description: >-
        Requires the role administer. The gateway queries all brokers and responds within three seconds. A broker
        that has not responded by then is reported as AWAY.
      responses:
        '200': {description: The cluster health. An unhealthy cluster also returns 200., content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting:
    get:
      tags: [cluster]
      operationId: exportingStatus
      summary: Get the exporting status
      responses:
        '200': {description: The exporting status. It is also EXPORTING if no exporters are configured., content: {application/json: {schema: {$ref: '#/components/schemas/ExportingStatus'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting/pause:
    post:
      tags: [cluster]
      operationId: pauseExporting
      summary: Pause all exporters
      description: >-
        The history is not affected.
      parameters:
        - {name: soft, in: query, description: 'Exporters keep running, but records are retained as if they had not been exported', schema: {type: boolean, default: false}}
      responses:
        '204': {description: The request succeeded.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting/resume:
    post:
      tags: [cluster]
      operationId: resumeExporting
      summary: Resume all exporters
      responses:
        '204': {description: The request succeeded.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/backups/runtime:
    post:
      tags: [cluster]
      operationId: takeBackup
      summary: Take a backup of all partitions and their history
      description: >-
        Returns 202 when the backup has started. Without `backupId`, the cluster chooses one.
      requestBody: {required: false, content: {application/json: {schema: {$ref: '#/components/schemas/TakeBackupRequest'}}}}
      responses:
        '202': {description: The backup has started., content: {application/json: {schema: {$ref: '#/components/schemas/TriggeredBackup'}}}}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [cluster]
      operationId: listBackups
      summary: List backups, newest first
      parameters:
        - {name: prefix, in: query, description: A backup ID prefix followed by *, schema: {type: string}}
      responses:
        '200': {description: The backups., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/RuntimeBackup'}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/backups/runtime/state:
    get:
      tags: [cluster]
      operationId: getBackupState
      summary: Get the newest backups of each partition, and the times that can be restored
      responses:
        '200': {description: The state of the backup store., content: {application/json: {schema: {$ref: '#/components/schemas/RuntimeBackupState'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/backups/runtime/{backupId}:
    parameters:
      - {name: backupId, in: path, required: true, schema: {type: integer, format: int64}}
    get:
      tags: [cluster]
      operationId: getBackup
      summary: Get the status of a backup
      responses:
        '200': {description: The backup., content: {application/json: {schema: {$ref: '#/components/schemas/RuntimeBackup'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [cluster]
      operationId: deleteBackup
      summary: Delete a backup
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting:
    get:
      tags: [cluster]
      operationId: exportingStatusOfCluster
      summary: Get the exporting status
      responses:
        '200': {description: The exporting status. It is also EXPORTING if no exporters are configured., content: {application/json: {schema: {$ref: '#/components/schemas/ExportingStatus'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting/pause:
    post:
      tags: [cluster]
      operationId: pauseExportingOfCluster
      summary: Pause all exporters
      parameters:
        - {name: soft, in: query, description: 'Exporters keep running, but records are retained as if they had not been exported', schema: {type: boolean, default: false}}
      responses:
        '204': {description: The request succeeded.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting/resume:
    post:
      tags: [cluster]
      operationId: resumeExportingOfCluster
      summary: Resume all exporters
      responses:
        '204': {description: The request succeeded.}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/backups/runtime:
    post:
      tags: [cluster]
      operationId: takeBackupOfCluster
      summary: Take a backup of all partitions and their history
      requestBody: {required: false, content: {application/json: {schema: {$ref: '#/components/schemas/TakeBackupRequest'}}}}
      responses:
        '202': {description: The backup has started., content: {application/json: {schema: {$ref: '#/components/schemas/TriggeredClusterBackup'}}}}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [cluster]
      operationId: listBackupsOfCluster
      summary: List backups, newest first
      parameters:
        - {name: prefix, in: query, description: A backup ID prefix followed by *, schema: {type: string}}
      responses:
        '200': {description: The backups., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ClusterRuntimeBackup'}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/backups/runtime/{backupId}:
    parameters:
      - {name: backupId, in: path, required: true, schema: {type: integer, format: int64}}
    get:
      tags: [cluster]
      operationId: getBackupOfCluster
      summary: Get the status of a backup
      responses:
        '200': {description: The backup., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterRuntimeBackup'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [cluster]
      operationId: deleteBackupOfCluster
      summary: Delete a backup
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/status:
    get:
      tags: [cluster]
      operationId: clusterStatus
      summary: Get the cluster status
      description: >-
        HEALTHY if all replicas are healthy, DOWN with 503 if no partition has a healthy leader, otherwise DEGRADED.
      responses:
        '200': {description: HEALTHY or DEGRADED., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterStatus'}}}}
        '503': {description: DOWN., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/topology:
    get:
      tags: [cluster]
      operationId: clusterTopology
      summary: Get the topology by physical tenant (Skep has one)
      responses:
        '200': {description: The brokers and the physical tenant default., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterTopology'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/license:
    get:
      tags: [cluster]
      operationId: license
      summary: Get the license status
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/License'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authentication/me:
    get:
      tags: [cluster]
      operationId: whoAmI
      summary: Get the current user
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CurrentUser'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authentication/me/password:
    put:
      tags: [directory]
      operationId: changeOwnPassword
      x-extension: true
      summary: Change your own password
      description: This ends your sessions. Returns 403 if the current password is wrong, and 409 unless you are a stored user with a password.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ChangePasswordRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authentication/me/authorizations/search:
    post:
      tags: [directory]
      operationId: searchOwnAuthorizations
      summary: Search your own authorizations, including those of your groups, roles and mapping rules
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/OwnAuthorizationPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/clock:
    get:
      tags: [cluster]
      operationId: getClock
      x-extension: true
      summary: Get the time of a controlled engine clock
      responses:
        '200': {description: The state of the clock., content: {application/json: {schema: {$ref: '#/components/schemas/ClockState'}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [cluster]
      operationId: pinClock
      summary: Pin the engine clock, for tests
      description: Requires zeebe.clock.controlled=true.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PinClockRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/clock/advance:
    post:
      tags: [cluster]
      operationId: advanceClock
      x-extension: true
      summary: Advance the engine clock, for tests
      description: Requires zeebe.clock.controlled=true. A running clock keeps running, and a pinned clock stays pinned.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AdvanceClockRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/clock/reset:
    post:
      tags: [cluster]
      operationId: resetClock
      summary: Reset the engine clock to the system time
      responses:
        '204': {description: The request succeeded.}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployments:
    post:
      tags: [definitions]
      operationId: deploy
      summary: Deploy resources atomically
      description: >-
        A model deploys even if a name in it refers to nothing, because you may deploy the missing part later. The response then
        has `warnings`, each with the nearest existing name. FEEL functions are not checked in DMN files, or in elements whose
        expressions define functions. Variable names are not checked in DMN files and forms. Computed IDs and error codes are not
        checked, and neither are callers in other deployments that could catch an error. No ID is checked if the history is
        disabled or does not respond within four seconds. Send many files with `Content-Encoding: gzip`.
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/DeployRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/Deployment'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/conversions:
    post:
      tags: [definitions]
      operationId: convert
      x-extension: true
      summary: Convert Camunda 7 and Operaton files, without deploying them
      description: >-
        Converts files as `skep convert` does, and stores nothing. The limits of a deployment apply. A file that
        cannot be read, or whose result would not deploy, gets a finding of the severity `ERROR`. Send many files with
        `Content-Encoding: gzip`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ConversionRequest'}}}}
      responses:
        '200': {description: 'One entry for each file, in request order.', content: {application/json: {schema: {$ref: '#/components/schemas/ConversionResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/drafts/check:
    post:
      tags: [definitions]
      operationId: checkDraft
      x-extension: true
      summary: Find faults in models, without deploying them
      description: >-
        Gives the result of `skep check --json`, and stores nothing. Checks share the thread and the memory of
        replays. A search that needs more memory, or ends after more than 15 seconds, is not `complete`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DraftCheckRequest'}}}}
      responses:
        '200': {description: 'The findings, also if a deployment would be rejected.', content: {application/json: {schema: {$ref: '#/components/schemas/DraftCheck'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/drafts/run:
    post:
      tags: [definitions]
      operationId: runDraft
      x-extension: true
      summary: Run a process step by step, without deploying it
      description: >-
        Starts an instance in memory and takes the steps, as `skep test` does. It stores nothing, so send all steps
        each time. No worker or connector is called, and no secret is read. What the files refer to but lack comes from the latest
        deployed versions that the caller may read. Runs share the thread and the memory of replays. The status is 400 if the first
        file cannot be deployed, the instance cannot start, or the run takes more than 100,000 events or 15 seconds.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DraftRunRequest'}}}}
      responses:
        '200': {description: 'The situation after the last step, or before the step that does not fit.', content: {application/json: {schema: {$ref: '#/components/schemas/DraftRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/drafts/evaluation:
    post:
      tags: [definitions]
      operationId: evaluateDraft
      x-extension: true
      summary: Evaluate a decision, without deploying it
      description: >-
        Stores nothing, and has the limits of `POST /v2/drafts/run`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DraftEvaluationRequest'}}}}
      responses:
        '200': {description: 'The result, also if the evaluation fails.', content: {application/json: {schema: {$ref: '#/components/schemas/DraftEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/releases:
    get:
      tags: [definitions]
      operationId: listReleases
      x-extension: true
      summary: List the releases, and the other deployments that are staged or rolled back
      description: >-
        Needs no history. A promoted release is listed while one of its members is the default. While some brokers run
        release 0.5, all requests for releases fail with the code `UPGRADE_PENDING`.
      parameters:
        - {name: tenantId, in: query, description: Lists only this tenant. Defaults to all tenants of the caller., schema: {type: string}}
      responses:
        '200': {description: 'The releases.', content: {application/json: {schema: {$ref: '#/components/schemas/ReleaseList'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [definitions]
      operationId: stageRelease
      x-extension: true
      summary: Stage files as a release
      description: >-
        Takes the parts of a deployment, without `staged`. The files need no process. `release.deploymentKey` names the
        release. Files that are already staged or rolled back return that release. If the files equal the default versions, nothing is
        staged, and the response has no `release`.
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/DeployRequest'}}}}
      responses:
        '200': {description: 'The versions, and the key of the release.', content: {application/json: {schema: {$ref: '#/components/schemas/Deployment'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/releases/{deploymentKey}:
    parameters:
      - {name: deploymentKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [definitions]
      operationId: getRelease
      x-extension: true
      summary: Get the state, the members and the rollout of a deployment
      description: >-
        Works for every deployment that has created versions, and needs no history.
      responses:
        '200': {description: 'The status.', content: {application/json: {schema: {$ref: '#/components/schemas/Release'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/releases/{deploymentKey}/rollout:
    parameters:
      - {name: deploymentKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    patch:
      tags: [definitions]
      operationId: rollOutRelease
      x-extension: true
      summary: Start or change the rollout of a release
      description: >-
        An absent property keeps its value, and null removes the condition or the guard. The status is 409 if instances
        could mix releases, or if the guard has stopped these files and no rollback has confirmed that.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReleaseRolloutRequest'}}}}
      responses:
        '200': {description: 'The status after the change. All partitions have applied the change, or five seconds have passed.', content: {application/json: {schema: {$ref: '#/components/schemas/Release'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/releases/{deploymentKey}/promotion:
    parameters:
      - {name: deploymentKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [definitions]
      operationId: promoteRelease
      x-extension: true
      summary: Make all members of a release the default, and end its rollout
      description: >-
        Running instances stay in their version. Repeating the request changes nothing.
      responses:
        '200': {description: 'The status after the change. All partitions have applied the change, or five seconds have passed.', content: {application/json: {schema: {$ref: '#/components/schemas/Release'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/releases/{deploymentKey}/rollback:
    parameters:
      - {name: deploymentKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [definitions]
      operationId: rollBackRelease
      x-extension: true
      summary: Withhold all members of a deployment, and end its rollout
      description: >-
        Also works after a promotion or a plain deployment, and confirms a stop by the guard. A member without another
        version stays in use, and a warning names it. Repeating the request changes nothing.
      responses:
        '200': {description: 'The status after the change. All partitions have applied the change, or five seconds have passed.', content: {application/json: {schema: {$ref: '#/components/schemas/Release'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/staging-policies:
    get:
      tags: [definitions]
      operationId: listStagingPolicies
      x-extension: true
      summary: List the processes whose plain deployments are staged
      description: >-
        Needs no history.
      parameters:
        - {name: tenantId, in: query, description: Lists only this tenant. Defaults to all tenants of the caller., schema: {type: string}}
      responses:
        '200': {description: 'The policies.', content: {application/json: {schema: {$ref: '#/components/schemas/StagingPolicyList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/staging-policies/{processDefinitionId}:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    put:
      tags: [definitions]
      operationId: addStagingPolicy
      x-extension: true
      summary: Stage every changed deployment that contains a process
      description: >-
        The process must be deployed. The policy applies to all clients, also over gRPC.
      responses:
        '204': {description: The process has the policy.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: removeStagingPolicy
      x-extension: true
      summary: Remove the staging policy of a process
      description: >-
        The releases that it has staged stay staged.
      responses:
        '204': {description: The process has no policy.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/rollouts:
    get:
      tags: [definitions]
      operationId: listRollouts
      x-extension: true
      summary: List the processes that have a rollout, or a staged or rolled-back version
      description: >-
        Needs no history. While some brokers run release 0.4, all requests for rollouts fail with the code
        `UPGRADE_PENDING`.
      parameters:
        - {name: tenantId, in: query, description: Lists only this tenant. Defaults to all tenants of the caller., schema: {type: string}}
      responses:
        '200': {description: The processes., content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStatusList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/rollouts/{processDefinitionId}:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getRollout
      x-extension: true
      summary: Get the default version, the withheld versions and the rollout of a process
      description: Works for every deployed process, and needs no history.
      responses:
        '200': {description: The status., content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStatus'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      tags: [definitions]
      operationId: changeRollout
      x-extension: true
      summary: Start or change the rollout of a staged version
      description: >-
        An absent property keeps its value, and null removes the condition or the guard. A rollout of another version
        replaces the running one, and keeps none of its values. A version that the guard has rolled back gets status 409 until a
        rollback confirms that.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RolloutRequest'}}}}
      responses:
        '200': {description: 'The status after the change. All partitions have applied the change, or five seconds have passed.', content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStatus'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/rollouts/{processDefinitionId}/promotion:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    post:
      tags: [definitions]
      operationId: promoteVersion
      x-extension: true
      summary: Make a newer version the default, and end the rollout
      description: Running instances stay in their version.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/PromotionRequest'}}}}
      responses:
        '200': {description: 'The status after the change. All partitions have applied the change, or five seconds have passed.', content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStatus'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/rollouts/{processDefinitionId}/rollback:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    post:
      tags: [definitions]
      operationId: rollBackVersion
      x-extension: true
      summary: End the rollout, or make an earlier version the default
      description: Also confirms a rollback by the guard, which ends its alert. Running instances stay in their version.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/RollbackRequest'}}}}
      responses:
        '200': {description: 'The status after the change. All partitions have applied the change, or five seconds have passed.', content: {application/json: {schema: {$ref: '#/components/schemas/RolloutStatus'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/rollouts/{processDefinitionId}/comparison:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    get:
      tags: [definitions]
      operationId: compareVersions
      x-extension: true
      summary: Compare the incidents, outcomes and durations of two versions
      description: >-
        Needs the history. Counts the instances that started in the period, each for the version in which it started,
        also after a migration. The verdicts compare only instances that started at about the same time, and incidents among those that
        got that far. A running instance is at least as slow as its age, and durations must be more than 10 % apart. A difference needs
        10 instances in each version, and `NO_DIFFERENCE` needs 100.
      parameters:
        - {name: candidateVersion, in: query, description: 'Defaults to the version of the rollout, or else the newest version if it is withheld, or else the default version.', schema: {type: integer, format: int32, minimum: 1}}
        - {name: baselineVersion, in: query, description: 'Defaults to the default version, or to the released version before it if the default is the candidate.', schema: {type: integer, format: int32, minimum: 1}}
        - {name: since, in: query, description: 'The start of the period. Defaults to the start of the rollout, or else to the deployment of the newer version.', schema: {type: string, format: date-time}}
      responses:
        '200': {description: The comparison., content: {application/json: {schema: {$ref: '#/components/schemas/VersionComparison'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{resourceKey}/deletion:
    parameters:
      - {name: resourceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [definitions]
      operationId: deleteResource
      summary: Delete a deployed version of a process, decision requirements, form or other resource
      description: >-
        A deleted process version starts no more instances, and is `DRAINING` until its running instances have ended. With
        `rejectIfRunning`, they prevent the deletion, unless they start between the check and the deletion. Its default depends on
        `skep.gateway.deletion.rejectIfRunning`, and on whether the cluster was upgraded from release 0.4.
        `deleteHistory` deletes only the instances that the
        caller can delete.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DeleteResourceRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/DeletedResource'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances:
    post:
      tags: [instances]
      operationId: createProcessInstance
      summary: Create a process instance
      description: >-
        With `awaitCompletion`, returns the result of the instance. If `requestTimeout` passes first, the response is 504 and
        contains the key of the instance, which keeps running.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CreateProcessInstanceRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedProcessInstance'}}}}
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
      summary: Cancel a process instance
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CancelProcessInstanceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/notes:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: addProcessInstanceNote
      x-extension: true
      summary: Add a note to a process instance
      description: An instance takes 100 notes, including those of its incidents and tasks; the next gets 409. So does an instance that has been archived to PostgreSQL.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AddNoteRequest'}}}}
      responses:
        '200': {description: The note was added., content: {application/json: {schema: {$ref: '#/components/schemas/AddedNote'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/notes/{noteKey}:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      - {name: noteKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    delete:
      tags: [instances]
      operationId: deleteProcessInstanceNote
      x-extension: true
      summary: Delete any note of a process instance, or of its incidents and tasks
      description: The notes of an instance that has been archived to PostgreSQL are removed only with the instance; the request gets 409.
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/{incidentKey}/notes:
    parameters:
      - {name: incidentKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: addIncidentNote
      x-extension: true
      summary: Add a note to an unresolved incident
      description: The note belongs to the process instance, and stays after the incident is resolved.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AddNoteRequest'}}}}
      responses:
        '200': {description: The note was added., content: {application/json: {schema: {$ref: '#/components/schemas/AddedNote'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/business-id-assignment:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: assignProcessInstanceBusinessId
      summary: Assign a business ID to a running root instance that has none
      description: Rejected if business ID uniqueness is enabled. Repeating the request with the same ID has no effect.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AssignProcessInstanceBusinessIdRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/import:
    post:
      tags: [instances]
      operationId: importProcessInstances
      x-extension: true
      summary: Import running process instances, each atomically and only once per ID
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImport'}}}}
      responses:
        '200': {description: 'One result for each instance, in request order.', content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImportResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/import/dry-run:
    post:
      tags: [instances]
      operationId: tryProcessInstanceImport
      x-extension: true
      summary: Validate an import and derive the omitted data, without importing
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImport'}}}}
      responses:
        '200': {description: 'One result for each instance, in request order.', content: {application/json: {schema: {$ref: '#/components/schemas/InstanceImportResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/export:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [instances]
      operationId: exportProcessInstance
      x-extension: true
      summary: Export a running root instance and its called instances
      parameters:
        - {name: source, in: query, schema: {type: string, maxLength: 256, default: skep}, description: The name of this cluster in the export}
      responses:
        '200': {description: The current state of the instance., content: {application/json: {schema: {$ref: '#/components/schemas/RunningInstance'}}}}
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
      summary: Suspend a process instance
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/resumption:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: resumeProcessInstance
      summary: Resume a suspended process instance
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/modification:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: modifyProcessInstance
      summary: Modify a process instance by activating and terminating elements atomically
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ModifyProcessInstanceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/modification/dry-run:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: tryModification
      x-extension: true
      summary: Preview a modification, or get the rejection that it would cause
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ModifyProcessInstanceRequest'}}}}
      responses:
        '200': {description: The effects that the request would have. Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/DryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{processInstanceKey}/migration:
    parameters:
      - {name: processInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: migrateProcessInstance
      summary: Migrate a process instance to another process definition
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateProcessInstanceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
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
      x-extension: true
      summary: Preview a migration, or get the rejection that it would cause
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateProcessInstanceRequest'}}}}
      responses:
        '200': {description: The effects that the request would have. Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/DryRun'}}}}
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
      summary: Set variables of an element instance or process instance
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SetVariablesRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation:
    parameters:
      - {name: adHocSubProcessInstanceKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: activateAdHocActivities
      summary: Activate activities in an ad-hoc sub-process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ActivateAdHocActivitiesRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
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
      summary: Resolve an incident and retry the failed step
      description: If the job has no retries left, update its retries first. The job keeps the results of its input mappings, unless withCurrentInputs is true.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ResolveIncidentRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/activation:
    post:
      tags: [jobs]
      operationId: activateJobs
      summary: Activate jobs of one type, with optional long polling
      description: >-
        A `requestTimeout` of 0 means 10 seconds. If there are no jobs, the list is empty. Jobs that were activated for a client
        that has disconnected are released immediately.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ActivateJobsRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ActivatedJobs'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    patch:
      tags: [jobs]
      operationId: updateJob
      summary: Update the retries, timeout or priority of a job
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateJobRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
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
      summary: Complete a job
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CompleteJobRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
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
      summary: Fail a job
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/FailJobRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/error:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: throwJobError
      summary: Throw a BPMN error for a job
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ThrowJobErrorRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/publication:
    post:
      tags: [messages]
      operationId: publishMessage
      summary: Publish a message, which is buffered for its time to live
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PublishMessageRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/PublishedMessage'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/import:
    post:
      tags: [messages]
      operationId: importMessage
      x-extension: true
      summary: Import a buffered message from another engine, without starting instances
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ImportMessageRequest'}}}}
      responses:
        '200': {description: 'The message key, or 0 if the deadline has passed and the message was not buffered.', content: {application/json: {schema: {$ref: '#/components/schemas/PublishedMessage'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/correlation:
    post:
      tags: [messages]
      operationId: correlateMessage
      summary: Correlate a message to an open subscription and return the process instance
      description: >-
        With several partitions, a search can show a subscription shortly before it is open on the partition of the correlation
        key, so this request can briefly return 404.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CorrelateMessageRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CorrelatedMessage'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '503': {$ref: '#/components/responses/NotNow'}
        '504': {$ref: '#/components/responses/TooLate'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/delivery:
    post:
      tags: [messages]
      operationId: deliverMessage
      x-extension: true
      summary: Correlate a message to selected process instances, whichever correlation key their model has
      description: >-
        It needs the history, and selects among the instances that the caller may update and that are not suspended.
        If none waits for the message, it starts the processes that have a start event for it. Otherwise the request waits while a
        selected instance has open jobs. A message that reaches an instance also starts other processes with a start event for it.
        After 504, some receivers may have the message. To get exactly one delivery even if a gateway fails, send the messages of
        the dry run to `/v2/messages/correlation`, each with its own idempotency key.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MessageDeliveryRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/MessageDelivery'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        '504': {$ref: '#/components/responses/TooLate'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/delivery/dry-run:
    post:
      tags: [messages]
      operationId: tryMessageDelivery
      x-extension: true
      summary: List the receivers that the delivery of a message would select
      description: If there is no receiver, the response has neither messages nor a start.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MessageDeliveryDryRunRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/MessageDelivery'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/signals/pending-receivers/search:
    post:
      tags: [messages]
      operationId: searchPendingSignalReceivers
      x-extension: true
      summary: Wait for the process instances that may be about to subscribe to a signal
      description: >-
        These instances have a listener, or a delegate or script of a converted model, under way, and their model
        names the signal or calls another process. Only instances that the caller may update are found.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PendingSignalReceiversRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/PendingSignalReceivers'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/signals/broadcast:
    post:
      tags: [messages]
      operationId: broadcastSignal
      summary: Broadcast a signal
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastSignalRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/BroadcastSignal'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/conditionals/evaluation:
    post:
      tags: [messages]
      operationId: evaluateConditionals
      summary: Evaluate conditional start events against the given variables
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/EvaluateConditionalsRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ConditionalEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/evaluation:
    post:
      tags: [definitions]
      operationId: evaluateDecision
      summary: Evaluate a decision
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/EvaluateDecisionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}/assignment:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: assignTask
      summary: Assign a user task, including a job-based one
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AssignTaskRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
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
      summary: Unassign a user task
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}/completion:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: completeTask
      summary: Complete a user task
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CompleteTaskRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    patch:
      tags: [tasks]
      operationId: updateTask
      summary: Update the dates, candidates or priority of a user task
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/UpdateTaskRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [search]
      operationId: get-user-tasks
      summary: Get a user task
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/UserTask'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/sequence-flows:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: flowsOfInstance
      summary: Get the sequence flows that a process instance has taken
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/SequenceFlows'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/trace:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: traceOfInstance
      x-extension: true
      summary: Get the OpenTelemetry trace of a process instance
      responses:
        '200': {description: Both fields are null unless the instance is traced and sampled., content: {application/json: {schema: {$ref: '#/components/schemas/Trace'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/call-hierarchy:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: callersOfInstance
      summary: Get the call hierarchy of a process instance
      responses:
        '200': {description: 'The call hierarchy, starting with the root instance.', content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/CallHierarchyEntry'}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/explanation:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: explainInstance
      x-extension: true
      summary: Explain the expressions and incidents of a process instance
      parameters:
        - {name: elementInstanceKey, in: query, description: 'Only this element instance. Without it, all that have an expression or an incident.', schema: {$ref: '#/components/schemas/Key'}}
      responses:
        '200': {description: The elements in the order in which they started., content: {application/json: {schema: {$ref: '#/components/schemas/InstanceExplanation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/wait-reasons:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: getWaitReasons
      x-extension: true
      summary: Get the reasons why a process instance is waiting
      parameters:
        - {name: elementInstanceKeys, in: query, description: 'Up to 100 keys, separated by commas. The key of the process instance selects the process. The default is the process and its first 100 active elements.', schema: {type: string}}
        - {name: at, in: query, description: 'An earlier time, at which the elements in elementInstanceKeys were active. The reasons are then limited to jobs with their failures, user tasks, child instances and messages.', schema: {type: string, format: date-time}}
      responses:
        '200': {description: 'The reasons of the elements, followed by those of the process.', content: {application/json: {schema: {$ref: '#/components/schemas/WaitReasonList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/pending-steps/search:
    post:
      tags: [search]
      operationId: searchPendingSteps
      x-extension: true
      summary: Ask whether the engine has yet to continue process instances, or to deliver messages or signals
      description: The status is 403 if the caller may not read a running instance of one of the call hierarchies.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PendingStepsRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/PendingSteps'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/steps:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: stepsOfInstance
      x-extension: true
      summary: Get the steps of a process instance with their variable changes
      responses:
        '200': {description: The steps in their order., content: {application/json: {schema: {$ref: '#/components/schemas/InstanceSteps'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/scenario:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: scenarioOfInstance
      x-extension: true
      summary: Get a test scenario that repeats an ended process instance
      description: Also needs READ_PROCESS_DEFINITION. The status is 409 if the instance is running, or cannot be repeated from its history.
      responses:
        '200': {description: A file for `skep test`., content: {application/json: {schema: {$ref: '#/components/schemas/InstanceScenario'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/replay:
    post:
      tags: [search]
      operationId: replayProcessInstances
      x-extension: true
      summary: Run ended instances against changed models
      description: >-
        Replays one page of ended instances in memory, the latest end first, in the default versions and in the
        files. It deploys and changes nothing. Only instances and definitions that the caller can read are used. A page ends early
        after a few seconds. Repeat the request with `after` until `endCursor` is null. Add up the `groups` that have the same
        `description`, the `differences` that have the same `id`, and the equal `changes`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReplayRequest'}}}}
      responses:
        '200': {description: The groups of this page., content: {application/json: {schema: {$ref: '#/components/schemas/ReplayResult'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/expression/evaluation:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: evaluateInInstance
      x-extension: true
      summary: Evaluate a FEEL expression at a step of a process instance
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/InstanceEvaluationRequest'}}}}
      responses:
        '200': {description: The result and the values that were read., content: {application/json: {schema: {$ref: '#/components/schemas/ExplainedExpression'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/statistics/element-instances:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: countElementsOfInstance
      summary: Get element instance statistics of a process instance
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ElementStatisticsList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/incidents/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: incidentsOfInstance
      summary: Search incidents of a process instance and its called instances
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/InstanceIncidentSearch'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/{key}/incidents/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: incidentsOfElement
      summary: Search incidents of an element instance and its descendants
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/InstanceIncidentSearch'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/statistics/element-instances:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: countElementsOfDefinition
      summary: Get element instance statistics of a process definition
      description: Counts only in running process instances, unless the filter has a `state`.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ElementStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ElementStatisticsList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/process-instances:
    post:
      tags: [search]
      operationId: countInstancesByProcess
      summary: Count process instances, with and without incidents, by process
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstanceStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/late-instances:
    post:
      tags: [search]
      operationId: countLateInstances
      x-extension: true
      summary: Count the running process instances that have passed their target time, by process version
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstanceStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/LateInstancesPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/process-instances-by-version:
    post:
      tags: [search]
      operationId: countInstancesByVersion
      summary: Count process instances, with and without incidents, by process version
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstanceStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/VersionStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/groups:
    post:
      tags: [search]
      operationId: groupIncidents
      x-extension: true
      summary: Group the active incidents by cause, process and element
      description: >-
        Without a sort, the group that began last comes first. To select a group's incidents, filter by its `errorCause`,
        `errorType`, `tenantId`, `processDefinitionId` and `elementId`.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentGroupPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-error:
    post:
      tags: [search]
      operationId: countInstancesByError
      summary: Count process instances by error
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-error-pattern:
    post:
      tags: [search]
      operationId: countInstancesByErrorPattern
      x-extension: true
      summary: Count process instances by error pattern, ignoring numbers and IDs in the message
      description: >-
        An error pattern is the first line of the error message, with `#` in place of each number and ID.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorPatternStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-element:
    post:
      tags: [search]
      operationId: countInstancesWithErrorByElement
      x-extension: true
      summary: Count process instances with an error by element
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorElementStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-definition:
    post:
      tags: [search]
      operationId: countInstancesWithErrorByDefinition
      summary: Count process instances with an error by process definition
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/IncidentStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/ErrorDefinitionStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: variablesOfTask
      summary: Search the variables of a user task, including shadowed ones
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TaskVariableSearch'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/audit-logs/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: auditLogOfTask
      summary: Search the audit log of a user task
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TaskAuditLogSearch'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/AuditLogPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/effective-variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: effectiveVariablesOfTask
      summary: Search the effective variables of a user task, one per name
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TaskVariableSearch'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/xml:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: xml-process-definitions
      summary: Get the BPMN XML of a process definition
      description: >-
        Always UTF-8 without a byte order mark, with a matching XML declaration, whichever encoding was deployed.
      responses:
        '200': {description: 'The file in UTF-8, regardless of the encoding in which it was deployed.', content: {text/xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/description:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: describeProcessDefinition
      x-extension: true
      summary: Get the elements, triggers and names in the BPMN file of a process definition
      responses:
        '200': {description: 'The description of the whole file, which can contain other processes.', content: {application/json: {schema: {$ref: '#/components/schemas/ModelDescription'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/{key}/xml:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: xml-decision-definitions
      summary: Get the DMN XML of a decision definition
      description: >-
        Always UTF-8 without a byte order mark, with a matching XML declaration, whichever encoding was deployed.
      responses:
        '200': {description: 'The file in UTF-8, regardless of the encoding in which it was deployed.', content: {text/xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-requirements/{key}/xml:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: xml-decision-requirements
      summary: Get the DMN XML of decision requirements
      description: >-
        Always UTF-8 without a byte order mark, with a matching XML declaration, whichever encoding was deployed.
      responses:
        '200': {description: 'The file in UTF-8, regardless of the encoding in which it was deployed.', content: {text/xml: {schema: {type: string}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: startForm
      summary: Get the start form of a process
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/Form'}}}}
        '204': {description: There is no form.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: formOfAnyTask
      x-extension: true
      summary: Get the deployed or embedded form of a task, including a job-based one
      responses:
        '200': {description: The form., content: {application/json: {schema: {$ref: '#/components/schemas/TaskForm'}}}}
        '204': {description: 'The task has no form, or its form is not stored in Skep.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documentation:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: documentationOfTask
      x-extension: true
      summary: Get the element documentation of a task
      responses:
        '200': {description: 'The text, or null.', content: {application/json: {schema: {$ref: '#/components/schemas/TaskDocumentation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/diagram:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: diagramOfTask
      x-extension: true
      summary: Get the diagram of a task's process
      description: Returns the BPMN file without expressions, scripts, documentation and extensions.
      responses:
        '200': {description: The diagram., content: {application/json: {schema: {$ref: '#/components/schemas/TaskDiagram'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/task-processes:
    get:
      tags: [search]
      operationId: taskProcesses
      x-extension: true
      summary: List the processes of the tasks that the caller can read
      description: Covers open and ended tasks.
      responses:
        '200': {description: The processes., content: {application/json: {schema: {$ref: '#/components/schemas/TaskProcesses'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/task-assignees:
    get:
      tags: [tasks]
      operationId: taskAssignees
      x-extension: true
      summary: Find users to whom the caller can assign tasks
      description: Returns up to 50 stored users who share a tenant with the caller.
      parameters:
        - {name: text, in: query, schema: {type: string}, description: 'A part of the username or display name, in any case.'}
      responses:
        '200': {description: The users., content: {application/json: {schema: {$ref: '#/components/schemas/TaskAssignees'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/startable-processes:
    get:
      tags: [search]
      operationId: startableProcesses
      x-extension: true
      summary: List the processes that the caller can start
      description: Returns the latest version of up to 10,000 processes. A caller without the role work also needs READ_PROCESS_DEFINITION.
      responses:
        '200': {description: The processes., content: {application/json: {schema: {$ref: '#/components/schemas/StartableProcesses'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/startable-processes/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: formOfStartableProcess
      x-extension: true
      summary: Get the deployed or embedded start form of a process that the caller can start
      description: A caller without the role work also needs READ_PROCESS_DEFINITION. Returns 404 if the form is not deployed.
      responses:
        '200': {description: The form., content: {application/json: {schema: {$ref: '#/components/schemas/TaskForm'}}}}
        '204': {description: The process has no start form.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/startable-processes/{key}/version:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: versionOfStartableProcess
      x-extension: true
      summary: Choose the version that a user starts, and get its start form
      description: For the default version of a rollout whose candidate has another start form, each call draws a version by the share. A caller without the role work also needs READ_PROCESS_DEFINITION.
      responses:
        '200': {description: The version and its form., content: {application/json: {schema: {$ref: '#/components/schemas/StartableVersion'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/effective-variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: effectiveVariablesOfAnyTask
      x-extension: true
      summary: Search the effective variables of a task, including a job-based one
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TaskVariableSearch'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/VariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/variables:
    post:
      tags: [search]
      operationId: variablesOfTasks
      x-extension: true
      summary: Get selected variables of several tasks, for example for list columns
      description: For each name, returns the innermost variable among those of the task, its enclosing scope and its process instance.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/VariablesOfTasksRequest'}}}}
      responses:
        '200': {description: The requested variables that exist., content: {application/json: {schema: {$ref: '#/components/schemas/TaskVariables'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documents:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [documents]
      operationId: createDocumentForTask
      x-extension: true
      summary: Upload a document for an open task that the caller can complete, without document permissions
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/CreateDocumentForTaskRequest'}}}}
      responses:
        '201': {description: The document is stored durably on a majority of its brokers., content: {application/json: {schema: {$ref: '#/components/schemas/DocumentReference'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documents/{documentId}:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      - {name: documentId, in: path, required: true, schema: {type: string}}
    get:
      tags: [documents]
      operationId: getDocumentOfTask
      x-extension: true
      summary: Download a document that a task's variables refer to, without document permissions
      parameters:
        - {name: contentHash, in: query, schema: {type: string}, description: The hash from the document reference. Required unless the caller can read all documents}
      responses:
        '200': {description: The file., content: {'*/*': {schema: {type: string, format: binary}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/notes:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: addTaskNote
      x-extension: true
      summary: Add a note to an open task, including a job-based one
      description: The note belongs to the process instance, and stays after the task ends.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AddNoteRequest'}}}}
      responses:
        '200': {description: The note was added., content: {application/json: {schema: {$ref: '#/components/schemas/AddedNote'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/notes/{noteKey}:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      - {name: noteKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    delete:
      tags: [tasks]
      operationId: deleteTaskNote
      x-extension: true
      summary: Delete your own note of an open task
      description: A note of another user gets 409.
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/notes/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: searchTaskNotes
      x-extension: true
      summary: Search the notes of a task
      description: It does not find the notes of the process instance and its incidents.
      parameters:
        - {name: ofAllTasks, in: query, description: Also find the notes of the other tasks of its process instance., schema: {type: boolean, default: false}}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoteSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/NotePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/completion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: completeAnyTask
      x-extension: true
      summary: Complete a task, including a job-based one, and record who completed it; 409 if it is assigned to another user
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CompleteAnyTaskRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/postponement:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    put:
      tags: [tasks]
      operationId: postponeTask
      x-extension: true
      summary: Postpone a task for yourself
      description: >-
        The postponement ends at the due date at the latest, and when the assignee changes. Returns 409 if the task is overdue, or
        assigned to another user.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PostponeTaskRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [tasks]
      operationId: endPostponement
      x-extension: true
      summary: End your postponement of a task
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/follow-up-date:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    put:
      tags: [tasks]
      operationId: setFollowUpDate
      x-extension: true
      summary: Set the follow-up date of a task, and postpone the task until then
      description: >-
        The task is postponed for its assignee, or else for the caller. Unless the caller may update the task, it must be assigned
        to the caller. Returns 409 for a job-based task.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SetFollowUpDateRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: taskForm
      summary: Get the form of a user task
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/Form'}}}}
        '204': {description: There is no form.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/cancellation:
    post:
      tags: [batches]
      operationId: cancelMany
      summary: Cancel the running process instances that match a filter
      description: >-
        Selects only root instances that are ACTIVE or SUSPENDED.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchCancellationRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/cancellation/dry-run:
    post:
      tags: [batches]
      operationId: tryCancellationOfMany
      x-extension: true
      summary: List the process instances that a batch cancellation would select
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchCancellationRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/suspension:
    post:
      tags: [batches]
      operationId: suspendMany
      summary: Suspend the active process instances that match a filter
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/suspension/dry-run:
    post:
      tags: [batches]
      operationId: trySuspensionOfMany
      x-extension: true
      summary: List the process instances that a batch suspension would select
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/resumption:
    post:
      tags: [batches]
      operationId: resumeMany
      summary: Resume the suspended process instances that match a filter
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/resumption/dry-run:
    post:
      tags: [batches]
      operationId: tryResumptionOfMany
      x-extension: true
      summary: List the process instances that a batch resumption would select
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/retry:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: retryJob
      x-extension: true
      summary: Retry a failed job now, skipping its backoff
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/{timerKey}/trigger:
    parameters:
      - {name: timerKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: triggerTimer
      x-extension: true
      summary: Trigger a timer now
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '200': {description: The process instance that continued or was started., content: {application/json: {schema: {$ref: '#/components/schemas/TriggeredTimer'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/{timerKey}/rescheduling:
    parameters:
      - {name: timerKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: rescheduleTimer
      x-extension: true
      summary: Reschedule a timer
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RescheduleTimerRequest'}}}}
      responses:
        '200': {description: The key of the timer after rescheduling., content: {application/json: {schema: {$ref: '#/components/schemas/RescheduledTimer'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/trigger:
    post:
      tags: [batches]
      operationId: triggerTimers
      x-extension: true
      summary: Trigger the timers that match a filter
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TriggerTimersRequest'}}}}
      responses:
        '200': {description: The batch operation., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/trigger/dry-run:
    post:
      tags: [batches]
      operationId: tryTriggerOfTimers
      x-extension: true
      summary: List the timers that a batch would trigger
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TriggerTimersRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/rescheduling:
    post:
      tags: [batches]
      operationId: rescheduleTimers
      x-extension: true
      summary: Reschedule the timers that match a filter
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RescheduleTimersRequest'}}}}
      responses:
        '200': {description: The batch operation., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/rescheduling/dry-run:
    post:
      tags: [batches]
      operationId: tryReschedulingOfTimers
      x-extension: true
      summary: List the timers that a batch would reschedule
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RescheduleTimersRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/start-timers/suspension:
    post:
      tags: [definitions]
      operationId: pauseStartTimers
      x-extension: true
      summary: Pause the start timers of all versions of a process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PauseStartTimersRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/start-timers/resumption:
    post:
      tags: [definitions]
      operationId: resumeStartTimers
      x-extension: true
      summary: Resume the start timers of a process
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ResumeStartTimersRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/batch-update:
    post:
      tags: [batches]
      operationId: updateJobs
      summary: Update the unfinished jobs that match a filter
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateJobsRequest'}}}}
      responses:
        '200': {description: The batch operation., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/batch-update/dry-run:
    post:
      tags: [batches]
      operationId: tryUpdateOfJobs
      x-extension: true
      summary: List the jobs that a batch would update
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateJobsRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/restart:
    post:
      tags: [instances]
      operationId: restartInstance
      x-extension: true
      summary: Restart a finished root instance with its variables, tags and business ID
      description: The new instance has the tag `restartOf:KEY`. A repeated request creates no second instance unless it sets `again`.
      parameters:
        - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/RestartInstanceRequest'}}}}
      responses:
        '200': {description: A new process instance exists., content: {application/json: {schema: {$ref: '#/components/schemas/Restart'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/restart:
    post:
      tags: [batches]
      operationId: restartMany
      x-extension: true
      summary: Restart up to 1,000 finished root instances that match a filter
      description: >-
        `expectedCount` includes the instances that are skipped because of an earlier restart.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RestartManyRequest'}}}}
      responses:
        '200': {description: The result for each instance., content: {application/json: {schema: {$ref: '#/components/schemas/Restarts'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/restart/dry-run:
    post:
      tags: [batches]
      operationId: tryRestartOfMany
      x-extension: true
      summary: List the process instances that a restart would select
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RestartManyRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/erasure:
    post:
      tags: [batches]
      operationId: eraseMany
      x-extension: true
      summary: Erase personal data, by a filter or by its values, from the history and all files
      description: The files are replaced even if nothing matches. You can repeat the request after a failure.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ErasureRequest'}}}}
      responses:
        '200': {description: The receipt. The erasure was written to the logs of all partitions., content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/erasure/dry-run:
    post:
      tags: [batches]
      operationId: tryErasure
      x-extension: true
      summary: Count and list the data that an erasure would remove
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ErasureRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ErasureExtent'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/personal-data/erasure:
    get:
      tags: [batches]
      operationId: erasureStatus
      x-extension: true
      summary: Get the places that may still contain erased values
      responses:
        '200': {description: 'The status that the replicas and the backup store report, for the last erasure and all earlier ones.', content: {application/json: {schema: {$ref: '#/components/schemas/ErasureStatus'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/personal-data/masks:
    get:
      tags: [batches]
      operationId: masks
      x-extension: true
      summary: Get the variables that are masked for the caller
      responses:
        '200': {description: The patterns of the masked variable names. Empty if the caller can see all variables., content: {application/json: {schema: {$ref: '#/components/schemas/Masks'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/deletion:
    post:
      tags: [batches]
      operationId: deleteMany
      summary: Delete the finished process instances that match a filter
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/deletion/dry-run:
    post:
      tags: [batches]
      operationId: tryDeletionOfMany
      x-extension: true
      summary: List the process instances that a batch deletion would select
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchSelectionRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/resolution:
    post:
      tags: [batches]
      operationId: resolveIncidents
      x-extension: true
      summary: Resolve the active incidents that match a filter
      description: >-
        Other incidents of the same instances stay. A job without retries gets one. `expectedCount` counts incidents.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/IncidentResolutionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/resolution/dry-run:
    post:
      tags: [batches]
      operationId: tryResolutionOfIncidents
      x-extension: true
      summary: List the incidents that a batch would resolve
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/IncidentResolutionRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/variable-update:
    post:
      tags: [batches]
      operationId: updateVariableOfIncidents
      x-extension: true
      summary: Set a variable for the active incidents that match a filter
      description: >-
        Starts a batch operation of the type UPDATE_VARIABLE, whose items are the incidents. The variable is set in the nearest
        scope that has it, but not in the copy that an input mapping such as `=amount` to `amount` has made for the element. A new variable goes
        into the process instance, or into the multi-instance iteration whose variables the expression reads. A variable that incidents share
        is set once; if the expression reads their local variables, all but the first of them fail. An item also fails if the expression
        fails, gives null with a warning, or reads a variable that is masked for the caller. The caller needs READ_PROCESS_INSTANCE and
        UPDATE_PROCESS_INSTANCE on each process, and EVALUATE on EXPRESSION for an expression. If `skep.personalData.overwrite` protects
        the variable, the response is 403. The value is stored with the operation only until it ends.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/IncidentVariableRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/variable-update/dry-run:
    post:
      tags: [batches]
      operationId: tryVariableOfIncidents
      x-extension: true
      summary: Preview the values that a batch would set for incidents
      description: >-
        Runs the change and the retry of the first 1,000 incidents in memory, each without the changes for the others.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/IncidentVariableRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/IncidentVariablePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/incident-resolution:
    post:
      tags: [batches]
      operationId: resolveMany
      summary: Resolve the incidents of the process instances that match a filter
      description: >-
        Selects instances that are ACTIVE or SUSPENDED, and the instances that they have called, at any depth. Each incident is
        resolved once. `expectedCount` counts the matching instances, not their incidents.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchResolutionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/incident-resolution/dry-run:
    post:
      tags: [batches]
      operationId: tryResolutionOfMany
      x-extension: true
      summary: List the process instances whose incidents a batch would resolve
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BatchResolutionRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/migration:
    post:
      tags: [batches]
      operationId: migrateMany
      summary: Migrate the process instances that match a filter
      description: >-
        Selects only instances that are ACTIVE or SUSPENDED.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateManyRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/migration/dry-run:
    post:
      tags: [batches]
      operationId: tryMigrationOfMany
      x-extension: true
      summary: Preview a batch migration, including the instances that would be rejected
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MigrateManyRequest'}}}}
      responses:
        '200': {description: The effects that the request would have. Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/BatchDryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/modification:
    post:
      tags: [batches]
      operationId: modifyMany
      summary: Modify the process instances that match a filter by moving them from one element to another
      description: >-
        Selects only instances that are ACTIVE or SUSPENDED.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ModifyManyRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/modification/dry-run:
    post:
      tags: [batches]
      operationId: tryModificationOfMany
      x-extension: true
      summary: Preview a batch modification, including the instances that would be rejected
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ModifyManyRequest'}}}}
      responses:
        '200': {description: The effects that the request would have. Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/BatchDryRun'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/incident-resolution:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: resolveAllOfInstance
      summary: Resolve all incidents of a process instance
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ResolveIncidentRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}/cancellation:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: cancellationOfBatch
      summary: Cancel a batch operation
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}/suspension:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: suspensionOfBatch
      summary: Suspend a batch operation
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/{key}/resumption:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [batches]
      operationId: resumptionOfBatch
      summary: Resume a batch operation
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/expression/evaluation:
    post:
      tags: [definitions]
      operationId: evaluateExpression
      summary: Evaluate an expression
      description: >-
        The expression sees the cluster variables that the caller can read. A `scopeKey` must be in the same tenant, and requires
        READ_PROCESS_INSTANCE on its process.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/EvaluateExpressionRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ExpressionEvaluation'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/global:
    post:
      tags: [definitions]
      operationId: createGlobalClusterVariable
      summary: Create a global cluster variable, which expressions read as camunda.vars.env.NAME
      description: >-
        When the request returns, every partition has the value. All cluster variables together can have 256 KB. The `kind` cannot
        be changed. Metadata keys can have 256 characters, and string values 8,192. Expressions cannot read the metadata.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CreateClusterVariableRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '409': {description: A cluster variable with this name already exists., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/global/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getGlobalClusterVariable
      summary: Get a global cluster variable
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateGlobalClusterVariable
      summary: Update a global cluster variable
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateClusterVariableRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: deleteGlobalClusterVariable
      summary: Delete a global cluster variable
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/tenants/{tenantId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [definitions]
      operationId: createTenantClusterVariable
      summary: Create a tenant-scoped cluster variable, which expressions read as camunda.vars.env.NAME
      description: >-
        For this tenant, the variable overrides the global variable with the same name.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CreateClusterVariableRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '409': {description: A cluster variable with this name already exists., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/tenants/{tenantId}/{name}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: name, in: path, required: true, schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getTenantClusterVariable
      summary: Get a tenant-scoped cluster variable
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateTenantClusterVariable
      summary: Update a tenant-scoped cluster variable
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UpdateClusterVariableRequest'}}}}
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableValue'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: deleteTenantClusterVariable
      summary: Delete a tenant-scoped cluster variable
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/secrets/list:
    post:
      tags: [definitions]
      operationId: listSecrets
      summary: List the secret references that the caller is permitted to see
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ListSecretsRequest'}}}}
      responses:
        '200': {description: 'The references, sorted.', content: {application/json: {schema: {$ref: '#/components/schemas/SecretReferences'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/secrets/resolve:
    post:
      tags: [definitions]
      operationId: resolveSecrets
      summary: Resolve secret references to their values
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ResolveSecretsRequest'}}}}
      responses:
        '200': {description: Each reference is in one of the two lists., content: {application/json: {schema: {$ref: '#/components/schemas/ResolvedSecrets'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents:
    post:
      tags: [documents]
      operationId: createDocument
      summary: Upload a document
      parameters:
        - {name: documentId, in: query, schema: {type: string}, description: 'Letters, digits, dots, dashes and underscores. Generated if omitted'}
        - {name: storeId, in: query, schema: {type: string, enum: [local]}}
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/CreateDocumentForTaskRequest'}}}}
      responses:
        '201': {description: The document is stored durably on a majority of its brokers., content: {application/json: {schema: {$ref: '#/components/schemas/DocumentReference'}}}}
        '409': {description: A document with this ID already exists., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        '413': {description: The file is larger than skep.documents.maxFileSize., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        '507': {description: The limit on the total size or number of documents has been reached., content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/batch:
    post:
      tags: [documents]
      operationId: createDocuments
      summary: Upload several documents, each of which succeeds or fails independently
      requestBody: {required: true, content: {multipart/form-data: {schema: {$ref: '#/components/schemas/CreateDocumentsRequest'}}}}
      responses:
        '201': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedDocuments'}}}}
        '207': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedDocuments'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/{documentId}:
    parameters:
      - {name: documentId, in: path, required: true, schema: {type: string}}
    get:
      tags: [documents]
      operationId: getDocument
      summary: Download a document, verified against its hash
      parameters:
        - {name: contentHash, in: query, schema: {type: string}, description: The request is rejected if the content has a different hash}
        - {name: tenantId, in: query, schema: {type: string}, description: Returns the document only if this tenant can read it}
      responses:
        '200': {description: The file., content: {'*/*': {schema: {type: string, format: binary}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [documents]
      operationId: deleteDocument
      summary: Delete a document
      responses:
        '204': {description: The request succeeded.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/{documentId}/links:
    parameters:
      - {name: documentId, in: path, required: true, schema: {type: string}}
    post:
      tags: [documents]
      operationId: linkDocument
      summary: Create a temporary link that allows downloading a document from any gateway without authentication
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/LinkDocumentRequest'}}}}
      responses:
        '201': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/DocumentLink'}}}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/statistics/wait-states:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: waitStateStatistics
      summary: Count the waiting element instances of a process instance by element
      responses:
        '200': {description: The result of the request., content: {application/json: {schema: {$ref: '#/components/schemas/WaitStateStatisticsList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/users:
    post:
      tags: [directory]
      operationId: createUser
      summary: Create a user
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewUser'}}}}
      responses:
        '201': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/users/search:
    post:
      tags: [directory]
      operationId: search-users
      summary: Search users
      description: >-
        Users from the users file have the `source` FILE. They can be members and owners, but you can change them only in the
        file. Their memberships and authorizations remain after you remove their line.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/UserPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/users/{username}:
    parameters:
      - {name: username, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-user
      summary: Get a user
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateUser
      summary: Update a user
      description: >-
        Keeps the fields that you omit. Passwords are stored as PBKDF2 hashes, which appear in no response and no record.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UserChange'}}}}
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteUser
      summary: Delete a user with its assignments and authorizations
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups:
    post:
      tags: [directory]
      operationId: createGroup
      summary: Create a group
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewGroup'}}}}
      responses:
        '201': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/search:
    post:
      tags: [directory]
      operationId: search-groups
      summary: Search groups
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/GroupPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-group
      summary: Get a group
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateGroup
      summary: Update a group
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GroupChange'}}}}
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteGroup
      summary: Delete a group with its assignments and authorizations
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/users/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchUsersOfGroup
      summary: Search the users of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/users/{username}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
      - {name: username, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignUserToGroup
      summary: Assign a user to a group
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignUserFromGroup
      summary: Unassign a user from a group
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/clients/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchClientsOfGroup
      summary: Search the clients of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/clients/{clientId}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
      - {name: clientId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignClientToGroup
      summary: Assign a client to a group
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignClientFromGroup
      summary: Unassign a client from a group
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/mapping-rules/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchMappingRulesOfGroup
      summary: Search the mapping rules of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignMappingRuleToGroup
      summary: Assign a mapping rule to a group
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignMappingRuleFromGroup
      summary: Unassign a mapping rule from a group
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/groups/{groupId}/roles/search:
    parameters:
      - {name: groupId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchRolesOfGroup
      summary: Search the roles of a group
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/RolePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles:
    post:
      tags: [directory]
      operationId: createRole
      summary: Create a role
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewRole'}}}}
      responses:
        '201': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Role'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/search:
    post:
      tags: [directory]
      operationId: search-roles
      summary: Search roles
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/RolePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-role
      summary: Get a role
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Role'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateRole
      summary: Update a role
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RoleChange'}}}}
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Role'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteRole
      summary: Delete a role with its assignments and authorizations
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/users/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchUsersOfRole
      summary: Search the users of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/users/{username}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: username, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignUserToRole
      summary: Assign a role to a user
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignUserFromRole
      summary: Unassign a role from a user
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/clients/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchClientsOfRole
      summary: Search the clients of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/clients/{clientId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: clientId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignClientToRole
      summary: Assign a role to a client
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignClientFromRole
      summary: Unassign a role from a client
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/groups/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchGroupsOfRole
      summary: Search the groups of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/groups/{groupId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: groupId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignGroupToRole
      summary: Assign a role to a group
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignGroupFromRole
      summary: Unassign a role from a group
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/mapping-rules/search:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchMappingRulesOfRole
      summary: Search the mapping rules of a role
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/roles/{roleId}/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: roleId, in: path, required: true, schema: {type: string}}
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignMappingRuleToRole
      summary: Assign a role to a mapping rule
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignMappingRuleFromRole
      summary: Unassign a role from a mapping rule
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants:
    post:
      tags: [directory]
      operationId: createTenant
      summary: Create a tenant
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewTenant'}}}}
      responses:
        '201': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Tenant'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/search:
    post:
      tags: [directory]
      operationId: search-tenants
      summary: Search tenants
      description: >-
        A tenant that has processes but no entry has the `source` IN_USE. Create it before you add members.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/TenantPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-tenant
      summary: Get a tenant
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Tenant'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateTenant
      summary: Update a tenant
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TenantChange'}}}}
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Tenant'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteTenant
      summary: Delete a tenant with its assignments and authorizations
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/users/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchUsersOfTenant
      summary: Search the users of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/users/{username}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: username, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignUserToTenant
      summary: Assign a user to a tenant
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignUserFromTenant
      summary: Unassign a user from a tenant
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/clients/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchClientsOfTenant
      summary: Search the clients of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/clients/{clientId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: clientId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignClientToTenant
      summary: Assign a client to a tenant
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignClientFromTenant
      summary: Unassign a client from a tenant
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/groups/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchGroupsOfTenant
      summary: Search the groups of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MemberPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/groups/{groupId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: groupId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignGroupToTenant
      summary: Assign a group to a tenant
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignGroupFromTenant
      summary: Unassign a group from a tenant
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/roles/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchRolesOfTenant
      summary: Search the roles of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/RolePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/roles/{roleId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: roleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignRoleToTenant
      summary: Assign a role to a tenant
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignRoleFromTenant
      summary: Unassign a role from a tenant
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/mapping-rules/search:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
    post:
      tags: [directory]
      operationId: searchMappingRulesOfTenant
      summary: Search the mapping rules of a tenant
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tenants/{tenantId}/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: tenantId, in: path, required: true, schema: {type: string}}
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    put:
      tags: [directory]
      operationId: assignMappingRuleToTenant
      summary: Assign a mapping rule to a tenant
      responses:
        '204': {description: The member is assigned.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: unassignMappingRuleFromTenant
      summary: Unassign a mapping rule from a tenant
      responses:
        '204': {description: The member is unassigned.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/mapping-rules:
    post:
      tags: [directory]
      operationId: createMappingRule
      summary: Create a mapping rule
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewMappingRule'}}}}
      responses:
        '201': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRule'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/mapping-rules/search:
    post:
      tags: [directory]
      operationId: search-mapping-rules
      summary: Search mapping rules
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRulePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/mapping-rules/{mappingRuleId}:
    parameters:
      - {name: mappingRuleId, in: path, required: true, schema: {type: string}}
    get:
      tags: [directory]
      operationId: get-mapping-rule
      summary: Get a mapping rule
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRule'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateMappingRule
      summary: Update a mapping rule
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MappingRuleChange'}}}}
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/MappingRule'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteMappingRule
      summary: Delete a mapping rule with its assignments and authorizations
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations:
    post:
      tags: [directory]
      operationId: createAuthorization
      summary: Create an authorization
      description: >-
        The resource ID does not have to exist.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewAuthorization'}}}}
      responses:
        '201': {description: The key of the authorization., content: {application/json: {schema: {$ref: '#/components/schemas/AuthorizationCreated'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations/search:
    post:
      tags: [directory]
      operationId: search-authorizations
      summary: Search authorizations
      description: >-
        The authorizations of default roles omit the permissions for suspending, batch job updates, secrets, backups and
        exporters. These were added after version 8.9 of the API, and strict 8.9 clients would reject them.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DirectorySearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/AuthorizationPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations/explanation:
    post:
      tags: [directory]
      operationId: explainAuthorizations
      x-extension: true
      summary: Explain why an action is permitted or denied
      description: Every caller can request an explanation of their own permissions. Explaining another owner's permissions, or passing claims, requires READ on AUTHORIZATION.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ExplainAuthorizationsRequest'}}}}
      responses:
        '200': {description: The explanation., content: {application/json: {schema: {$ref: '#/components/schemas/Explanation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authorizations/{authorizationKey}:
    parameters:
      - {name: authorizationKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [directory]
      operationId: get-authorization
      summary: Get an authorization
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/Authorization'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [directory]
      operationId: updateAuthorization
      summary: Replace an authorization
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewAuthorization'}}}}
      responses:
        '204': {description: The authorization was replaced.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [directory]
      operationId: deleteAuthorization
      summary: Delete an authorization
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/global-task-listeners:
    post:
      tags: [definitions]
      operationId: createGlobalTaskListener
      summary: Create a global user task listener
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerRequest'}}}}
      responses:
        '201': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/global-task-listeners/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      tags: [definitions]
      operationId: getGlobalTaskListener
      summary: Get a global user task listener
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateGlobalTaskListener
      summary: Update a global user task listener
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerRequest'}}}}
      responses:
        '200': {description: The entity., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [definitions]
      operationId: deleteGlobalTaskListener
      summary: Delete a global user task listener
      responses:
        '204': {description: The entity was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/global-task-listeners/search:
    post:
      tags: [definitions]
      operationId: searchGlobalTaskListeners
      summary: Search global user task listeners
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListenerPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/deletion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: deleteProcessInstance
      summary: Delete a finished process instance
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/{key}/deletion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [definitions]
      operationId: deleteDecisionEvaluation
      summary: Delete the decision instances of one evaluation
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/OperationReferenceRequest'}}}}
      responses:
        '204': {description: The request succeeded.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/deletion:
    post:
      tags: [batches]
      operationId: deleteDecisionInstances
      summary: Delete the decision instances that match a filter
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/DeleteDecisionInstancesRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedBatchOperation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/deletion/dry-run:
    post:
      tags: [batches]
      operationId: tryDeletionOfDecisionInstances
      x-extension: true
      summary: List the decision instances that a batch would delete
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DeleteDecisionInstancesRequest'}}}}
      responses:
        '200': {description: Nothing was changed., content: {application/json: {schema: {$ref: '#/components/schemas/ChangePreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployed-files/{key}/content:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: deployedFileContent
      x-extension: true
      summary: Download a BPMN, DMN, form or other file as it was deployed
      responses:
        '200': {description: The content of the file., content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{key}/content:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: resourceContent
      summary: Get the content of a resource that is not a process, decision or form
      responses:
        '200': {description: The file as UTF-8 text. Invalid bytes are replaced with U+FFFD., content: {text/plain: {schema: {type: string}, x-strict-json: true}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/{key}/content/binary:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: resourceBytes
      summary: Get the binary content of a resource
      responses:
        '200': {description: The file., content: {application/octet-stream: {schema: {type: string, format: binary}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/variable-names/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: searchVariableNames
      summary: Search the variable names used by instances of a process definition
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/VariableStatisticsRequest'}}}}
      responses:
        '200': {description: A page of names., content: {application/json: {schema: {$ref: '#/components/schemas/VariableNamePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/global:
    get:
      tags: [search]
      operationId: countJobs
      summary: Count the jobs that were created, completed and failed in a period
      description: >-
        In all job statistics, a job counts as `failed` once it has failed or thrown an error, even if it is repaired or completed
        later. It is counted at the time of its incident or, if it had none, of its last change. The `lastUpdatedAt` of `failed`
        is the latest change to any of these jobs.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: to, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: jobType, in: query, required: false, schema: {type: string}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/JobStatistics'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/by-types:
    post:
      tags: [search]
      operationId: countJobsByType
      summary: Get job statistics by job type
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/JobTypeStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/saved-views:
    get:
      tags: [console]
      operationId: listSavedViews
      x-extension: true
      summary: List the saved views and dashboards that the caller owns or that are shared with the caller
      description: While some brokers run release 0.4, all requests for saved views fail with the code `UPGRADE_PENDING`.
      parameters:
        - {name: path, in: query, description: Lists only the views of this page of the console., schema: {type: string}}
        - {name: all, in: query, description: 'Also lists the views of other owners that the caller may change. Only for administrators.', schema: {type: boolean}}
        - {name: after, in: query, description: The last key of the previous page., schema: {$ref: '#/components/schemas/Key'}}
      responses:
        '200': {description: 'A page of views, oldest first.', content: {application/json: {schema: {$ref: '#/components/schemas/SavedViewPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
    post:
      tags: [console]
      operationId: createSavedView
      x-extension: true
      summary: Save a view or dashboard that the caller owns
      description: Fails with the code `ALREADY_EXISTS` if the caller has a view with this name and path.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SavedViewRequest'}}}}
      responses:
        '201': {description: The new view., content: {application/json: {schema: {$ref: '#/components/schemas/SavedView'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/saved-views/{savedViewKey}:
    parameters:
      - {name: savedViewKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [console]
      operationId: getSavedView
      x-extension: true
      summary: Get a saved view or dashboard
      responses:
        '200': {description: The view., content: {application/json: {schema: {$ref: '#/components/schemas/SavedView'}}}}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [console]
      operationId: updateSavedView
      x-extension: true
      summary: Replace a saved view or dashboard
      description: >-
        Only the owner or an administrator may change a view. An administrator who is limited to some tenants may change only views that are
        shared in those tenants. Omitted properties get their defaults, so a view without `visibility` becomes private.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SavedViewRequest'}}}}
      responses:
        '200': {description: The view with its next version., content: {application/json: {schema: {$ref: '#/components/schemas/SavedView'}}}}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [console]
      operationId: deleteSavedView
      x-extension: true
      summary: Delete a saved view or dashboard
      description: The same callers may delete a view as may change it.
      parameters:
        - {name: version, in: query, required: true, description: The request fails with status 409 if the view has another version., schema: {type: integer, format: int32}}
      responses:
        '204': {description: The view was deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types:
    get:
      tags: [jobs]
      operationId: getJobTypes
      x-extension: true
      summary: List job type settings and the processes whose jobs are paused
      responses:
        '200': {description: The settings of the caller's tenants., content: {application/json: {schema: {$ref: '#/components/schemas/JobTypeSettings'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/limit:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: limitJobType
      x-extension: true
      summary: Set or replace the activation limit of a job type
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/JobLimitRequest'}}}}
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: removeJobLimit
      x-extension: true
      summary: Remove the limit of a job type
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/retry-policy:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: setRetryPolicy
      x-extension: true
      summary: Set the retry policy of a job type
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RetryPolicyRequest'}}}}
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: removeRetryPolicy
      x-extension: true
      summary: Remove the retry policy of a job type
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/pause:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: pauseJobType
      x-extension: true
      summary: Pause job activation for a job type
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: resumeJobType
      x-extension: true
      summary: Resume job activation for a job type
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/paused-processes/{processDefinitionId}:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: pauseProcess
      x-extension: true
      summary: Pause job activation for a process
      description: Its instances still start and advance. To stop those too, use `/v2/processes/{processDefinitionId}/pause`.
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: resumeProcess
      x-extension: true
      summary: Resume job activation for a process
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/processes/{processDefinitionId}/pause:
    parameters:
      - {name: processDefinitionId, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Required if multi-tenancy is enabled., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: pauseWholeProcess
      x-extension: true
      summary: Pause all work of a process, in all its versions
      description: >-
        Its instances enter no further element, its timers wait, its jobs are not activated, and direct starts fail with the code
        `PROCESS_PAUSED`. Cancellations still work, and results, messages and signals are kept in their order. While some brokers run release 0.5, the request fails with the code `UPGRADE_PENDING`.
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      tags: [jobs]
      operationId: resumeWholeProcess
      x-extension: true
      summary: Resume a paused process
      description: Separate pauses of its jobs and start timers stay in force.
      responses:
        '204': {description: 'All partitions have applied the change, or five seconds have passed.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-usage:
    get:
      tags: [jobs]
      operationId: getProcessUsage
      x-extension: true
      summary: List the time, active elements and bytes of each process, and whether it is held or paused
      description: Needs no history, and is also answered while a partition is stalled.
      responses:
        '200': {description: The processes whose instances the caller may read., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessUsageList'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/workers:
    get:
      tags: [search]
      operationId: getWorkers
      x-extension: true
      summary: List job types with their job counts and their workers on all gateways
      parameters:
        - {name: minutes, in: query, description: The number of past minutes for which jobs are counted., schema: {type: integer, minimum: 1, maximum: 10080, default: 15}}
        - {name: jobType, in: query, description: Returns only this job type., schema: {type: string}}
      responses:
        '200': {description: 'Job types with open jobs, recent jobs or workers. Types with a backlog and no worker come first.', content: {application/json: {schema: {$ref: '#/components/schemas/Workers'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/webhooks:
    get:
      tags: [search]
      operationId: getWebhooks
      x-extension: true
      summary: List webhooks, with the reason if one is inactive
      responses:
        '200': {description: 'The webhooks of the latest process versions, and the active webhooks of older versions. Inactive webhooks come first.', content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/{key}/diagnosis:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: diagnoseMessage
      x-extension: true
      summary: Get the instances that a message was correlated to, or why it was not correlated
      description: >-
        Considers only subscriptions and start events that the caller can read.
      responses:
        '200': {description: The diagnosis of the message., content: {application/json: {schema: {$ref: '#/components/schemas/MessageDiagnosis'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/by-workers:
    post:
      tags: [search]
      operationId: countJobsByWorker
      summary: Get job statistics of a job type by worker
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/JobWorkerStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/errors:
    post:
      tags: [search]
      operationId: countJobErrors
      summary: Count workers by job error
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/JobErrorStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/durations:
    post:
      tags: [search]
      operationId: durations
      x-extension: true
      summary: Get duration statistics of a process and its elements
      description: >-
        Counts the instances and elements that ended in the period. The filter requires processDefinitionId or
        processDefinitionKey. An unknown process returns 404. So does a process whose instances the caller cannot read.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/DurationsRequest'}}}}
      responses:
        '200': {description: The statistics., content: {application/json: {schema: {$ref: '#/components/schemas/Durations'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/throughput:
    post:
      tags: [search]
      operationId: throughput
      x-extension: true
      summary: Get the number of started instances, finished instances and incidents over time
      description: Covers all processes unless the filter selects one.
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ThroughputRequest'}}}}
      responses:
        '200': {description: The statistics., content: {application/json: {schema: {$ref: '#/components/schemas/Throughput'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/message-subscriptions:
    post:
      tags: [search]
      operationId: countSubscriptionsByProcess
      summary: Count the instances that wait for messages, by process version
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageSubscriptionStatisticsRequest'}}}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/SubscriptionStatisticsPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/system/usage-metrics:
    get:
      tags: [search]
      operationId: usageMetrics
      summary: Get usage metrics for a period
      parameters:
        - {name: startTime, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: endTime, in: query, required: true, schema: {type: string, format: date-time}}
        - {name: tenantId, in: query, required: false, schema: {type: string}}
        - {name: withTenants, in: query, required: false, schema: {type: boolean}}
      responses:
        '200': {description: The requested data., content: {application/json: {schema: {$ref: '#/components/schemas/UsageMetrics'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/search:
    post:
      tags: [search]
      operationId: search-process-instances
      summary: Search process instances
      description: >-
        `{"$exists": false}` finds the instances without an active incident if used for `errorMessage`, and those that no batch
        operation has selected if used for `batchOperationKey`. `variableValue` compares the value of any variable. `incidentErrorPattern` and `incidentElementId` select one group of
        the incident statistics. `importSource` and `importId` are the system from which an instance was imported, and its ID
        there. `duration` is in milliseconds, and a running instance has none. These last five fields have no index, so a search
        scans all instances or active incidents that match the rest of the filter.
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
      summary: Get a process instance
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessInstance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/search:
    post:
      tags: [search]
      operationId: search-element-instances
      summary: Search element instances
      description: >-
        The `elementInstanceScopeKey` of an element instance is the key of its parent. Each instance of a multi-instance activity
        has `loopCounter` and its input element as local variables.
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
      summary: Get an element instance
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/ElementInstance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/variables/search:
    post:
      tags: [search]
      operationId: search-variables
      summary: Search variables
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
      summary: Get a variable
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/Variable'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/search:
    post:
      tags: [search]
      operationId: search-incidents
      summary: Search incidents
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
      summary: Get an incident
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/Incident'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/search:
    post:
      tags: [search]
      operationId: search-jobs
      summary: Search jobs
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/JobSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/JobPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/search:
    post:
      tags: [search]
      operationId: search-user-tasks
      summary: Search user tasks
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/UserTaskSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/UserTaskPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/search:
    post:
      tags: [search]
      operationId: search-tasks
      x-extension: true
      summary: Search tasks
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
      x-extension: true
      summary: Get a task
      parameters:
        - {name: proposedAssignee, in: query, schema: {type: string}, description: Makes hasUnknownAssignee refer to this name instead of the assignee. Requires the permission to assign the task.}
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/Task'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/search:
    post:
      tags: [search]
      operationId: search-process-definitions
      summary: Search process definitions
      description: The filter `isLatestVersion` finds the default version, and `isWithheld` those that are staged or rolled back.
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
      summary: Get a process definition
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/ProcessDefinition'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/message-subscriptions/search:
    post:
      tags: [search]
      operationId: search-message-subscriptions
      summary: Search message subscriptions
      description: >-
        Returns the subscriptions of running instances. If the filter uses `messageSubscriptionType`, `toolName` or
        `inboundConnectorType`, it also covers the message start events of the latest version of each process that the caller can
        read. `{"messageSubscriptionType": {"$exists": true}}` returns both kinds. `toolName`, `toolProperties` and
        `inboundConnectorType` come from the `zeebe:property` entries `io.camunda.tool:...` and `inbound.type` of the event.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageSubscriptionSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MessageSubscriptionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/correlated-message-subscriptions/search:
    post:
      tags: [search]
      operationId: search-correlated-message-subscriptions
      summary: Search correlated message subscriptions
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/CorrelatedMessageSubscriptionPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/search:
    post:
      tags: [search]
      operationId: search-decision-instances
      summary: Search decision instances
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
      summary: Get a decision instance
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionInstance'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/search:
    post:
      tags: [search]
      operationId: search-decision-definitions
      summary: Search decision definitions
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
      summary: Get a decision definition
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionDefinition'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-requirements/search:
    post:
      tags: [search]
      operationId: search-decision-requirements
      summary: Search decision requirements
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
      summary: Get decision requirements
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/DecisionRequirements'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/forms/search:
    post:
      tags: [search]
      operationId: search-forms
      x-extension: true
      summary: Search forms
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
      summary: Get a form
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/Form'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/resources/search:
    post:
      tags: [search]
      operationId: search-resources
      summary: Search resources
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
      summary: Get a resource
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/Resource'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/deployed-files/search:
    post:
      tags: [search]
      operationId: search-deployed-files
      x-extension: true
      summary: Search deployed files
      description: >-
        Covers every version of every file. `deployedBy` is null if authentication is off. Both `deployedBy` and `deploymentTime`
        are null for files that were deployed before the end of a history gap.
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
      x-extension: true
      summary: Get a deployed file
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/DeployedFile'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operations/search:
    post:
      tags: [search]
      operationId: search-batch-operations
      summary: Search batch operations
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
      summary: Get a batch operation
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperation'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/batch-operation-items/search:
    post:
      tags: [search]
      operationId: search-batch-operation-items
      summary: Search batch operation items
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperationItemSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/BatchOperationItemPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/search:
    post:
      tags: [search]
      operationId: search-cluster-variables
      summary: Search cluster variables
      description: >-
        A filter on metadata has the form `{"metadata": {"region": "EU", "year": {"$gte": 2026}}}`.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariableSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterVariablePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/wait-states/search:
    post:
      tags: [search]
      operationId: search-element-instances/wait-states
      summary: Search the wait states of element instances
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/WaitStateSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/WaitStatePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/variable-values/search:
    post:
      tags: [search]
      operationId: search-variable-values
      x-extension: true
      summary: Search variable values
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
      x-extension: true
      summary: Get a variable value
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/VariableValue'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/notes/search:
    post:
      tags: [search]
      operationId: search-notes
      x-extension: true
      summary: Search the notes of process instances, incidents and tasks
      description: The reason for a cancellation is a note of the type `CANCELLATION`.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoteSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/NotePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/causes/search:
    post:
      tags: [search]
      operationId: search-causes
      x-extension: true
      summary: Search the causes of changes to process instances
      description: >-
        A cause is a command, message, signal or timer that changed an instance. `causeKey` orders the causes of a root instance and its called
        instances. They are complete if an instance's first cause is its start, and none is `UNKNOWN`. `storedVariables` has the long values of
        the payload as references: the value is the first former value of `variableKey` whose key is above `asOf`, or else the current value.
        `clusterVariables` and `importedInstance` are `{"isHidden": true}` if the caller may not see all of their contents.
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/CauseSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/CausePage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/search:
    post:
      tags: [search]
      operationId: search-timers
      x-extension: true
      summary: Search timers
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/TimerSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/TimerPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/search:
    post:
      tags: [search]
      operationId: search-messages
      x-extension: true
      summary: Search messages
      description: >-
        A message lists all processes that it was correlated to, regardless of the permissions of the caller.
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
      x-extension: true
      summary: Get a message
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/message-start-events/search:
    post:
      tags: [search]
      operationId: search-message-start-events
      x-extension: true
      summary: Search message start events
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/MessageStartSearch'}}}}
      responses:
        '200': {description: A page of results., content: {application/json: {schema: {$ref: '#/components/schemas/MessageStartPage'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/audit-logs/search:
    post:
      tags: [search]
      operationId: search-audit-logs
      summary: Search the audit log
      description: >-
        `entityDescription` has details such as the name of a variable, file or identity entry, a decision ID, or the permissions
        of an authorization. If `operationType` is UNKNOWN, it begins with a label such as `erasure`. `relatedEntityKey` is the
        target of a migration, the assignee of a user task, the assigned member, or the owner of an authorization.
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
      summary: Get an audit log entry
      responses:
        '200': {description: The requested item., content: {application/json: {schema: {$ref: '#/components/schemas/AuditLog'}}}}
        default: {$ref: '#/components/responses/Problem'}
components:
  parameters:
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      required: false
      description: >-
        Runs the request only once. A repeat with the same key gets the first response, for 24 hours by default. The same key with a
        different request is rejected with status 400.
      schema: {type: string, minLength: 1, maxLength: 255}
  responses:
    Problem:
      description: The request failed, or its outcome is unknown. The title is a machine-readable reason, and the detail is a human-readable explanation.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Refused:
      description: The request is malformed or invalid.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Forbidden:
      description: The caller is not permitted to perform this operation.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Unknown:
      description: No entity with this key or name exists.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    OtherState:
      description: The entity exists, but its state does not allow this operation.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    NotNow:
      description: The cluster is overloaded, or a partition has no leader. The request was not processed and can be retried.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooLate:
      description: The request timed out. It may have been processed.
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  schemas:
    ActivateAdHocActivitiesRequest:
      type: object
      required: [elements]
      properties:
        elements: {type: array, items: {$ref: '#/components/schemas/ElementWithVariables'}}
        cancelRemainingInstances: {type: boolean, description: Whether to cancel the active element instances in the ad-hoc sub-process}
    ActivateJobsRequest:
      type: object
      required: [type, timeout, maxJobsToActivate]
      properties:
        type: {type: string}
        timeout: {type: integer, format: int64, description: 'How long the jobs stay locked to this worker, in milliseconds'}
        maxJobsToActivate: {type: integer, format: int32}
        worker: {type: string, description: 'The name of the worker, for monitoring'}
        fetchVariable: {type: array, items: {type: string}, description: 'The variables to return with each job. If empty, all variables are returned'}
        requestTimeout: {type: integer, format: int64, description: "How long to wait for the first job, in milliseconds. 0 uses the server's default, and a negative value disables long polling"}
        tenantIds: {type: array, items: {type: string}}
        tenantFilter: {type: string, enum: [PROVIDED, ASSIGNED]}
        withLease: {type: [boolean, 'null'], description: 'Issues a new lease token for each job. Without it, jobs that have ever been leased are not activated'}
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
        deadline: {type: integer, format: int64, description: 'When the job times out, in milliseconds since the Unix epoch'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
        jobKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        kind: {type: string, enum: [BPMN_ELEMENT, EXECUTION_LISTENER, TASK_LISTENER, AD_HOC_SUB_PROCESS]}
        listenerEventType: {type: string}
        userTask: {oneOf: [{$ref: '#/components/schemas/ActivatedUserTask'}, {type: 'null'}], description: 'The user task, if this is a task listener job'}
        tags: {type: array, items: {type: string}}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        priority: {type: integer, format: int32}
        businessId: {type: [string, 'null']}
        physicalTenantId: {type: string, example: default}
        jobLeaseToken: {type: [string, 'null'], description: 'Send this token when you complete or fail the job, or throw an error. Null without withLease', x-extension: true}
        leaseToken: {type: [string, 'null'], description: The former name of jobLeaseToken}
    ActivatedJobs:
      type: object
      required: [jobs]
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/ActivatedJob'}, description: Empty if no job became available before the request timed out}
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
        ancestorElementInstanceKey: {$ref: '#/components/schemas/Key', description: 'The ancestor element instance in which to activate the element, if there are several'}
        variableInstructions: {type: array, items: {$ref: '#/components/schemas/ScopeVariables'}}
    AddNoteRequest:
      type: object
      required: [text]
      properties:
        text: {type: string, maxLength: 2000, description: 'Plain text that is not blank. Masks do not apply to it.'}
        author: {type: string, maxLength: 256, description: 'Only if authentication is disabled. Otherwise the caller is the author.'}
    AddedNote:
      type: object
      required: [noteKey]
      properties:
        noteKey: {type: string, pattern: '^-?[0-9]+$'}
    CancelProcessInstanceRequest:
      type: object
      properties:
        operationReference: {type: integer, format: int64}
        reason: {type: string, maxLength: 2000, description: 'Skep extension. Becomes a note of the type `CANCELLATION` in the instance. A blank one is omitted.'}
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
        allowOverride: {type: boolean, description: Whether to reassign a task that is already assigned. Defaults to true}
        action: {type: string, description: The action name that task listeners receive}
    Authorization:
      type: object
      required: [authorizationKey, ownerId, ownerType, resourceType, resourceId, resourcePropertyName, permissionTypes, predefined]
      properties:
        authorizationKey: {$ref: '#/components/schemas/Key'}
        ownerId: {type: string}
        ownerType: {$ref: '#/components/schemas/OwnerType'}
        resourceType: {$ref: '#/components/schemas/ResourceType', x-strict-hides: [PERSONAL_DATA]}
        resourceId: {type: [string, 'null'], description: 'A resource ID, or * for all resources.'}
        resourcePropertyName: {type: [string, 'null'], description: 'For USER_TASK, an alternative to a resource ID: assignee, candidateUsers or candidateGroups.'}
        permissionTypes: {type: array, items: {type: string}, example: [READ_PROCESS_INSTANCE]}
        predefined: {type: boolean, description: Whether the authorization is built in and cannot be changed., x-extension: true}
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
    OwnAuthorizationPage:
      type: object
      required: [items, page, authorizationsEnabled]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Authorization'}}
        page: {$ref: '#/components/schemas/FoundPage'}
        authorizationsEnabled: {type: boolean, description: False if authentication or authorizations are disabled.}
    BatchDryRun:
      type: object
      required: [batchOperationType, selectedCount, acceptedCount, refusedCount, completedCount, terminatedCount, withNewIncidentsCount, incompleteCount, effects, refusals, outdatedJobs, matches]
      properties:
        batchOperationType: {type: string}
        selectedCount: {type: integer, description: Instances that the batch operation would select}
        acceptedCount: {type: integer}
        refusedCount: {type: integer}
        completedCount: {type: integer, description: Instances that would complete immediately}
        terminatedCount: {type: integer, description: 'Instances that would be terminated, immediately or after their listeners'}
        withNewIncidentsCount: {type: integer}
        incompleteCount: {type: integer, description: Instances with more steps or effects than a dry run reports}
        effects: {type: array, items: {$ref: '#/components/schemas/EffectCount'}}
        refusals: {type: array, description: The 100 most frequent rejection reasons., items: {$ref: '#/components/schemas/BatchRefusal'}}
        outdatedJobs: {type: array, description: 'The jobs that a migration would keep although the target defines another type. At most 100 groups, first those without a worker.', items: {$ref: '#/components/schemas/OutdatedJobs'}}
        matches: {type: array, description: 'The first 1,000 selected items.', items: {$ref: '#/components/schemas/ChangeMatch'}}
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
        message: {type: string, description: 'The rejection message, with KEY in place of the process instance key'}
        count: {type: integer}
        processInstanceKeys: {type: array, items: {$ref: '#/components/schemas/Key'}, description: The keys of the first 100 instances}
    BatchCancellationRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'The same filter as in the process instance search. A property without a value, such as an empty $in, is rejected'}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
        reason: {type: string, maxLength: 2000, description: 'Skep extension. Becomes a note of the type `CANCELLATION` in each canceled instance. A blank one is omitted.'}
    BatchResolutionRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'The same filter as in the process instance search. A property without a value, such as an empty $in, is rejected'}
        operationReference: {type: integer, format: int64}
        withCurrentInputs: {type: boolean, description: 'If true, the input mappings of the element are evaluated again before the retry, and a job without retries gets one. If they fail or cannot take effect, nothing changes'}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
        expectedFingerprint: {type: string, description: 'Skep extension. The request changes nothing, and gets 409, unless it selects exactly the incidents whose `incidents.fingerprint` a dry run has returned.'}
    BatchSelectionRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'The same filter as in the process instance search. A property without a value, such as an empty $in, is rejected'}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
    ChangeMatch:
      type: object
      required: [type, key, processInstanceKey, processDefinitionId, reasons]
      properties:
        type: {type: string, description: 'PROCESS_INSTANCE, JOB, TIMER, DECISION_INSTANCE or MESSAGE'}
        key: {type: string}
        processInstanceKey: {type: [string, 'null']}
        processDefinitionId: {type: [string, 'null'], description: 'Null for decision instances and messages, and if the caller may not read the instance.'}
        reasons: {type: array, items: {type: string}, description: 'The fields and variables that matched, without their values.'}
    IncidentResolutionRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/IncidentFilter', description: 'The same filter as in the incident search. A property without a value, such as an empty $in, is rejected'}
        instanceFilter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'Restricts the selection to the own incidents of the process instances that match this filter.'}
        all: {type: boolean, description: 'True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
        expectedFingerprint: {type: string, description: 'The request changes nothing, and gets 409, unless it selects exactly the incidents whose `incidents.fingerprint` a dry run has returned.'}
        operationReference: {type: integer, format: int64}
        withCurrentInputs: {type: boolean, description: 'If true, the input mappings of the element are evaluated again before the retry. If they fail or cannot take effect, the item fails'}
    IncidentVariableRequest:
      type: object
      description: The server rejects a request without a filter or `all`, and one without exactly one of `value` and `expression`.
      required: [name]
      properties:
        filter: {$ref: '#/components/schemas/IncidentFilter', description: 'The same filter as in the incident search. A property without a value, such as an empty $in, is rejected'}
        instanceFilter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'Restricts the selection to the own incidents of the process instances that match this filter.'}
        all: {type: boolean, description: 'True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
        expectedFingerprint: {type: string, description: 'The request changes nothing, and gets 409, unless it selects exactly the incidents whose `incidents.fingerprint` a dry run has returned.'}
        operationReference: {type: integer, format: int64}
        name: {type: string, description: 'A variable, or the path to a member of an object, such as `customer.zip`. If a variable has the whole name, it is set instead. Backticks enclose a name with a dot, as in FEEL.'}
        value: {description: 'Any JSON value, including null.'}
        expression: {type: string, description: 'FEEL, with or without a leading `=`. It is evaluated in the scope of each incident.'}
        retry: {type: boolean, description: 'If true, each incident is resolved after its variable is set. Input mappings are evaluated again, unless that is impossible or would overwrite the variable. An item fails without a change if its instance is suspended, a mapping fails, the element gets an incident again at once, or its worker would receive an outdated copy of the variable.'}
    IncidentVariablePreview:
      type: object
      required: [selectedCount, triedCount, failedCount, sharedCount, changes, failures, incidents]
      properties:
        selectedCount: {type: integer, description: The number to send as expectedCount.}
        triedCount: {type: integer, description: The other counts are about this many incidents.}
        failedCount: {type: integer}
        sharedCount: {type: integer, description: The incidents whose variable would already be set for another one.}
        changes: {type: array, description: 'Up to 10 changes, those with warnings first.', items: {$ref: '#/components/schemas/IncidentVariableChange'}}
        failures: {type: array, description: The 10 most frequent reasons., items: {$ref: '#/components/schemas/IncidentVariableFailure'}}
        incidents: {$ref: '#/components/schemas/IncidentSummary'}
    IncidentVariableChange:
      type: object
      required: [incidentKey, processInstanceKey, scopeKey, scopeElementId, oldValue, newValue, warnings]
      properties:
        incidentKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        scopeKey: {$ref: '#/components/schemas/Key'}
        scopeElementId: {type: string}
        oldValue: {type: [string, 'null'], description: 'JSON text, or null for a new variable or member. Text after 500 characters is replaced by `…`.'}
        newValue: {type: string, description: 'JSON text, cut in the same way.'}
        warnings: {type: array, items: {type: string}}
        job: {$ref: '#/components/schemas/ReceivedJob'}
    ReceivedJob:
      type: object
      description: The job that a worker would receive after the retry. It is absent if the retry leads to no job in the same process instance.
      required: [type, elementId, variables, omittedVariables]
      properties:
        type: {type: string}
        elementId: {type: string}
        variables: {type: array, description: 'Up to 20, those that the repair changes first.', items: {$ref: '#/components/schemas/ReceivedVariable'}}
        omittedVariables: {type: integer}
    ReceivedVariable:
      type: object
      required: [name, value, isChanged]
      properties:
        name: {type: string}
        value: {type: string, description: 'JSON text, or the mask. Text after 500 characters is replaced by `…`.'}
        isChanged: {type: boolean, description: 'Whether the element with the incident saw another value, or none. False for a masked variable.'}
    IncidentVariableFailure:
      type: object
      required: [message, details, count, processInstanceKeys]
      properties:
        message: {type: string, description: The error message that the items would get.}
        details: {type: array, items: {type: string}, description: 'What the evaluation reported for the first of them. The items do not store this, because it can quote values.'}
        count: {type: integer}
        processInstanceKeys: {type: array, items: {$ref: '#/components/schemas/Key'}, description: The first 10 instances.}
    ChangePreview:
      type: object
      required: [selectedCount, matches]
      properties:
        selectedCount: {type: integer, description: The number to send as expectedCount.}
        matches: {type: array, description: 'The first 1,000 selected items.', items: {$ref: '#/components/schemas/ChangeMatch'}}
        incidents: {$ref: '#/components/schemas/IncidentSummary', description: 'Only for a change to incidents.'}
    IncidentSummary:
      type: object
      description: The incidents that a request would change.
      required: [count, fingerprint, lastCreationTime, elements, noteCount, notes]
      properties:
        count: {type: integer}
        fingerprint: {type: string, description: Identifies exactly these incidents. Send it as expectedFingerprint.}
        lastCreationTime: {type: [string, 'null'], format: date-time, description: When the newest of them was raised.}
        elements: {type: array, description: The 50 elements with the most incidents., items: {$ref: '#/components/schemas/SelectedElement'}}
        noteCount: {type: integer, description: 'The notes on these incidents, on earlier incidents of their element instances, and on their process instances.'}
        notes: {type: array, description: 'Up to 50 of these notes, those on incidents first.', items: {$ref: '#/components/schemas/SelectedNote'}}
    SelectedElement:
      type: object
      required: [tenantId, processDefinitionId, elementId, elementName, count]
      properties:
        tenantId: {type: string}
        processDefinitionId: {type: string}
        elementId: {type: string}
        elementName: {type: string, description: Empty if the element has no name.}
        count: {type: integer, description: The selected incidents at this element.}
    SelectedNote:
      type: object
      required: [processInstanceKey, elementId, author, text]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: [string, 'null'], description: Null for a note on the process instance.}
        author: {type: [string, 'null']}
        text: {type: string}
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
        brokerId: {type: string, description: 'The name of a broker in a zone, such as east_0. Otherwise the node ID as a string'}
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
        isEverything: {type: boolean, description: 'If true, any data may have changed.'}
        processInstanceKeys: {type: array, items: {type: string}}
        entities: {type: array, items: {type: string}, example: [process-instances, jobs]}
    Cluster:
      type: object
      required: [isHealthy, brokers, zones, partitions, exporters, backups, scaling]
      properties:
        isHealthy: {type: boolean, description: 'True if no broker is UNHEALTHY or AWAY, all partitions are HEALTHY, and no exporter has a problem.'}
        brokers: {type: array, items: {$ref: '#/components/schemas/ClusterBroker'}}
        zones: {type: array, description: Empty if the cluster has no zones., items: {$ref: '#/components/schemas/ClusterZone'}}
        partitions: {type: array, items: {$ref: '#/components/schemas/ClusterPartition'}}
        exporters: {type: array, description: 'One item per exporter and partition, for the partitions whose leader responded.', items: {$ref: '#/components/schemas/ClusterExporter'}}
        backups: {$ref: '#/components/schemas/ClusterBackups'}
        scaling: {description: 'The scaling change in progress, or null.', oneOf: [{$ref: '#/components/schemas/ClusterScaling'}, {type: 'null'}]}
    ClusterScaling:
      type: object
      required: [changeId, isCanceled, startedAt, updatedAt, completedSteps, totalSteps, runningSteps]
      properties:
        changeId: {type: string}
        isCanceled: {type: boolean, description: True if the remaining steps only revert or finish those that ran when the change was canceled.}
        startedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time, description: When a step last ended.}
        completedSteps: {type: integer}
        totalSteps: {type: integer}
        runningSteps: {type: array, description: 'For example "PARTITION_JOIN, partition 3, broker 4".', items: {type: string}}
    ClusterBackup:
      type: object
      required: [backupId, state, sizeInBytes, problem, createdAt, clusterId, foreign]
      properties:
        backupId: {type: string}
        clusterId: {type: [string, 'null'], description: The cluster that took the backup.}
        foreign: {type: boolean, description: Whether that is another cluster than this one.}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        sizeInBytes: {type: integer, format: int64}
        problem: {type: [string, 'null']}
        createdAt: {type: [string, 'null'], format: date-time}
    ClusterBackups:
      type: object
      required: [hasStore, problem, totalItems, items]
      properties:
        hasStore: {type: boolean, description: False if the brokers are known to have no backup store.}
        problem: {type: [string, 'null'], description: Why the backups cannot be listed.}
        totalItems: {type: integer}
        items: {type: array, description: The 20 newest backups., items: {$ref: '#/components/schemas/ClusterBackup'}}
    ClusterZone:
      type: object
      required: [name, numberOfReplicas, priority, isNeededForMajority]
      properties:
        name: {type: string}
        numberOfReplicas: {type: integer, description: How many replicas of each partition the zone holds.}
        priority: {type: integer, description: Brokers in the zones with the highest priority are the preferred leaders.}
        isNeededForMajority: {type: boolean, description: True if no partition has a majority without this zone.}
    ClusterBroker:
      type: object
      required: [nodeId, brokerId, zone, address, version, health, problems]
      properties:
        nodeId: {type: integer}
        brokerId: {type: string, description: 'The name of a broker in a zone, such as east_0. Otherwise the node ID as a string.'}
        zone: {type: [string, 'null']}
        address: {type: [string, 'null'], description: The address of the broker's Command API. The address and the version are null if this gateway has never seen the broker.}
        version: {type: [string, 'null']}
        health: {type: string, enum: [HEALTHY, UNHEALTHY, AWAY]}
        problems: {type: array, items: {type: string}}
    ClusterExporter:
      type: object
      required: [exporterId, partitionId, state, position, lag, problem]
      properties:
        exporterId: {type: string}
        partitionId: {type: integer}
        state: {type: string, enum: [EXPORTING, PAUSED, SOFT_PAUSED, DISABLED]}
        position: {type: string, description: The position up to which the exporter has acknowledged all records.}
        lag: {type: integer, format: int64, description: How many positions the exporter is behind.}
        problem: {type: [string, 'null'], description: Why the exporter is failing.}
    ClusterPartition:
      type: object
      required: [partitionId, health, leader, replicas]
      properties:
        partitionId: {type: integer}
        health: {type: string, enum: [HEALTHY, DEGRADED, UNAVAILABLE], description: 'DEGRADED if a replica is unreachable or unhealthy, UNAVAILABLE if the partition has no leader or no quorum.'}
        leader: {type: [integer, 'null']}
        replicas: {type: array, items: {$ref: '#/components/schemas/Replica'}}
    ClusterRuntimeBackup:
      type: object
      required: [backupId, state, failureReason, physicalTenants]
      properties:
        backupId: {type: integer, format: int64}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        failureReason: {type: [string, 'null']}
        physicalTenants: {type: array, items: {$ref: '#/components/schemas/PhysicalTenantBackup'}, description: 'A single item with physicalTenantId, state, failureReason and details'}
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
        value: {type: string, description: The value as a JSON string}
        scope: {type: string, enum: [GLOBAL, TENANT]}
        tenantId: {type: [string, 'null']}
        kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
        metadata: {type: object, additionalProperties: {type: [string, number]}}
    ComparedEndEvent:
      type: object
      required: [elementId, instances]
      properties:
        elementId: {type: string}
        instances: {type: integer, format: int64, description: How many instances have reached it.}
    ComparedIncidentType:
      type: object
      required: [errorType, instances]
      properties:
        errorType: {type: string}
        instances: {type: integer, format: int64, description: 'How many instances, including called ones, have had such an incident.'}
    ComparedMeasure:
      type: object
      required: [measure, elementId, label, baselineValue, candidateValue, verdict, text]
      properties:
        measure: {type: string, enum: [INCIDENTS, CANCELED, END_EVENT, DURATION]}
        elementId: {type: [string, 'null'], description: The end event. Null for the other measures.}
        label: {type: string, description: 'The name of the measure for people, such as `Instances with incidents`.'}
        baselineValue: {type: [integer, 'null'], format: int64, description: 'A number of instances. For `DURATION`, the median in milliseconds, or null if no instance has completed.'}
        candidateValue: {type: [integer, 'null'], format: int64}
        verdict: {type: string, enum: [TOO_FEW, UNFINISHED, NO_DIFFERENCE, BETTER, WORSE, DIFFERENT], description: 'How the candidate compares. `TOO_FEW` and `UNFINISHED` mean that there are too few instances, or too many running ones, to tell. `DIFFERENT` is for end events, where more is neither better nor worse.'}
        text: {type: string, description: The verdict as a short sentence.}
    ComparedVersion:
      type: object
      description: The instances that started in one version during the period.
      required: [version, processDefinitionKey, versionTag, instances, running, completed, canceled, migrated, withIncidents, incidentTypes, endEvents, medianMs, p95Ms, maxMs]
      properties:
        version: {type: integer, format: int32}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        versionTag: {type: [string, 'null']}
        instances: {type: integer, format: int64, description: 'The sum of running, completed and canceled.'}
        running: {type: integer, format: int64}
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        migrated: {type: integer, format: int64, description: How many were migrated later. The other figures include them.}
        withIncidents: {type: integer, format: int64, description: 'How many have had an incident, resolved or not. For a root instance, the incidents of the called instances that the caller can read count too.'}
        incidentTypes: {type: array, description: Sorted by type., items: {$ref: '#/components/schemas/ComparedIncidentType'}}
        endEvents: {type: array, description: 'The end events that were reached, also in subprocesses, sorted by ID.', items: {$ref: '#/components/schemas/ComparedEndEvent'}}
        medianMs: {type: [integer, 'null'], format: int64, description: 'Of the completed instances, rounded down by up to 2.5 %. Null if there are none.'}
        p95Ms: {type: [integer, 'null'], format: int64}
        maxMs: {type: [integer, 'null'], format: int64}
    Comparison:
      description: A value to match exactly, or an object of operators that must all match.
      oneOf: [{type: [string, number, boolean]}, {type: object, properties: {$eq: {}, $neq: {}, $exists: {type: boolean}, $gt: {}, $gte: {}, $lt: {}, $lte: {}, $in: {type: array, items: {}}, $notIn: {type: array, items: {}}, $like: {type: string, description: 'The wildcard * matches any characters, and ? matches one character'}, $containsIgnoreCase: {type: string, maxLength: 1000, description: 'The text contains this one, ignoring the case of each Unicode letter. There are no wildcards. A variable is searched as JSON, including the names in its objects'}, $containsWords: {type: string, maxLength: 1000, description: 'The text contains each of up to 20 words, in any order, ignoring case and the accents of Latin letters'}, $inIgnoreCase: {type: array, items: {}, description: 'Like $in for texts, ignoring case. No index helps'}}}]
    CompleteAnyTaskRequest:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        memberUpdates: {type: array, maxItems: 100, description: 'Sets individual members of variables and keeps their other members, even if the variable is masked for the caller', items: {$ref: '#/components/schemas/MemberUpdate'}}
        completedBy: {type: string, maxLength: 256, description: The user to record if authentication is disabled. Otherwise the caller is recorded}
        allowOverride: {type: boolean, default: false, description: Completes the task even if it is assigned to another user}
    CompleteJobRequest:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        result: {$ref: '#/components/schemas/JobResult', description: The result of a task listener job or an ad-hoc sub-process job}
        jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
        leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: The former name of jobLeaseToken}
        businessId: {type: [string, 'null'], description: 'Assigns a business ID to the process instance. If the assignment is rejected, the job is not completed'}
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
    ConversionFile:
      type: object
      required: [name, content]
      properties:
        name: {type: string, description: 'The file name, optionally with directories. Its extension determines the kind of file.'}
        content: {type: string, contentEncoding: base64, description: The bytes of the file in Base64.}
    ConversionFinding:
      type: object
      required: [severity, elementId, line, message, advice]
      properties:
        severity: {type: string, enum: [NOTE, REVIEW, HANDWORK, ERROR]}
        elementId: {type: string, description: Empty if the finding concerns the whole file.}
        line: {type: integer, description: 'The line in the original file, or 0.'}
        message: {type: string}
        advice: {type: string}
    ConversionRequest:
      type: object
      required: [files]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/ConversionFile'}}
        correlationKey: {type: string, description: 'A FEEL expression for the correlation key of all messages. The default is the business ID, or else the instance key.'}
        messageKeys: {type: object, description: 'FEEL expressions for the correlation keys of single messages, by message name.', additionalProperties: {type: string}}
        starter: {type: boolean, default: false, description: 'Converts for the Spring Boot starter, which evaluates expressions that need the application.'}
        beans: {type: array, description: 'With `starter`, the names of the application''s beans.', items: {type: string}}
    ConversionResult:
      type: object
      required: [source, changed, results, findings]
      properties:
        source: {type: string, description: The name of the file in the request.}
        changed: {type: boolean, description: 'False for a Camunda 8 file, a file that cannot be read, and a file that is not a model.'}
        results: {type: array, description: 'The files to deploy: the converted file, followed by the forms that were generated from it.', items: {$ref: '#/components/schemas/ConversionFile'}}
        findings: {type: array, items: {$ref: '#/components/schemas/ConversionFinding'}}
    ConversionResults:
      type: object
      required: [files]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/ConversionResult'}}
    CorrelateMessageRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        correlationKey: {type: string}
        businessId: {type: string, maxLength: 256, description: The message is correlated only to instances with this business ID. An instance that the message starts gets this ID}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
        skipStartEvents: {type: boolean, description: 'Correlates the message only to waiting instances, and starts no process', x-extension: true}
    CorrelatedMessage:
      type: object
      required: [tenantId, messageKey, processInstanceKey]
      properties:
        tenantId: {type: string}
        messageKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key', description: The first process instance that the message was correlated to}
    CreateClusterVariableRequest:
      type: object
      description: The server rejects a request without a name.
      properties:
        name: {type: string}
        value: {description: Any JSON value. Defaults to null.}
        kind: {type: string, enum: [JSON, SECRET_REFERENCE], description: "With SECRET_REFERENCE, camunda.secrets.NAME in the value's strings is resolved for workers"}
        metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: Metadata by which you can search for the variable}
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
        metadataList: {type: array, items: {$ref: '#/components/schemas/DocumentMetadataRequest'}, description: One item for each file}
    CreateProcessInstanceRequest:
      type: object
      properties:
        processDefinitionId: {type: string, description: The BPMN process ID. Set either this or processDefinitionKey}
        processDefinitionKey: {$ref: '#/components/schemas/Key', description: The key of a specific process version}
        processDefinitionVersion: {type: integer, format: int32, description: 'The version, used with processDefinitionId. Defaults to the latest version'}
        processDefinitionVersionTag: {type: string, description: 'Skep extension. Selects the newest version with this version tag, and a staged or rolled-back one only if no other has the tag. Needs processDefinitionId, and excludes processDefinitionVersion.'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
        awaitCompletion: {type: boolean, description: Whether to wait until the instance completes and return its variables}
        requestTimeout: {type: integer, format: int64, description: 'How long to wait for completion, in milliseconds'}
        fetchVariables: {type: array, items: {type: string}, description: 'The variables to return. If empty, all variables are returned'}
        startInstructions: {type: array, items: {$ref: '#/components/schemas/StartInstruction'}, description: 'The elements at which to start, instead of the start event'}
        runtimeInstructions: {type: array, items: {$ref: '#/components/schemas/RuntimeInstruction'}, description: The elements after which to terminate the instance early}
        tags: {type: array, items: {type: string}, description: 'Up to 10 tags, which appear in jobs and search results'}
        businessId: {type: string, description: 'An identifier from your own domain, such as an order number'}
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
        variables: {type: object, additionalProperties: true, description: 'The variables of the completed instance with awaitCompletion, otherwise empty'}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        tags: {type: array, items: {type: string}}
        businessId: {type: [string, 'null']}
    CurrentUser:
      type: object
      required: [username, displayName, email, clientId, authentication, authorizedComponents, mappingRules, tenants, groups, roles, salesPlanType, c8Links, canLogout, canChangePassword, groupOverage]
      properties:
        username: {type: string}
        displayName: {type: [string, 'null']}
        email: {type: [string, 'null']}
        clientId: {type: [string, 'null'], description: The same as the username if the caller is a client., x-extension: true}
        authentication: {type: string, enum: [none, password, token], x-extension: true}
        authorizedComponents: {type: array, items: {type: string}}
        mappingRules: {type: array, items: {type: string}, x-extension: true}
        tenants: {type: array, items: {$ref: '#/components/schemas/CurrentUserTenant'}}
        groups: {type: array, items: {type: string}}
        roles: {type: array, items: {type: string}}
        salesPlanType: {type: [string, 'null']}
        c8Links: {type: object, additionalProperties: true}
        canLogout: {type: boolean}
        canChangePassword: {type: boolean, description: Whether the caller is a stored user with a password., x-extension: true}
        groupOverage: {type: boolean, description: 'Whether the identity provider has omitted the groups from the token because there are too many, so that their permissions do not apply.', x-extension: true}
    ChangePasswordRequest:
      type: object
      required: [currentPassword, newPassword]
      properties:
        currentPassword: {type: string}
        newPassword: {type: string, description: 8 to 1024 characters}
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
        output: {type: string, description: The output as a JSON string}
        tenantId: {type: string}
        evaluatedDecisions: {type: array, items: {$ref: '#/components/schemas/EvaluatedDecision'}}
    DeleteDecisionInstancesRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/DecisionInstanceFilter'}
        operationReference: {type: integer, format: int64, description: A number of your choice that is included in the resulting records}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
    DeleteResourceRequest:
      type: object
      properties:
        operationReference: {type: integer, format: int64, description: A number of your choice that is included in the resulting records}
        deleteHistory: {type: boolean, description: 'Also deletes the finished instances of the process, or the decision instances of the decisions'}
        rejectIfRunning: {type: boolean, description: 'Skep extension. Rejects the deletion with 409 if the process version has running instances on any partition. With false, the version drains whatever the cluster''s default is.'}
    DeletedResource:
      type: object
      required: [resourceKey, batchOperation]
      properties:
        resourceKey: {$ref: '#/components/schemas/Key'}
        batchOperation: {oneOf: [{$ref: '#/components/schemas/CreatedBatchOperation'}, {type: 'null'}]}
    DeployRequest:
      type: object
      properties:
        resources: {type: array, items: {type: string, format: binary}, description: 'The files to deploy. The file extension determines the type: .bpmn, .dmn, .form or any other'}
        tenantId: {type: string}
        staged: {type: boolean, description: 'Skep extension. True creates versions that get no instances until they are rolled out or promoted. The files must include a process.'}
        rules: {type: array, items: {type: string}, description: 'Skep extension. The rules of the new versions: a release such as `0.5` for all processes and decisions, or `FILE=0.5` for those of one file. An unchanged file gets a new version if its default version has other rules. The request is rejected if the property `skep.rules` of a file selects other rules.'}
    Deployed:
      type: object
      description: The result of deploying one file. Exactly one of the fields has a value.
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
        warnings: {type: array, description: 'Unknown FEEL functions and wrong parameters; ignored settings; uncaught errors and escalations; non-interrupting boundary events that lead back into their activity; forms, processes and decisions that are not deployed; connectors that no runtime handles; webhooks that cannot work; a rollout that the deployment has ended, or a release that has held it back; and places where the model rules of a version change a result or give a wrong value. Absent if there are no warnings.', items: {$ref: '#/components/schemas/DeploymentWarning'}, x-extension: true}
        unchangedKeys: {type: array, description: 'The keys in `deployments` that got no new version, because their file is unchanged. Absent if there are none.', items: {$ref: '#/components/schemas/Key'}, x-extension: true}
        isStaged: {type: boolean, description: 'Present only if the request has asked for staging, or the files were staged instead. False if nothing was staged, because the files equal the default versions.', x-extension: true}
        release: {$ref: '#/components/schemas/ReleaseOutcome', x-extension: true}
    DeploymentWarning:
      type: object
      required: [processDefinitionId, elementId, message]
      properties:
        processDefinitionId: {type: string, description: Empty in a warning about a decision or a release.}
        decisionDefinitionId: {type: string, description: Only in a warning about a decision.}
        elementId: {type: string}
        message: {type: string}
    DirectorySearch:
      type: object
      properties:
        filter: {type: object, description: Filters by any field of the items. Authorizations can also be filtered by the lists resourceIds and resourcePropertyNames., additionalProperties: true}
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
        fileName: {type: string, description: 'Defaults to the file name of the part, or else to the document ID'}
        expiresAt: {type: [string, 'null'], format: date-time}
        size: {type: integer, format: int64}
        processDefinitionId: {type: [string, 'null']}
        processInstanceKey: {type: [string, 'null']}
        customProperties: {type: object, additionalProperties: true}
        tenantId: {type: string, description: 'The single tenant that can access the document. Defaults to all tenants of the caller, or the tenant of the task'}
    DocumentReference:
      type: object
      required: [camunda.document.type, storeId, documentId, contentHash, metadata]
      properties:
        camunda.document.type: {type: string, enum: [camunda]}
        storeId: {type: string}
        documentId: {type: string}
        contentHash: {type: string}
        metadata: {$ref: '#/components/schemas/DocumentMetadata'}
    DraftCheck:
      type: object
      required: [files, errors, warnings, findings, searches]
      properties:
        files: {type: array, items: {type: string}}
        errors: {type: integer}
        warnings: {type: integer}
        findings: {type: array, items: {$ref: '#/components/schemas/DraftFinding'}}
        searches: {type: array, items: {$ref: '#/components/schemas/DraftExploration'}, description: A process in a file that cannot be read is not searched.}
    DraftCheckRequest:
      type: object
      required: [files]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/ReplayFile'}, description: 'They count as one deployment, whose limits apply.'}
        tenantId: {type: string}
        fileName: {type: string, description: 'Reports warnings only for this file, and searches only its processes and those that they call. Other files without an executable process are skipped.'}
        includeDeployed: {type: boolean, default: true, description: 'Whether the files can refer to the deployed processes, decisions and forms that the caller may read.'}
    DraftDecision:
      type: object
      required: [decisionDefinitionId, name, output, matchedRules]
      properties:
        decisionDefinitionId: {type: string}
        name: {type: string}
        output: {type: string, description: JSON text.}
        matchedRules: {type: array, items: {type: integer}, description: 'The rows of its table, from 1.'}
    DraftEvaluation:
      type: object
      required: [output, failureMessage, decisions, evaluationWarnings]
      properties:
        evaluationWarnings: {type: array, items: {$ref: '#/components/schemas/DraftEvaluationWarning'}, description: The first 20 different ones.}
        output: {type: string, description: JSON text.}
        failureMessage: {type: [string, 'null']}
        decisions: {type: array, items: {$ref: '#/components/schemas/DraftDecision'}, description: In the order of their evaluation.}
    DraftEvaluationRequest:
      type: object
      required: [files, decisionDefinitionId, time]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/ReplayFile'}, description: 'The draft, and then the files that it may refer to. The limits of a deployment apply.'}
        tenantId: {type: string}
        decisionDefinitionId: {type: string}
        variables: {type: object, additionalProperties: true}
        time: {type: string, format: date-time, description: The current time for expressions.}
    DraftExploration:
      type: object
      required: [file, processId, states, complete, reason]
      properties:
        file: {type: string}
        processId: {type: string, description: Empty for a decision table that is too large to be searched.}
        states: {type: integer}
        complete: {type: boolean, description: 'If false, faults may be missing.'}
        reason: {type: [string, 'null'], description: Why the search is not complete.}
    DraftFinding:
      type: object
      required: [severity, rule, file, line, processId, elementId, message, path]
      properties:
        severity: {type: string, enum: [error, warning]}
        rule: {type: string, description: 'A rule of `skep check`, such as `deadlock`.'}
        file: {type: [string, 'null']}
        line: {type: [integer, 'null']}
        processId: {type: [string, 'null']}
        elementId: {type: [string, 'null']}
        message: {type: string}
        path: {type: array, items: {$ref: '#/components/schemas/DraftPathStep'}, description: The steps of a run that leads to the fault.}
    DraftMisfit:
      type: [object, 'null']
      description: The first step that could not be taken. Later steps were not tried.
      required: [index, message]
      properties:
        index: {type: integer, description: 'In `steps`, from 0.'}
        message: {type: string}
    DraftPathStep:
      type: object
      required: [action, elementId, code, line, text]
      properties:
        action: {type: string, enum: [START, COMPLETE, THROW_ERROR, ESCALATE, TRIGGER, ACTIVATE, TAKE_FLOW, SKIP_EMPTY]}
        elementId: {type: string}
        code: {type: [string, 'null'], description: The code of an error or escalation.}
        line: {type: [integer, 'null']}
        text: {type: string}
    DraftReached:
      type: object
      required: [processDefinitionId, elementId, visitCount, activeCount, incidentCount]
      properties:
        processDefinitionId: {type: string}
        elementId: {type: string, description: Of an element or a sequence flow.}
        visitCount: {type: integer}
        activeCount: {type: integer}
        incidentCount: {type: integer}
    DraftRun:
      type: object
      required: [state, variables, reached, waiting, waitingCount, misfit, warnings, evaluationWarnings]
      properties:
        state: {type: string, enum: [ACTIVE, COMPLETED, TERMINATED]}
        variables: {type: object, additionalProperties: true, description: Of the started instance.}
        reached: {type: array, items: {$ref: '#/components/schemas/DraftReached'}}
        waiting: {type: array, items: {$ref: '#/components/schemas/DraftWait'}, description: 'Incidents come first. At most 100, and at most 10 for one element.'}
        waitingCount: {type: integer, description: Includes those that are not listed.}
        misfit: {$ref: '#/components/schemas/DraftMisfit'}
        scenario: {$ref: '#/components/schemas/InstanceScenario'}
        warnings: {type: array, items: {type: string}, description: About files and cluster variables that were left out.}
        evaluationWarnings: {type: array, items: {$ref: '#/components/schemas/DraftEvaluationWarning'}, description: The first 20 different ones that no incident explains.}
    DraftRunRequest:
      type: object
      required: [files, processDefinitionId, time]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/ReplayFile'}, description: 'The draft, and then the files that it may refer to. The limits of a deployment apply.'}
        tenantId: {type: string}
        processDefinitionId: {type: string}
        startEventId: {type: string, description: 'Default: the none start event, or the only start event.'}
        variables: {type: object, additionalProperties: true}
        formFields: {type: array, items: {type: string}, description: 'The fields that the start form must have, as paths with dots.'}
        time: {type: string, format: date-time, description: 'The time of the virtual clock, which does not move.'}
        steps: {type: array, items: {$ref: '#/components/schemas/DraftStep'}}
        scenarioName: {type: string, description: 'If all steps fit, the response has a `scenario` with this name, which repeats the run and expects its outcome.'}
    DraftStep:
      type: object
      description: A property that the action does not use is rejected.
      required: [action]
      properties:
        action:
          type: string
          enum: [COMPLETE, FAIL, THROW, PUBLISH, BROADCAST, FIRE, SET, RETRY, ACTIVATE, CHOOSE, FINISH]
          description: >-
            As the steps of a scenario. `FAIL` leaves no retries. `CHOOSE` and `FINISH` complete the job of an ad-hoc sub-process,
            and activate an activity or end the sub-process.
        target: {type: string, description: 'An element as in a scenario, or the name of a message or signal. Without it, `SET` applies to the instance.'}
        index: {type: integer, minimum: 1, description: 'Among the targets with this name, oldest first. Default: 1.'}
        errorCode: {type: string, description: For `THROW`.}
        correlationKey: {type: string, description: 'For `PUBLISH`. Default: that of the oldest subscription.'}
        activityId: {type: string, description: For `ACTIVATE` and `CHOOSE`.}
        variables: {type: object, additionalProperties: true, description: Not for `FIRE` and `RETRY`.}
        formFields: {type: array, items: {type: string}, description: 'For `COMPLETE`: the fields that the form of the task must have, as paths with dots.'}
    DraftWait:
      type: object
      required: [kind, processDefinitionId, elementId, elementName, detail, formId, variables, steps]
      properties:
        kind: {type: string, enum: [INCIDENT, USER_TASK, JOB, AD_HOC_SUB_PROCESS, MESSAGE, SIGNAL, TIMER]}
        processDefinitionId: {type: string}
        elementId: {type: string}
        elementName: {type: string, description: The ID if the element has no name.}
        detail: {type: [string, 'null'], description: 'The message of an incident, the type of a job, the name of a message or signal, or the due date of a timer.'}
        formId: {type: [string, 'null'], description: The linked form of a user task.}
        variables: {type: object, additionalProperties: true, description: 'Those that a job, a user task or the element of an incident sees.'}
        steps: {type: array, items: {$ref: '#/components/schemas/DraftStep'}, description: The steps that it accepts.}
        incident: {$ref: '#/components/schemas/DraftIncident'}
    DraftIncident:
      type: object
      description: The cause of an incident, as in the explanation of an instance.
      required: [errorType, cause, facts, coversMessage]
      properties:
        errorType: {type: string}
        cause: {type: string, description: 'Begins with the variables at fault, if they are known.'}
        facts: {type: array, items: {$ref: '#/components/schemas/IncidentFact'}}
        coversMessage: {type: boolean, description: Whether the message in `detail` says nothing more than the cause and its facts.}
    DraftEvaluationWarning:
      type: object
      description: A problem that did not stop an evaluation, such as a missing variable that was taken for null.
      required: [subject, expression, message]
      properties:
        subject: {type: string, description: The name of the element or decision.}
        expression: {type: [string, 'null'], description: Null for input and output mappings.}
        message: {type: string}
    DryRun:
      type: object
      required: [processInstanceKey, resultingState, newIncidents, hasMoreSteps, omittedEffects, effects, outdatedJobs]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        resultingState: {type: string, enum: [ACTIVE, SUSPENDED, TERMINATING, TERMINATED, COMPLETED], description: TERMINATING if the termination would wait for listeners}
        newIncidents: {type: integer}
        hasMoreSteps: {type: boolean, description: Whether more than 500 steps would follow. The remaining steps were not simulated}
        omittedEffects: {type: integer, description: 'The number of effects beyond the first 1,000'}
        effects: {type: array, description: 'The changes that the command would make, in order', items: {$ref: '#/components/schemas/Effect'}}
        outdatedJobs: {type: array, description: 'The jobs that a migration would keep although the target defines another type. At most 100 groups, first those without a worker.', items: {$ref: '#/components/schemas/OutdatedJobs'}}
    Durations:
      type: object
      required: [instances, versions, elements, isIncomplete, losses, oldestEndDate]
      properties:
        instances: {$ref: '#/components/schemas/TimeFigures'}
        versions: {type: array, description: 'Instance statistics for each version that has data, newest first.', items: {$ref: '#/components/schemas/VersionFigures'}}
        elements: {type: array, description: 'Statistics for each element that has data, sorted by ID. Each inner instance of a multi-instance activity is counted.', items: {$ref: '#/components/schemas/ElementFigures'}}
        isIncomplete: {type: boolean, description: 'Whether the figures may be too low, because the history lacks instances that ran in the period.'}
        losses: {type: array, description: 'Why and when instances are missing, sorted by cause and time.', items: {$ref: '#/components/schemas/HistoryLoss'}}
        oldestEndDate: {type: [string, 'null'], format: date-time, description: The earliest end date among the retained instances of all processes.}
    DurationsRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/TimeFilter'}
        includeWaits: {type: boolean, default: false, description: Adds oldestActiveDate to the 100 elements with the most active instances.}
    Effect:
      type: object
      required: [subject, action, key, processInstanceKey, elementId]
      properties:
        subject: {$ref: '#/components/schemas/EffectSubject'}
        action: {$ref: '#/components/schemas/EffectAction'}
        key: {type: [string, 'null'], description: 'The key of the affected entity, or null if the entity does not exist yet'}
        processInstanceKey: {type: [string, 'null'], description: Null if the process instance does not exist yet}
        elementId: {type: [string, 'null'], description: 'For a migrated element, its ID in the target process'}
        elementType: {type: string}
        sourceElementId: {type: [string, 'null'], description: 'For a migrated element, its ID in the source process'}
        jobType: {type: string}
        dueDate: {type: string, format: date-time}
        name: {type: string, description: 'The name of the message, signal or variable'}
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
      description: The TimeFigures of one element.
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
        oldestActiveDate: {type: string, format: date-time, description: 'With includeWaits: when the oldest active instance of the element started.'}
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
        excludeMultiInstanceBodies: {type: boolean, description: 'Counts only the items of a multi-instance activity, and not also its body, which has the same element ID. An active body still counts if it has an incident or no active item, as while a listener runs.', x-extension: true}
    ElementWithVariables:
      type: object
      properties:
        elementId: {type: string}
        variables: {type: object, additionalProperties: true}
    Erasure:
      type: object
      required: [erasedInstances, runningInstances, parentInstances, sharedDocuments, batchOperationKey, erasedDocuments, erasedDecisionInstances, erasedMessages, erasedAt, filesGoneBy, searchedValues, tenantIds, remaining, notSearched]
      properties:
        erasedInstances: {type: integer, description: 'The erased instances, including the finished instances that they called.'}
        runningInstances: {type: integer, description: The matching instances that are still running. They are not erased.}
        parentInstances: {type: integer, description: The instances that called an erased instance and are not erased. They may contain the same values.}
        sharedDocuments: {type: integer, description: The documents that are kept because other instances or cluster variables refer to them.}
        batchOperationKey: {$ref: '#/components/schemas/Key'}
        erasedDocuments: {type: integer}
        erasedAt: {type: string, format: date-time}
        filesGoneBy: {type: string, format: date-time, description: 'When the values will be gone from all files, provided that all brokers are running and exporters keep up.'}
        erasedDecisionInstances: {type: integer, description: The erased decision instances that were evaluated through the API.}
        erasedMessages: {type: integer}
        searchedValues: {type: integer, description: How many values the final search looked for.}
        tenantIds: {type: array, items: {type: string}, description: The tenants that were searched. Empty for all tenants.}
        remaining: {type: array, items: {$ref: '#/components/schemas/ErasureRemainder'}}
        notSearched: {type: array, items: {type: string}, description: The places that may contain the values without being listed in `remaining`.}
    ErasureExtent:
      type: object
      required: [erasedInstances, runningInstances, parentInstances, sharedDocuments, erasedDocuments, erasedDecisionInstances, erasedMessages, matches]
      properties:
        erasedDocuments: {type: integer}
        erasedDecisionInstances: {type: integer, description: The erased decision instances that were evaluated through the API.}
        erasedMessages: {type: integer}
        erasedInstances: {type: integer, description: 'The erased instances, including the finished instances that they called.'}
        runningInstances: {type: integer, description: The matching instances that are still running. They are not erased.}
        parentInstances: {type: integer, description: The instances that called an erased instance and are not erased. They may contain the same values.}
        sharedDocuments: {type: integer, description: The documents that are kept because other instances or cluster variables refer to them.}
        matches: {type: array, description: 'The first 1,000 selected items.', items: {$ref: '#/components/schemas/ChangeMatch'}}
    ErasureRemainder:
      type: object
      description: The items in one place that remain after an erasure for the same reason.
      required: [place, count, keys, reason, explanation, until]
      properties:
        place: {type: string, description: 'The name of a search, such as `variables`, or of another store, such as `backups`.'}
        count: {type: integer}
        keys: {type: array, items: {type: string}, description: 'Up to 100 keys of the process instances that the items belong to, or else of the items.'}
        reason: {type: string, description: 'A constant such as `RUNNING` or `RETAINED`. Later releases may add others.'}
        explanation: {type: string}
        until: {type: [string, 'null'], format: date-time, description: When the last of the items expires. Null if one of them has no such time.}
    ErasureRequest:
      type: object
      description: The server rejects a request unless it has one of a filter, `all` and values.
      properties:
        values: {type: array, items: {type: string}, description: 'Up to 20 texts that identify a person, each of 4 to 256 characters. Everything that contains one of them as a whole word is erased. Case-sensitive.'}
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: The same filter as in the process instance search. It also compares masked variables}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `erasedInstances` of its dry run.'}
    ErasureStatus:
      type: object
      required: [erasedAt, filesGoneBy, files, backups, backupsGoneBy, backupsProblem]
      properties:
        erasedAt: {type: [string, 'null'], format: date-time}
        filesGoneBy: {type: [string, 'null'], format: date-time}
        files: {type: array, description: Empty once no file on any broker contains the values., items: {$ref: '#/components/schemas/UnerasedFile'}}
        backups: {type: array, items: {$ref: '#/components/schemas/UnerasedBackup'}}
        backupsGoneBy: {type: [string, 'null'], format: date-time, description: When the backup schedule will have deleted these backups.}
        backupsProblem: {type: [string, 'null']}
    ErrorDefinitionStatistics:
      type: object
      required: [processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId, activeInstancesWithErrorCount]
      properties:
        processDefinitionId: {type: string}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionName: {type: [string, 'null'], x-strict-default: ''}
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
    IncidentGroup:
      type: object
      required: [groupId, errorCause, errorType, tenantId, processDefinitionId, processDefinitionName, elementId, elementName, incidentCount, firstOccurrence, lastOccurrence, trend]
      properties:
        groupId: {type: string, description: 'A short hash of the cause, error type, tenant, process and element.'}
        errorCause: {type: string, description: 'The innermost cause in the error message, or else its first line, and the warnings of its expression. `#` replaces numbers and IDs, and `…` other values. If the line ends with a colon, the last line follows. The text can change with an upgrade.'}
        errorType: {type: string}
        tenantId: {type: string}
        processDefinitionId: {type: string}
        processDefinitionName: {type: [string, 'null']}
        elementId: {type: string}
        elementName: {type: [string, 'null']}
        incidentCount: {type: integer, format: int64}
        firstOccurrence: {type: [string, 'null'], format: date-time, description: When the oldest active incident of the group was raised.}
        lastOccurrence: {type: [string, 'null'], format: date-time}
        trend: {type: array, items: {type: integer, format: int64}, description: 'How many of the active incidents were raised in each of the last 24 hours, oldest first.'}
    IncidentGroupPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/IncidentGroup'}}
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
    LateInstances:
      type: object
      required: [processDefinitionId, processDefinitionKey, processDefinitionName, processDefinitionVersion, tenantId, targetTime, lateInstanceCount]
      properties:
        processDefinitionId: {type: string}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionName: {type: [string, 'null']}
        processDefinitionVersion: {type: integer, format: int32}
        tenantId: {type: string}
        targetTime: {type: integer, format: int64, description: The property `skep.targetTime` of the version in milliseconds.}
        lateInstanceCount: {type: integer, format: int64}
    LateInstancesPage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LateInstances'}}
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
        processDefinitionKey: {$ref: '#/components/schemas/Key', description: Evaluates only this process definition}
        tenantId: {type: string}
    EvaluateDecisionRequest:
      type: object
      properties:
        decisionDefinitionId: {type: string, description: Evaluates the latest version of this decision. Set either this or the key}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    EvaluateExpressionRequest:
      type: object
      description: The server rejects a request without an expression.
      properties:
        expression: {type: string, description: 'The expression with a leading =, as in a model. Without it, the value is a literal string'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string, description: The tenant whose cluster variables the expression can read}
        scopeKey: {type: string, description: An active process instance or element instance whose variables the expression can read}
    EvaluatedDecision:
      type: object
      required: [decisionDefinitionId, decisionDefinitionName, decisionDefinitionVersion, decisionDefinitionType, output, tenantId, matchedRules, evaluatedInputs, decisionDefinitionKey, decisionEvaluationInstanceKey]
      properties:
        decisionDefinitionId: {type: string}
        decisionDefinitionName: {type: string}
        decisionDefinitionVersion: {type: integer, format: int32}
        decisionDefinitionType: {type: string}
        output: {type: string, description: The output as a JSON string}
        tenantId: {type: string}
        matchedRules: {type: array, items: {$ref: '#/components/schemas/MatchedRule'}}
        evaluatedInputs: {type: array, items: {$ref: '#/components/schemas/EvaluatedInput'}}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        decisionEvaluationInstanceKey: {type: string, description: 'The key of the decision instance; empty for a business knowledge model, which has none'}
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
        resourceType: {$ref: '#/components/schemas/ResourceType', description: 'If the resource type and the permission are omitted, the reasons list all authorizations of the owner.'}
        permissionType: {type: string, example: CANCEL_PROCESS_INSTANCE}
        resourceId: {type: string, description: 'If omitted, a permission on any resource matches.'}
        claims: {type: object, additionalProperties: true, description: The claims of the token that the user or client would present.}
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
        allowed: {type: [boolean, 'null'], description: Null if the request named no permission. Tenant access is checked separately.}
        reasons: {type: array, items: {$ref: '#/components/schemas/ExplanationReason'}}
        nearMisses: {type: array, items: {$ref: '#/components/schemas/ExplanationReason'}, description: 'Authorizations for the same resource type, but with a different ID or permission.'}
        missing: {type: [string, 'null']}
        notes: {type: array, items: {type: string}, description: How the four built-in roles or the configuration affect the result.}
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
        chain: {type: array, description: The chain of memberships from the subject of the request to the owner of the authorization., items: {$ref: '#/components/schemas/ExplanationLink'}}
        authorization: {$ref: '#/components/schemas/Authorization'}
    ExportingStatus:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [EXPORTING, PAUSED, SOFT_PAUSED, MIXED]}
    ExplainedElement:
      type: object
      required: [elementInstanceKey, elementId, elementName, incidents, expressions, notes, inputs, canRetryWithCurrentInputs]
      properties:
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string}
        elementName: {type: string, description: 'The name of the element. An unnamed gateway or event is described by a named neighbor, and other unnamed elements have their ID.'}
        incidents: {type: array, items: {$ref: '#/components/schemas/IncidentCause'}}
        expressions: {type: array, items: {$ref: '#/components/schemas/ExplainedExpression'}}
        notes: {type: array, items: {type: string}, description: 'Why a result may differ from what the engine had.'}
        inputs: {type: array, items: {$ref: '#/components/schemas/ExplainedInput'}, description: 'The mapped variables that a plain retry of an active element keeps. With an incident, also those of enclosing scopes whose source has changed.'}
        canRetryWithCurrentInputs: {type: boolean, description: Whether a retry can evaluate the input mappings of this element again.}
    ExplainedExpression:
      type: object
      required: [label, expression, outcome, result, problem, reads, notes, isOutdated]
      properties:
        label: {type: string}
        expression: {type: string}
        outcome: {type: string, enum: [EVALUATED, FAILED, MASKED, NOT_EVALUATED]}
        result: {type: [string, 'null'], description: 'JSON text, abbreviated after 1,000 characters.'}
        problem: {type: [string, 'null']}
        reads: {type: array, items: {$ref: '#/components/schemas/ExplainedValue'}}
        notes: {type: array, items: {type: string}}
        isOutdated: {type: boolean, description: Whether the variable that this input mapping has set got another value later.}
    ExplainedInput:
      type: object
      required: [name, scopeKey, elementId, elementName, state, value, currentValue, changedSources, problem]
      properties:
        name: {type: string}
        scopeKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string, description: The element that has the mapping.}
        elementName: {type: string, description: As in ExplainedElement.}
        state: {type: string, enum: [CURRENT, SOURCE_CHANGED, DIFFERENT, FAILED, UNKNOWN], description: 'How the value relates to what the mapping gives now. DIFFERENT: the variable was set directly, or the mapping depends on time or chance. UNKNOWN: a value is masked or too large.'}
        value: {type: [string, 'null'], description: 'What the next attempt receives, as JSON text, abbreviated after 1,000 characters. Null if the variable does not exist.'}
        currentValue: {type: [string, 'null'], description: 'What the mapping gives now, in the same form. Null if that is unknown.'}
        changedSources: {type: array, items: {type: string}, description: The variables that the mapping reads and that changed after this one was set.}
        problem: {type: [string, 'null'], description: Why the mapping fails now.}
    ExplainedValue:
      type: object
      required: [name, state, value, closestName]
      properties:
        name: {type: string}
        state: {type: string, enum: [FOUND, MISSING, MASKED, SECRET]}
        value: {type: [string, 'null'], description: 'JSON text, abbreviated after 1,000 characters.'}
        closestName: {type: [string, 'null'], description: 'A similar name that exists, if this one is missing.'}
    ExpressionEvaluation:
      type: object
      required: [expression, result, referencedSecrets, warnings]
      properties:
        expression: {type: string}
        result: {}
        referencedSecrets: {type: array, description: The secrets whose references appear in the result. Their values are never returned., items: {$ref: '#/components/schemas/ReferencedSecret'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/ExpressionWarning'}}
    ExpressionWarning:
      type: object
      required: [message]
      properties:
        message: {type: string}
    FailJobRequest:
      type: object
      properties:
        retries: {type: integer, format: int32, description: 'The remaining retries. If none remain, an incident is raised'}
        errorMessage: {type: string}
        retryBackOff: {type: integer, format: int64, description: 'The backoff before the job can be activated again, in milliseconds'}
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
        totalItems: {type: integer, format: int64, description: The number of items on all pages}
        hasMoreTotalItems: {type: boolean, description: Whether there are more items than totalItems}
        startCursor: {type: [string, 'null']}
        endCursor: {type: [string, 'null']}
    GlobalListener:
      type: object
      required: [id, eventTypes, type, retries, afterNonGlobal, priority, source]
      properties:
        id: {type: string}
        eventTypes: {type: array, items: {type: string, enum: [all, creating, assigning, updating, completing, canceling]}}
        type: {type: string, description: The job type of the listener.}
        retries: {type: integer}
        afterNonGlobal: {type: boolean, description: Whether the listener runs after the listeners that the process defines.}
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
        id: {type: string, description: Only for creating a listener. An update takes the ID from the path.}
        eventTypes: {type: array, items: {type: string, enum: [all, creating, assigning, updating, completing, canceling]}}
        type: {type: string, description: The job type of the listener.}
        retries: {type: integer}
        afterNonGlobal: {type: boolean, description: Whether the listener runs after the listeners that the process defines.}
        priority: {type: integer}
        source: {type: string, readOnly: true, description: Set by the server. A request that contains it is rejected.}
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
        from: {type: [string, 'null'], format: date-time, description: Null if the gap extends to the beginning of the history.}
        to: {type: string, format: date-time}
    HistoryLoss:
      type: object
      description: A period in which instances ran that the history does not have.
      required: [cause, from, to]
      properties:
        cause: {type: string, enum: [RETENTION, DELETION, GAP]}
        from: {type: [string, 'null'], format: date-time, description: Null if the period extends to the beginning of the history.}
        to: {type: string, format: date-time, description: Inclusive.}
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
        deadline: {type: string, format: date-time, description: When the buffered message expires}
        messageId: {type: string, description: A message with the same ID is rejected while the first one is buffered}
        businessId: {type: string, maxLength: 256}
        processDefinitionIds: {type: array, maxItems: 1000, items: {type: string}, description: The processes to which the message was already correlated. It is not correlated to them again}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    ImportedKey:
      type: object
      required: [kind, id, key]
      properties:
        kind: {type: string, enum: [PROCESS_INSTANCE, ELEMENT_INSTANCE, JOB, USER_TASK, INCIDENT]}
        id: {type: string}
        key: {$ref: '#/components/schemas/Key'}
    IncidentCause:
      type: object
      required: [incidentKey, errorType, cause, facts, flowIds, coversMessage]
      properties:
        incidentKey: {$ref: '#/components/schemas/Key'}
        errorType: {type: string}
        cause: {type: string, description: 'Begins with the variables at fault, if they are known.'}
        facts: {type: array, items: {$ref: '#/components/schemas/IncidentFact'}, description: The expressions and values involved that the cause does not name.}
        flowIds: {type: array, items: {type: string}, description: The sequence flows whose conditions have failed or are false.}
        coversMessage: {type: boolean, description: Whether the error message of the incident says nothing more than the cause and its facts.}
    IncidentFact:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        value: {type: string}
    IncidentStatisticsRequest:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/IncidentFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}}
        page: {$ref: '#/components/schemas/Page'}
    InstanceEvaluationRequest:
      type: object
      required: [expression]
      properties:
        expression: {type: string, description: 'FEEL, with or without the leading =.'}
        elementInstanceKey: {$ref: '#/components/schemas/Key', description: 'The scope. Without it, the process instance.'}
        step: {type: integer, minimum: 0, description: 'An index into the steps. Without it, the end of the scope, or its latest step if it is active.'}
    InstanceExplanation:
      type: object
      required: [items, isTruncated]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ExplainedElement'}}
        isTruncated: {type: boolean}
    InstanceImport:
      type: object
      required: [instances]
      properties:
        instances: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/RunningInstance'}}
        suspended: {type: boolean, description: 'Imports all instances as suspended (true) or as active (false). If omitted, each instance keeps its own setting'}
        againIfEnded: {type: boolean, description: Imports an instance again if the instance from its earlier import has ended}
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
    InstanceStep:
      type: object
      required: [kind, time, elementInstanceKey, elementId, actor, flowIds, changes, incidentKey, resolvedIncidentKeys]
      properties:
        kind: {type: string, enum: [STARTED, INCIDENT, COMPLETED, TERMINATED, VARIABLES_SET]}
        time: {type: [string, 'null'], format: date-time}
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string}
        actor: {type: [string, 'null'], description: 'The user, client or worker, if known.'}
        flowIds: {type: array, items: {type: string}, description: 'The sequence flows by which a started element may have been reached.'}
        changes: {type: array, items: {$ref: '#/components/schemas/InstanceStepChange'}}
        incidentKey: {type: [string, 'null'], description: The incident that this step raises.}
        resolvedIncidentKeys: {type: array, items: {type: string}, description: 'The incidents that were open at the previous step, and are no longer.'}
    InstanceStepChange:
      type: object
      required: [variableKey, scopeKey, name, value, isInferred]
      properties:
        variableKey: {$ref: '#/components/schemas/Key'}
        scopeKey: {$ref: '#/components/schemas/Key'}
        name: {type: string}
        value: {type: string, description: 'JSON text, abbreviated after 1,000 characters.'}
        isInferred: {type: boolean, description: 'Whether this step is only the most likely one to have set the value.'}
    InstanceScenario:
      type: object
      required: [fileName, content, notes]
      properties:
        fileName: {type: string}
        content: {type: string, description: 'The scenario as YAML, with masks in place of masked values'}
        notes: {type: array, items: {type: string}, description: What the scenario leaves out}
    InstanceSteps:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/InstanceStep'}}
    InstanceIncidentSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/IncidentFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}, description: The fields are those of IncidentSort.}
        page: {$ref: '#/components/schemas/Page'}
    JobChanges:
      type: object
      properties:
        retries: {type: integer, format: int32}
        timeout: {type: integer, format: int64, description: 'The new timeout from now, in milliseconds'}
        priority: {type: integer, format: int32, description: Jobs with a higher priority are activated first}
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
        errorCode: {type: [string, 'null'], x-strict-default: ''}
        errorMessage: {type: [string, 'null'], x-strict-default: ''}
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
        The token of the job's latest activation, or * to override the lease. Required to complete or fail a leased job, or to
        throw an error for it. An update checks the token if one is given
    JobLimit:
      type: object
      description: See JobLimitRequest.
      required: [maxActive, rate, period, key, maxActivePerKey, ratePerKey]
      properties:
        maxActive: {type: [integer, 'null']}
        rate: {type: [integer, 'null']}
        period: {type: integer, default: 1000}
        key: {type: [string, 'null']}
        maxActivePerKey: {type: [integer, 'null']}
        ratePerKey: {type: [integer, 'null']}
    JobLimitRequest:
      type: object
      description: The limits apply to the whole cluster. An omitted limit is not enforced.
      properties:
        maxActive: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: The maximum number of jobs that workers can hold at the same time.}
        rate: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: The maximum number of jobs that are activated within any period.}
        period: {type: integer, minimum: 10, maximum: 86400000, default: 1000, description: 'The period of the rate, in milliseconds.'}
        key: {type: [string, 'null'], maxLength: 256, description: 'A variable name, or a dot-separated path to one of its members. Jobs are activated round-robin across its values.'}
        maxActivePerKey: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
        ratePerKey: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
    JobResult:
      type: object
      properties:
        type: {type: string, enum: [userTask, adHocSubProcess]}
        denied: {type: boolean, description: Whether the listener denies the task's lifecycle transition}
        deniedReason: {type: string}
        corrections: {type: object, additionalProperties: true, description: 'Corrections to the task: assignee and the fields of TaskChanges'}
        activateElements: {type: array, items: {$ref: '#/components/schemas/ElementWithVariables'}, description: The elements to activate in the ad-hoc sub-process}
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
      description: The server rejects a filter that lacks from or to. Statistics by worker and by error require a jobType. Only statistics by error accept errorCode and errorMessage.
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        jobType: {$ref: '#/components/schemas/Comparison'}
        errorCode: {$ref: '#/components/schemas/Comparison'}
        errorMessage: {$ref: '#/components/schemas/Comparison'}
    JobStatisticsRequest:
      type: object
      description: Without a filter, statistics by type count all jobs in the history. The other statistics require a filter.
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
        waiting: {type: integer, description: Jobs that could be activated if no limit or pause applied.}
        active: {type: [integer, 'null'], description: Jobs that workers hold. Counted only if a limit is set.}
        recent: {type: [integer, 'null'], description: Jobs activated within the period. Counted only if a rate is set.}
        isHeldBack: {type: boolean, description: Whether a worker requested jobs while the limit was reached.}
        heldBackKeys: {type: integer, description: A lower bound on the number of keys that have reached their limit.}
    JobTypeSettings:
      type: object
      required: [isComplete, items, pausedProcesses]
      properties:
        isComplete: {type: boolean, description: False if a partition did not respond and is missing from the counts.}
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
        backlog: {type: integer, description: Open jobs that are not activated and have no incident.}
        leased: {type: integer, description: Jobs in the backlog that only workers with leases can activate.}
        active: {type: integer, description: Jobs that a worker holds.}
        incidents: {type: integer, description: Jobs that are blocked by an incident.}
        created: {type: integer, description: Jobs created within the requested minutes.}
        completed: {type: integer, description: Jobs completed within the requested minutes.}
        failed: {type: integer, description: Jobs that a worker failed within the requested minutes.}
        oldestCreationTime: {type: [string, 'null'], format: date-time, description: The creation time of the oldest job in the backlog.}
        isAskedFor: {type: boolean, description: 'Whether a worker is waiting for jobs, or requested jobs in the last minute.'}
        nearest: {$ref: '#/components/schemas/NearestJobType', description: 'For a backlog without a worker, the most similar job type that has a worker.'}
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
      description: Identifies an entity uniquely in the cluster. Requests can also send it as a number.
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
        timeToLive: {type: integer, format: int64, default: 3600000, description: 'How long the link is valid, in milliseconds'}
    ListSecretsRequest:
      type: object
      properties:
        tenantId: {type: string, description: 'The tenant whose secrets to use, if each tenant has its own'}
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
        mask: {type: string, description: The text that replaces a masked value.}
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
      description: Contains the ID field for its member type.
      properties:
        username: {type: string}
        source: {type: string, enum: [DIRECTORY, FILE], description: Entries from the users file cannot be changed through the API., x-extension: true}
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
        path: {type: array, minItems: 2, maxItems: 32, items: {type: string}, description: 'The variable name, followed by member names or zero-based list indexes'}
        value: {description: Any JSON value}
    MessageDelivery:
      type: object
      required: [messages, start, pendingInstances]
      properties:
        messages: {type: array, description: The correlations that were sent or would be, items: {$ref: '#/components/schemas/MessageToReceivers'}}
        canSkipStartEvents: {type: boolean, description: 'Only in a dry run in the mode ALL, if a process has a start event for the message. Then send each correlation after the first with `skipStartEvents`, so that the process starts once'}
        start: {description: The first process that the message starts, oneOf: [{$ref: '#/components/schemas/MessageDeliveryStart'}, {type: 'null'}]}
        pendingInstances: {type: array, description: 'In a dry run that wants more receivers: up to 1,000 selected instances that do not wait for the message. After a delivery in the mode ALL: those that were still busy when the wait ended, and did not get it', items: {$ref: '#/components/schemas/PendingMessageReceiver'}}
    MessageDeliveryDryRunRequest:
      type: object
      description: The same properties as in a delivery, without its variables.
      required: [name]
      properties:
        name: {type: string}
        filter: {$ref: '#/components/schemas/MessageReceiverFilter'}
        mode: {type: string, enum: [ONE, ALL, START], default: ONE}
        expectedCount: {type: integer, format: int64, minimum: 0}
        requestTimeout: {type: integer, format: int64, minimum: 0, maximum: 60000, default: 0}
        tenantId: {type: string}
    MessageDeliveryRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        filter: {$ref: '#/components/schemas/MessageReceiverFilter'}
        mode: {type: string, enum: [ONE, ALL, START], default: ONE, description: 'ONE needs exactly one subscription or a start event. ALL reaches from none to 9,999 subscriptions. START only starts processes'}
        expectedCount: {type: integer, format: int64, minimum: 0, description: 'The request sends nothing, and gets 409, unless this many subscriptions match'}
        requestTimeout: {type: integer, format: int64, minimum: 0, maximum: 60000, default: 10000, description: 'How long to wait for instances with open jobs, in milliseconds'}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
    MessageDeliveryStart:
      type: object
      required: [processInstanceKey, processDefinitionId, processDefinitionVersion, processDefinitionKey]
      properties:
        processInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$', description: Null in a dry run}
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int32}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
    MessageReceiver:
      type: object
      required: [processInstanceKey, elementInstanceKey]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
    MessageReceiverFilter:
      type: object
      description: A receiver must meet all criteria. At most 100 variables are compared, and a masked variable matches nothing.
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        businessId: {type: string, minLength: 1, description: An instance that the message starts gets this ID}
        variables: {type: object, additionalProperties: true, description: Values in the scope of the process instance}
        localVariables: {type: object, additionalProperties: true, description: Values in the scope of the element that waits}
    MessageToReceivers:
      type: object
      required: [correlationKey, businessId, receivers]
      properties:
        correlationKey: {type: string}
        businessId: {type: [string, 'null']}
        receivers: {type: array, description: At most one for each process, items: {$ref: '#/components/schemas/MessageReceiver'}}
    PendingMessageReceiver:
      type: object
      required: [processInstanceKey, businessId, isBusy]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        businessId: {type: [string, 'null']}
        isBusy: {type: boolean, description: 'Whether it has open jobs, after which it may wait for the message'}
    PendingSignalReceivers:
      type: object
      required: [processInstanceKeys]
      properties:
        processInstanceKeys: {type: array, description: The root instances that still have such work under way, items: {$ref: '#/components/schemas/Key'}}
    PendingSignalReceiversRequest:
      type: object
      required: [signalName]
      properties:
        signalName: {type: string}
        processInstanceKeys: {type: array, description: 'From an earlier response, to follow only these instances', items: {$ref: '#/components/schemas/Key'}}
        requestTimeout: {type: integer, format: int64, minimum: 0, maximum: 60000, default: 0, description: 'How long to wait for them, in milliseconds'}
        tenantId: {type: string}
    PendingSteps:
      type: object
      required: [hasPendingSteps]
      properties:
        hasPendingSteps: {type: boolean, description: 'Unknown keys have none, and the steps of a paused or held process do not count'}
    PendingStepsRequest:
      type: object
      properties:
        rootProcessInstanceKeys: {type: array, description: Their called instances count too, items: {$ref: '#/components/schemas/Key'}}
        eventKeys: {type: array, description: 'The keys of messages and signals, which are pending until they have reached all receivers', items: {$ref: '#/components/schemas/Key'}}
    MessageDiagnosis:
      type: object
      required: [message, correlations, nearest]
      properties:
        message: {$ref: '#/components/schemas/Message'}
        correlations: {type: array, items: {$ref: '#/components/schemas/CorrelatedMessageSubscription'}}
        nearest: {$ref: '#/components/schemas/NearestSubscription', description: 'For a message that was not correlated, the most similar subscription or start event.'}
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
      description: The server rejects a request without a filter or `all`.
      required: [migrationPlan]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'The same filter as in the process instance search. A property without a value, such as an empty $in, is rejected'}
        migrationPlan: {$ref: '#/components/schemas/MigrationPlan'}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
        simulate: {type: boolean, description: 'Only for a dry run. False lists the instances without trying the change, and counts them as incomplete.'}
    MigrateProcessInstanceRequest:
      type: object
      required: [targetProcessDefinitionKey, mappingInstructions]
      properties:
        targetProcessDefinitionKey: {$ref: '#/components/schemas/Key'}
        mappingInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
        recreateJobTypes: {type: array, maxItems: 100, items: {type: string}, description: 'Skep extension. Open jobs of these types are canceled, and created again with the type that the target defines, if that differs. If the target does not have the listener of such a job, the listener is skipped. An instance is rejected while a worker holds such a job.'}
        operationReference: {type: integer, format: int64}
    MigrationPlan:
      type: object
      description: The server rejects a plan that lacks targetProcessDefinitionKey or mappingInstructions.
      properties:
        targetProcessDefinitionKey: {$ref: '#/components/schemas/Key'}
        mappingInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
        recreateJobTypes: {type: array, maxItems: 100, items: {type: string}, description: 'Skep extension. Open jobs of these types are canceled, and created again with the type that the target defines, if that differs. If the target does not have the listener of such a job, the listener is skipped. An instance is rejected while a worker holds such a job.'}
    ModelDescription:
      type: object
      required: [elements, triggers, jobTypes, messageNames, signalNames]
      properties:
        elements: {type: array, items: {$ref: '#/components/schemas/ModelElement'}, description: 'The BPMN elements that have an ID, in document order'}
        triggers: {type: array, items: {$ref: '#/components/schemas/ModelTrigger'}, description: 'The boundary events and the start events of event sub-processes, in document order'}
        jobTypes: {type: array, items: {type: string}, description: 'Of tasks and listeners, without expressions'}
        messageNames: {type: array, items: {type: string}, description: Without expressions}
        signalNames: {type: array, items: {type: string}, description: Without expressions}
    ModelElement:
      type: object
      required: [elementId, type, name, processDefinitionId, parentId]
      properties:
        elementId: {type: string}
        type: {type: string, description: 'The XML tag, such as serviceTask'}
        name: {type: [string, 'null'], description: 'For a text annotation, its text'}
        processDefinitionId: {type: [string, 'null'], description: Null outside a process}
        parentId: {type: [string, 'null'], description: 'The ID of the XML element directly around it, if that has one'}
    ModelTrigger:
      type: object
      required: [elementId, processDefinitionId, attachedTo, eventSubProcessId, isInterrupting, signalNames, conditions]
      properties:
        elementId: {type: string}
        processDefinitionId: {type: string}
        attachedTo: {type: string, description: 'The ID of the activity, sub-process or process that listens while it is active'}
        eventSubProcessId: {type: [string, 'null'], description: Null for a boundary event}
        isInterrupting: {type: boolean}
        signalNames: {type: array, items: {type: string}, description: The signals that it waits for}
        conditions: {type: array, items: {type: string}, description: The conditions that it waits for}
    ModifyManyRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      required: [moveInstructions]
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: 'The same filter as in the process instance search. A property without a value, such as an empty $in, is rejected'}
        moveInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
        simulate: {type: boolean, description: 'Only for a dry run. False lists the instances without trying the change, and counts them as incomplete.'}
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
        sourceElementInstruction: {$ref: '#/components/schemas/MoveSource', description: 'The element instances to terminate: sourceType byId with sourceElementId, or byKey with sourceElementInstanceKey'}
        targetElementId: {type: string, description: The element to activate for each terminated element instance}
        ancestorScopeInstruction: {$ref: '#/components/schemas/MoveScope', description: 'The scope in which to activate it: ancestorScopeType direct with ancestorElementInstanceKey, inferred or sourceParent'}
        variableInstructions: {type: array, items: {$ref: '#/components/schemas/ScopeVariables'}}
    MoveScope:
      type: object
      properties:
        ancestorScopeType: {type: string, enum: [direct, inferred, sourceParent], default: direct}
        ancestorElementInstanceKey: {$ref: '#/components/schemas/Key'}
    MoveSource:
      type: object
      description: The server rejects an instruction without a sourceType.
      properties:
        sourceType: {type: string, enum: [byId, byKey]}
        sourceElementId: {type: string}
        sourceElementInstanceKey: {$ref: '#/components/schemas/Key'}
    NearestJobType:
      type: [object, 'null']
      required: [jobType, tenantId, likeness]
      properties:
        jobType: {type: string}
        tenantId: {type: string}
        likeness: {type: string, enum: [SAME, BLANKS, CASE, SPELLING, OTHER]}
    NearestSubscription:
      type: [object, 'null']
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
        resourceId: {type: [string, 'null'], description: 'A resource ID, or * for all resources.'}
        resourcePropertyName: {type: [string, 'null'], description: 'For USER_TASK, an alternative to a resource ID: assignee, candidateUsers or candidateGroups.'}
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
    OutdatedJobs:
      type: object
      required: [jobType, targetJobType, count, hasWorker]
      properties:
        jobType: {type: string, description: 'The type that the jobs have. To replace them, list it in `recreateJobTypes`.'}
        targetJobType: {type: [string, 'null'], description: 'The type in the target, or its expression if that cannot be evaluated. Null for a listener that the target does not have.'}
        count: {type: integer, format: int64}
        hasWorker: {type: boolean, description: Whether a worker has requested `jobType` within the last minute.}
    OwnerType:
      type: string
      enum: [USER, CLIENT, GROUP, ROLE, MAPPING_RULE]
    Page:
      type: object
      description: Pagination. Use either an offset or a cursor from an earlier response.
      properties:
        limit: {type: integer, minimum: 1, maximum: 10000, default: 100}
        from: {type: integer, minimum: 0}
        after: {type: string, description: The endCursor of the previous page}
        before: {type: string, description: The startCursor of the next page}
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
    PartitionBackupRange:
      type: object
      description: Backups of a partition whose shipped logs join up.
      required: [partitionId, start, end, from, to]
      properties:
        partitionId: {type: integer, format: int32}
        start: {$ref: '#/components/schemas/PartitionBackupState'}
        end: {$ref: '#/components/schemas/PartitionBackupState'}
        from: {type: string, format: date-time, description: The earliest time to which all partitions can be restored, x-extension: true}
        to: {type: string, format: date-time, description: The latest such time, x-extension: true}
        clusterId: {type: string, description: The cluster that took these backups, x-extension: true}
    PartitionBackupState:
      type: object
      required: [partitionId, checkpointId, checkpointType, checkpointPosition, checkpointTimestamp, firstLogPosition]
      properties:
        partitionId: {type: integer, format: int32}
        checkpointId: {type: integer, format: int64, description: The ID of the backup}
        checkpointType: {type: string, enum: [SCHEDULED_BACKUP, MANUAL_BACKUP]}
        checkpointPosition: {type: integer, format: int64}
        checkpointTimestamp: {type: string, format: date-time}
        firstLogPosition: {type: [integer, 'null'], format: int64}
    PartitionCheckpointState:
      type: object
      required: [partitionId, checkpointId, checkpointType, checkpointPosition, checkpointTimestamp]
      properties:
        partitionId: {type: integer, format: int32}
        checkpointId: {type: integer, format: int64, description: The ID of the backup}
        checkpointType: {type: string, enum: [SCHEDULED_BACKUP, MANUAL_BACKUP]}
        checkpointPosition: {type: integer, format: int64}
        checkpointTimestamp: {type: string, format: date-time}
    PartitionHistory:
      type: object
      required: [partitionId, state, gaps]
      properties:
        partitionId: {type: integer}
        state: {type: string, enum: [DISABLED, OPENING, READY, INCOMPLETE, RECOVERING, REBUILDING, FAILING], description: The partition serves searches in the state READY.}
        gaps: {type: array, items: {$ref: '#/components/schemas/HistoryGap'}}
    PauseStartTimersRequest:
      type: object
      required: [processDefinitionId]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        evenIfNotDeployed: {type: boolean, default: false, description: Allows pausing a process that is not deployed yet}
    PausedProcess:
      type: object
      required: [processDefinitionId, tenantId]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
    ProcessUsage:
      type: object
      description: What all versions of a process take. Totals count from the time at which each partition's leader began to lead.
      required: [processDefinitionId, tenantId, timePercent, timeMs, instances, activeElements, variableBytes, heldOnPartitions, pausedSince]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        timePercent: {type: integer, format: int32, description: 'Its share of the last few seconds on the partition where that share is highest, 0 to 100.'}
        timeMs: {type: integer, format: int64, description: The total time of the engines in milliseconds.}
        instances: {type: integer, format: int64, description: 'Running instances, including called ones.'}
        activeElements: {type: integer, format: int64, description: Active element instances within them.}
        variableBytes: {type: [integer, 'null'], format: int64, description: The total size of the variables written. Null if variables are masked, even for a caller who may reveal them.}
        heldOnPartitions: {type: array, items: {type: integer, format: int32}, description: The partitions that keep it from growing because their heap is short.}
        pausedSince: {type: [string, 'null'], format: date-time, description: Null unless the whole process is paused.}
    ProcessUsageList:
      type: object
      required: [items, missingPartitions, safeModePartitions, isTruncated]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProcessUsage'}, description: 'Held and paused processes come first. Then they are sorted by timePercent and by size. Processes that have taken nothing are left out.'}
        missingPartitions: {type: array, items: {type: integer, format: int32}, description: 'The partitions whose leader did not answer within two seconds, or runs release 0.5. Their figures are missing.'}
        safeModePartitions: {type: array, items: {type: integer, format: int32}, description: 'The partitions that are in safe mode, on which all processes wait.'}
        isTruncated: {type: boolean, description: 'Whether a partition has more than 2,000 processes, and has left out the lightest.'}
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
    AdvanceClockRequest:
      type: object
      required: [duration]
      properties:
        duration: {type: integer, format: int64, minimum: 1, description: 'Milliseconds, at most 100 years'}
    ClockState:
      type: object
      required: [isControlled, timestamp]
      properties:
        isControlled: {type: boolean, description: Whether zeebe.clock.controlled is true}
        timestamp: {type: [integer, 'null'], format: int64, description: Milliseconds since the Unix epoch. Null unless the clock is controlled}
    PinClockRequest:
      type: object
      required: [timestamp]
      properties:
        timestamp: {type: integer, format: int64, description: Milliseconds since the Unix epoch}
    Poller:
      type: object
      required: [worker, kind, open, lastSeen]
      properties:
        worker: {type: string}
        kind: {type: string, enum: [POLL, STREAM]}
        open: {type: integer, description: Requests or streams that are currently waiting for jobs.}
        lastSeen: {type: string, format: date-time}
    Problem:
      type: object
      required: [type, title, status, detail, instance]
      properties:
        type: {type: string}
        title: {type: string, description: A machine-readable reason}
        status: {type: integer, format: int32}
        detail: {type: string, description: A human-readable explanation}
        code:
          x-extension: true
          type: string
          description: |-
            Identifies the error for programs. The set is open. A later release can add codes, and give a specific code to a case that has a general one. If you do not know a code, use the status.

            The code is absent in the strict view, in responses to `zeebe-client-java`, which cannot read it, and in responses that release 0.4 stored for an idempotency key.

            General codes:

            - `INVALID_ARGUMENT`: The request is malformed, or a value is not allowed.
            - `UNAUTHORIZED`: The credentials are missing or wrong.
            - `FORBIDDEN`: The caller is not allowed to make this request.
            - `NOT_FOUND`: The resource or the route does not exist.
            - `ALREADY_EXISTS`: The ID or the name is in use.
            - `INVALID_STATE`: The current state of the resource does not allow the request.
            - `TOO_LARGE`: The body, the URI or the headers exceed a size limit.
            - `RESOURCE_EXHAUSTED`: A limit on the request rate, memory or storage has been reached.
            - `INTERNAL`: The server failed. The request may have run.
            - `NOT_IMPLEMENTED`: This server does not support the request or its method.
            - `UNAVAILABLE`: A partition or another service cannot be reached.
            - `DEADLINE_EXCEEDED`: There was no result in time. The request may have run.

            Specific codes:

            - `AMBIGUOUS_RECEIVER`: Several subscriptions match a message that is for one.
            - `HISTORY_DISABLED`: The request needs the history, which is disabled.
            - `INSTANCE_CANCELED`: The process instance whose result the request awaited was canceled.
            - `JOB_LEASED`: The job is leased, and the request has no `jobLeaseToken`.
            - `MESSAGE_QUEUE_FULL`: The queue of a subscription is full, or there is no room to keep a signal for delayed instances. Retry later. A message with a time to live is refused only during a pause or a hold.
            - `NO_RECEIVER`: No selected instance waits for the message, and it starts no process.
            - `PROCESS_PAUSED`: The process is paused or held, and the request had no effect. Retry after it is resumed, also with the same idempotency key.
            - `RESPONSE_NOT_STORED`: The request with this idempotency key has run once, but its response is not available.
            - `SHARED_CORRELATION_KEY`: The message could reach an instance that is not selected, because it has the same correlation key.
            - `TASK_LISTENER_RUNNING`: The user task waits for a listener. Retry later, with a new idempotency key if you use one.
            - `UNMAPPED_ELEMENT`: The migration has no mapping for an active element.
            - `UPGRADE_PENDING`: A partition accepts the command only after all brokers are upgraded.
        instance: {type: string, description: The request that caused the problem}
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
    PromotionRequest:
      type: object
      properties:
        version: {type: integer, format: int32, minimum: 1, description: 'Defaults to the version of the running rollout, or else the newest version if it is staged.'}
        expectedDefaultVersion: {type: integer, format: int32, minimum: 1, description: 'The request changes nothing, and gets 409, if another version is the default.'}
    PublishMessageRequest:
      type: object
      required: [name]
      properties:
        name: {type: string}
        correlationKey: {type: string, description: The correlation key. Empty for a message that starts processes}
        timeToLive: {type: integer, format: int64, description: 'How long the message is buffered, in milliseconds'}
        messageId: {type: string, description: A message with the same ID is rejected while the first one is buffered}
        businessId: {type: string, maxLength: 256, description: The message is correlated only to instances with this business ID. An instance that the message starts gets this ID}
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
    Release:
      type: object
      required: [deploymentKey, tenantId, state, isProtected, members, rollout, warnings]
      properties:
        deploymentKey: {$ref: '#/components/schemas/Key'}
        tenantId: {type: string}
        state: {type: string, enum: [STAGED, ROLLING_OUT, STOPPED_BY_GUARD, ROLLED_BACK, RELEASED, PARTLY_RELEASED, SUPERSEDED], description: '`PARTLY_RELEASED`: requests for single processes have released some processes, and withhold others. `SUPERSEDED`: later deployments have replaced all members, or one of them while it was staged.'}
        isProtected: {type: boolean, description: 'Whether a plain deployment cannot overrule its state. That applies once a request for releases or a staging policy has handled it, and to an unconfirmed stop by the guard.'}
        members: {type: array, description: The processes first., items: {$ref: '#/components/schemas/ReleaseMember'}}
        rollout: {oneOf: [{$ref: '#/components/schemas/ReleaseRollout'}, {type: 'null'}], description: 'Its figures count the instances of other processes that have needed a member. Each member process has its own figures. If a single process has a rollout of its own, this is that rollout.'}
        warnings: {type: array, items: {type: string}, description: 'Sentences for people about what does not follow the release. Empty in a list.'}
    ReleaseList:
      type: object
      required: [items, hasMore]
      properties:
        items: {type: array, description: 'Newest first: all with a rollout, and at most 500 others.', items: {$ref: '#/components/schemas/Release'}}
        hasMore: {type: boolean, description: Whether older ones were left out.}
    ReleaseMember:
      type: object
      required: [type, id, version, key, isDefault, otherVersion, rollout]
      properties:
        type: {type: string, enum: [PROCESS, DECISION_REQUIREMENTS, FORM, RESOURCE]}
        id: {type: string}
        version: {type: integer, format: int32}
        key: {$ref: '#/components/schemas/Key'}
        isDefault: {type: boolean}
        isChanged: {type: boolean, description: 'Whether it is new, or its file or its rules differ from `otherVersion`. Absent in a list.'}
        resourceName: {type: string, description: The name of its file. Absent in a list.}
        otherVersion: {oneOf: [{$ref: '#/components/schemas/ReleaseMemberVersion'}, {type: 'null'}], description: 'The default version. If the member is the default, the version that a rollback returns to.'}
        rollout: {oneOf: [{$ref: '#/components/schemas/ReleaseRollout'}, {type: 'null'}], description: Only a process with a default version has one.}
    ReleaseMemberVersion:
      type: object
      required: [version, key]
      properties:
        version: {type: integer, format: int32}
        key: {$ref: '#/components/schemas/Key'}
    ReleaseOutcome:
      type: object
      description: Present if the files are staged as a release, or a protected release has kept the deployment from changing anything.
      required: [deploymentKey, outcome, message]
      properties:
        deploymentKey: {$ref: '#/components/schemas/Key'}
        outcome: {type: string, enum: [STAGED, STAGED_INSTEAD, IGNORED], description: '`STAGED_INSTEAD`: a plain deployment was staged, because of a staging policy or a file of a protected release. `IGNORED`: it has the files of a protected release, or those that one has just replaced, and returns their versions.'}
        message: {type: string, description: 'For people. Unless the outcome is `STAGED`, it is also a warning, and names the command that releases the files.'}
    ReleaseRollout:
      type: object
      required: [state, percent, condition, guard, startDate, instances, withIncidents, guardStop]
      properties:
        state: {type: string, enum: [RUNNING, STOPPED_BY_GUARD], description: 'After the guard has stopped it, the version gets no more instances. The rollout stays until a rollback confirms that, or another version is released.'}
        percent: {type: number, description: The share of the new instances that meet the condition.}
        condition: {type: [string, 'null'], description: A FEEL expression with a leading equals sign.}
        guard: {oneOf: [{$ref: '#/components/schemas/RolloutGuard'}, {type: 'null'}]}
        startDate: {type: string, format: date-time}
        instances: {type: integer, format: int64, description: 'How many instances have started in the version, up to a stop by the guard. Beyond 128 on a partition, the count can be 2 % behind.'}
        withIncidents: {type: integer, format: int64, description: 'How many of them have had an incident, also in a called instance, resolved or not.'}
        changedDates: {type: array, items: {type: string, format: date-time}, description: 'When the share or the condition has changed, oldest first; the last 50. Absent if they have not changed.'}
        guardStop: {oneOf: [{$ref: '#/components/schemas/RolloutGuardStop'}, {type: 'null'}]}
    ReleaseRolloutRequest:
      type: object
      properties:
        percent: {type: number, minimum: 0, maximum: 100, description: 'The share of the new instances that meet the condition, with at most two decimals. Required to start a rollout without a condition, and to remove the condition. A new rollout with a condition defaults to 100.'}
        condition: {type: [string, 'null'], minLength: 1, maxLength: 4095, description: 'A FEEL expression over the start variables, the cluster variables and `camunda.processInstance.businessId`. An instance for which it is not true gets the default version.'}
        guard: {oneOf: [{$ref: '#/components/schemas/RolloutGuardRequest'}, {type: 'null'}]}
    ReplayAnswer:
      type: object
      required: [processDefinitionId, elementId, kind]
      properties:
        processDefinitionId: {type: string, description: 'The process that has the element, which may be a called one.'}
        elementId: {type: string, description: 'Behind an event-based gateway, the ID of the event.'}
        kind: {type: string, enum: [JOB, LISTENER, USER_TASK, MESSAGE, SIGNAL]}
        variables: {type: object, additionalProperties: true, description: A task listener ignores them.}
        errorCode: {type: string, description: Only for `JOB`. The job throws this BPMN error instead of completing.}
    ReplayChange:
      type: object
      required: [kind, type, modelId, id, name, count]
      properties:
        kind: {type: string, enum: [PROCESS, ELEMENT, FLOW, DECISION, RULE, FORM]}
        type: {type: string, enum: [ADDED, CHANGED, REMOVED]}
        modelId: {type: string, description: 'The ID of the process, decision or form.'}
        id: {type: string, description: 'The ID of the element, flow or rule. For the other kinds, it equals `modelId`.'}
        name: {type: [string, 'null'], description: 'The label, or the number of a rule.'}
        count: {type: integer, description: 'The instances that reached it. If that is 0 on all pages, the change was not tested.'}
    ReplayExample:
      type: object
      required: [processInstanceKey, detail]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        detail: {type: [string, 'null'], description: 'Both values of the first differences, or the message of the incident.'}
    ReplayFile:
      type: object
      required: [name, content]
      properties:
        name: {type: string, description: 'The file name, which ends with `.bpmn`, `.dmn` or `.form`.'}
        content: {type: string, contentEncoding: base64, description: The bytes of the file in Base64.}
    ReplayGroup:
      type: object
      required: [outcome, obstacle, unusedModels, description, count, processDefinitionId, processDefinitionKey, elementId, recordedNextId, replayedNextId, stoppedAtId, variableName, recordedPath, replayedPath, examples]
      properties:
        id: {type: string, description: 'Only in `differences`. It identifies the difference across pages and replays, such as `order/pay/variable/amount`.'}
        isAccepted: {type: boolean, description: 'Only in `differences`. Whether `accept` matches its `id`.'}
        outcome: {type: string, enum: [NEW_INCIDENT, MISSING_INPUT, DIFFERENT_PATH, DIFFERENT_RESULT, NOT_REPLAYABLE, SAME]}
        obstacle: {type: [string, 'null'], enum: [MASKED, MODIFIED, MIGRATED, IMPORTED, NO_START_EVENT, INCOMPLETE_HISTORY, MODEL_UNAVAILABLE, TOO_LARGE, NOT_REPRODUCED, CHANGE_NOT_REACHED, UNUSED_FILE, PARTLY_COMPARED, null], description: 'Why the instances are `NOT_REPLAYABLE`. `CHANGE_NOT_REACHED` comes with `SAME`, if they use none of the files, `UNUSED_FILE` if a model replaces nothing and they do not call it, and `PARTLY_COMPARED` if the default versions and the files stop at the same place.'}
        unusedModels: {type: array, items: {$ref: '#/components/schemas/ReplayUnusedModel'}, description: 'The models that `UNUSED_FILE` refers to. Instances of other groups may call them.'}
        description: {type: string, description: 'The difference in words, with the names of elements. It identifies a group across pages.'}
        count: {type: integer}
        processDefinitionId: {type: string, description: 'The process that has the difference, which may be a called one.'}
        processDefinitionKey: {type: [string, 'null'], description: The default version of that process.}
        elementId: {type: [string, 'null'], description: 'Where the paths part, or where the first value differs.'}
        recordedNextId: {type: [string, 'null'], description: The element that followed only in the default version.}
        replayedNextId: {type: [string, 'null'], description: The element that followed only in the files.}
        stoppedAtId: {type: [string, 'null'], description: 'The element that has the incident or lacks the input, if it is in this process.'}
        variableName: {type: [string, 'null']}
        recordedPath: {type: array, items: {type: string}, description: 'The IDs of the elements and flows that the first example passes in the default version. Only the first 100 `differences` of a page have paths.'}
        replayedPath: {type: array, items: {type: string}, description: The same in the files.}
        examples: {type: array, items: {$ref: '#/components/schemas/ReplayExample'}, description: Up to five instances.}
    ReplayInput:
      type: object
      required: [processDefinitionId, elementId, kind, name, source, count]
      properties:
        processDefinitionId: {type: string}
        elementId: {type: string}
        kind: {type: string, enum: [JOB, LISTENER, USER_TASK, MESSAGE, SIGNAL]}
        name: {type: string, description: 'The name of the element, or its ID if it has none.'}
        source: {type: string, enum: [NONE, ASSUMED, ANSWER, WORKER], description: 'With `NONE`, a run has stopped there. With `ASSUMED`, the default versions wait for it too, and both runs got it without variables.'}
        count: {type: integer, description: The instances that needed it.}
    ReplayRequest:
      type: object
      required: [files]
      properties:
        files: {type: array, items: {$ref: '#/components/schemas/ReplayFile'}, description: The changed files. The limits of a deployment apply.}
        workers: {type: object, additionalProperties: true, description: 'As in a scenario file, without `result` and `backoff`. They respond where the history has no input.'}
        mocks: {type: object, additionalProperties: true, description: 'As in a scenario file, for the processes and decisions that an instance did not use.'}
        answers: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/ReplayAnswer'}, description: They apply where neither the history nor a worker has an input. One that matches nothing is ignored.}
        processDefinitionId: {type: string, description: The process of the instances. Required unless the files have exactly one process.}
        processDefinitionVersion: {type: integer, minimum: 1}
        tenantId: {type: string}
        endedFrom: {type: string, format: date-time}
        endedBefore: {type: string, format: date-time}
        processInstanceKeys: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Key'}}
        accept: {type: array, maxItems: 1000, items: {type: string, maxLength: 1000}, description: 'The IDs of intended differences, or `ID/new` for a new model. `*` stands for any text.'}
        limit: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        after: {type: string, description: The `endCursor` of the previous page.}
    ReplayResult:
      type: object
      required: [processDefinitionId, groups, differences, changes, unrecordedInputs, unusedModels, unusedAcceptances, endCursor]
      properties:
        processDefinitionId: {type: string}
        groups: {type: array, items: {$ref: '#/components/schemas/ReplayGroup'}, description: 'Each instance once, by its first difference.'}
        differences: {type: array, items: {$ref: '#/components/schemas/ReplayGroup'}, description: 'Each distinct difference, with all instances that have it.'}
        changes: {type: array, items: {$ref: '#/components/schemas/ReplayChange'}, description: Where the files differ from the default versions.}
        unrecordedInputs: {type: array, items: {$ref: '#/components/schemas/ReplayInput'}, description: 'The inputs that runs needed and the history lacks, once for each source.'}
        unusedModels: {type: array, items: {$ref: '#/components/schemas/ReplayUnusedModel'}, description: 'The models that replace nothing, and that no instance of this page uses.'}
        unusedAcceptances: {type: array, items: {type: string}, description: The entries of `accept` that match nothing on this page.}
        endCursor: {type: [string, 'null'], description: Null on the last page.}
    Replica:
      type: object
      required: [nodeId, role, isHealthy, position, history]
      properties:
        nodeId: {type: integer}
        role: {type: string, enum: [LEADER, FOLLOWER, INACTIVE, AWAY]}
        isHealthy: {type: boolean}
        position: {type: [string, 'null'], description: The position of the last record that the replica has processed.}
        history: {$ref: '#/components/schemas/ReplicaHistory'}
    ReplicaHistory:
      type: [object, 'null']
      required: [state, problem, gaps]
      properties:
        state: {type: string, enum: [DISABLED, OPENING, READY, INCOMPLETE, RECOVERING, REBUILDING, FAILING]}
        problem: {type: [string, 'null']}
        gaps: {type: array, items: {$ref: '#/components/schemas/HistoryGap'}}
    RescheduleTimerRequest:
      type: object
      properties:
        dueDate: {type: string, format: date-time, description: The new due date. A date in the past triggers the timer immediately. Set either this or shiftBy}
        shiftBy: {type: string, description: 'An ISO 8601 duration in days to seconds that is added to the current due date: P2D, -PT30M'}
        operationReference: {type: integer, format: int64}
    RescheduleTimersRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/TimerFilter', description: 'The same filter as in the timer search. A property without a value, such as an empty $in, is rejected'}
        dueDate: {type: string, format: date-time, description: The new due date. A date in the past triggers the timer immediately. Set either this or shiftBy}
        shiftBy: {type: string, description: 'An ISO 8601 duration in days to seconds that is added to the current due date: P2D, -PT30M'}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
    RescheduledTimer:
      type: object
      required: [timerKey]
      properties:
        timerKey: {$ref: '#/components/schemas/Key'}
    ResolveSecretsRequest:
      type: object
      required: [references]
      properties:
        references: {type: array, maxItems: 20, items: {type: string}, description: References in the form camunda.secrets.NAME}
        tenantId: {type: string, description: 'The tenant whose secrets to use, if each tenant has its own'}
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
        status: {type: string, enum: [RESTARTED, ALREADY_RESTARTED, REFUSED, FAILED], description: 'If the status is FAILED, you can repeat the request.'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        message: {type: string}
    RestartInstanceRequest:
      type: object
      properties:
        startInstructions: {type: array, items: {$ref: '#/components/schemas/RestartInstruction'}, description: The elements at which to start. Defaults to where the finished instance started.}
        processDefinitionVersion: {type: integer, description: Use -1 for the latest version. Defaults to the version of the finished instance.}
        variables: {type: object, additionalProperties: true, description: Variables that replace those with the same names.}
        again: {type: boolean, description: Restarts the instance even if it was already restarted.}
    RestartInstruction:
      type: object
      required: [elementId]
      properties:
        elementId: {type: string}
    RestartManyRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/ProcessInstanceFilter', description: The same filter as in the process instance search}
        startInstructions: {type: array, items: {$ref: '#/components/schemas/RestartInstruction'}, description: The elements at which to start. Defaults to where the finished instance started.}
        processDefinitionVersion: {type: integer, description: Use -1 for the latest version. Defaults to the version of the finished instance.}
        variables: {type: object, additionalProperties: true, description: Variables that replace those with the same names.}
        again: {type: boolean, description: Restarts the instance even if it was already restarted.}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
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
        catchUp: {type: boolean, default: false, description: 'If true, a timer that missed due dates fires once. Otherwise the missed dates are skipped'}
    RetryPolicy:
      type: object
      description: See RetryPolicyRequest.
      required: [backoff, multiplier, maxBackoff, jitter, noRetryOn, maxTimeouts]
      properties:
        backoff: {type: [string, 'null']}
        multiplier: {type: number, default: 1}
        maxBackoff: {type: [string, 'null']}
        jitter: {type: number, default: 0}
        noRetryOn: {type: array, items: {type: string, maxLength: 256}}
        maxTimeouts: {type: [integer, 'null']}
    RetryPolicyRequest:
      type: object
      description: Requires at least one of backoff, noRetryOn and maxTimeouts. Durations are ISO 8601 and at most 365 days.
      properties:
        backoff: {type: [string, 'null'], description: 'The backoff after the first failure, or a comma-separated list for the first failure, the second, and so on.'}
        multiplier: {type: number, minimum: 1, maximum: 100, default: 1, description: The factor by which the last backoff grows with each further failure.}
        maxBackoff: {type: [string, 'null']}
        jitter: {type: number, minimum: 0, maximum: 1, default: 0, description: The maximum fraction by which a backoff is randomly shortened.}
        noRetryOn: {type: array, maxItems: 32, items: {type: string, maxLength: 256}, description: A failure whose message contains one of these strings raises an incident immediately.}
        maxTimeouts: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: A job that has timed out this many times raises an incident. Unlimited by default.}
    Role:
      type: object
      required: [roleId, name, description, predefined]
      properties:
        roleId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
        predefined: {type: boolean, description: Whether the authorization is built in and cannot be changed., x-extension: true}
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
    RollbackRequest:
      type: object
      properties:
        version: {type: integer, format: int32, minimum: 1, description: 'The version that is the default afterwards. All later versions are withheld. Required if there is no rollout. Otherwise, the default version stays.'}
        expectedDefaultVersion: {type: integer, format: int32, minimum: 1, description: 'The request changes nothing, and gets 409, if another version is the default.'}
    Rollout:
      type: object
      required: [state, version, processDefinitionKey, versionTag, percent, condition, guard, startDate, instances, withIncidents, guardStop]
      properties:
        state: {type: string, enum: [RUNNING, STOPPED_BY_GUARD], description: 'After the guard has stopped it, the version gets no more instances. The rollout stays until a rollback confirms that, or another version is released.'}
        version: {type: integer, format: int32}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        deploymentKey: {$ref: '#/components/schemas/Key'}
        isOfRelease: {type: boolean, description: 'True if the whole deployment is rolled out, so that only the requests for releases change it. Otherwise absent.'}
        versionTag: {type: [string, 'null']}
        percent: {type: number, description: The share of the new instances that meet the condition.}
        condition: {type: [string, 'null'], description: A FEEL expression with a leading equals sign.}
        guard: {oneOf: [{$ref: '#/components/schemas/RolloutGuard'}, {type: 'null'}]}
        startDate: {type: string, format: date-time}
        instances: {type: integer, format: int64, description: 'How many instances have started in the version, up to a stop by the guard. Beyond 128 on a partition, the count can be 2 % behind.'}
        withIncidents: {type: integer, format: int64, description: 'How many of them have had an incident, also in a called instance, resolved or not.'}
        changedDates: {type: array, items: {type: string, format: date-time}, description: 'When the share or the condition has changed, oldest first; the last 50. Absent if they have not changed.'}
        guardStop: {oneOf: [{$ref: '#/components/schemas/RolloutGuardStop'}, {type: 'null'}]}
    RolloutGuard:
      type: object
      description: Rolls the version back when its instances have incidents or stall more often than those of the default version. It migrates no instances.
      required: [maxIncidentPercent, minInstances]
      properties:
        maxIncidentPercent: {type: number}
        minInstances: {type: integer, format: int32}
    RolloutGuardRequest:
      type: object
      description: Replaces the whole guard. The new guard also applies to the instances so far.
      required: [maxIncidentPercent]
      properties:
        maxIncidentPercent: {type: number, minimum: 0, maximum: 99.99, description: 'By how many percentage points the share of instances with an incident, or of stalled instances, may exceed that of the default version, in the whole process or at one element. At most two decimals.'}
        minInstances: {type: integer, format: int32, minimum: 1, default: 20, description: How many instances of the version must have got that far before the limit applies.}
    RolloutGuardFigures:
      type: object
      required: [elementId, instances, affected]
      properties:
        elementId: {type: [string, 'null'], description: Where the instances were counted. Null for the whole process.}
        instances: {type: integer, format: int64, description: How many instances got that far.}
        affected: {type: integer, format: int64, description: How many of them have had an incident there or are stalled there.}
    RolloutGuardStop:
      type: object
      description: A stop by release 0.5 has only the date and the message.
      required: [date, message]
      properties:
        date: {type: string, format: date-time}
        message: {type: string, description: 'The reason with its figures, for people.'}
        reason: {type: string, enum: [INCIDENTS, STALLED, NO_WORKER], description: '`STALLED` if instances wait much longer than in the default version, and `NO_WORKER` if no worker has activated a job of a new type.'}
        processDefinitionId: {type: [string, 'null'], description: 'The process that has exceeded the guard. Null for the instances of other processes that use the decisions or forms of a release.'}
        elementId: {type: [string, 'null'], description: 'Where the instances have failed or wait. If the figures are of the whole process, the element with the most incidents.'}
        candidate: {$ref: '#/components/schemas/RolloutGuardFigures'}
        baseline: {$ref: '#/components/schemas/RolloutGuardFigures'}
        waitedMs: {type: integer, format: int64, description: How long the stalled instances have waited at least. Absent for incidents.}
        partitionId: {type: integer, format: int32, description: 'Present if this partition has stopped the rollout by its own counts, because partition 1 did not answer.'}
    RolloutRequest:
      type: object
      properties:
        version: {type: integer, format: int32, minimum: 1, description: 'Defaults to the version of the running rollout, or else the newest version if it is staged.'}
        expectedDefaultVersion: {type: integer, format: int32, minimum: 1, description: 'The request changes nothing, and gets 409, if another version is the default.'}
        percent: {type: number, minimum: 0, maximum: 100, description: 'The share of the new instances that meet the condition, with at most two decimals. Required to start a rollout without a condition, and to remove the condition. A new rollout with a condition defaults to 100.'}
        condition: {type: [string, 'null'], minLength: 1, maxLength: 4095, description: 'A FEEL expression over the start variables, the cluster variables and `camunda.processInstance.businessId`. An instance for which it is not true gets the default version.'}
        guard: {oneOf: [{$ref: '#/components/schemas/RolloutGuardRequest'}, {type: 'null'}]}
    RolloutStatus:
      type: object
      required: [processDefinitionId, tenantId, defaultVersion, withheldVersions, rollout, warnings]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        defaultVersion: {oneOf: [{$ref: '#/components/schemas/RolloutVersion'}, {type: 'null'}], description: 'The version that new instances get, apart from the rollout. Null if all versions are withheld.'}
        withheldVersions: {type: array, description: 'The staged and rolled-back versions, newest first. They include the version of the rollout.', items: {$ref: '#/components/schemas/WithheldVersion'}}
        rollout: {oneOf: [{$ref: '#/components/schemas/Rollout'}, {type: 'null'}]}
        warnings: {type: array, items: {type: string}, description: 'Sentences for people, such as about start events that take no part in the rollout.'}
    RolloutStatusList:
      type: object
      required: [items]
      properties:
        items: {type: array, description: Sorted by process ID and tenant., items: {$ref: '#/components/schemas/RolloutStatus'}}
    RolloutVersion:
      type: object
      required: [version, processDefinitionKey, versionTag]
      properties:
        version: {type: integer, format: int32}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        deploymentKey: {$ref: '#/components/schemas/Key'}
        versionTag: {type: [string, 'null']}
    RunningInstance:
      type: object
      description: A root instance and its called instances. The manual page instance-format.md describes all fields.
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
        details: {type: array, items: {$ref: '#/components/schemas/PartitionBackup'}, description: One item for each partition}
    RuntimeBackupCluster:
      type: object
      description: A cluster that has backups in the store.
      required: [clusterId, backupCount, until, own, replaced]
      properties:
        clusterId: {type: string}
        parentId: {type: string, description: 'The cluster that it was restored from, if that is known'}
        restoredFrom: {type: integer, format: int64, description: The backup that it was restored from. Absent if it was created empty}
        backupCount: {type: integer, format: int32}
        until: {type: string, format: date-time, description: The newest time that the store has of it}
        own: {type: boolean, description: Whether it is the cluster that answers}
        replaced: {type: boolean, description: Whether a restored cluster has taken its place}
    RuntimeBackupGap:
      type: object
      description: A time between two ranges, to which the cluster cannot be restored.
      required: [from, to]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
    RuntimeBackupState:
      type: object
      required: [checkpointStates, backupStates, ranges, gaps, clusters]
      properties:
        checkpointStates: {type: array, items: {$ref: '#/components/schemas/PartitionCheckpointState'}, description: 'The newest backup of each partition, in any state'}
        backupStates: {type: array, items: {$ref: '#/components/schemas/PartitionBackupState'}, description: The newest complete backup of each partition}
        ranges: {type: array, items: {$ref: '#/components/schemas/PartitionBackupRange'}}
        gaps: {type: array, items: {$ref: '#/components/schemas/RuntimeBackupGap'}, x-extension: true}
        clusters: {type: array, items: {$ref: '#/components/schemas/RuntimeBackupCluster'}, description: 'The clusters that have backups in the store, oldest first', x-extension: true}
    RuntimeInstruction:
      type: object
      properties:
        type: {type: string, enum: [TERMINATE_PROCESS_INSTANCE]}
        afterElementId: {type: string}
    ReplayUnusedModel:
      type: object
      required: [fileName, id, similarId, isAccepted]
      properties:
        fileName: {type: string}
        id: {type: string, description: 'The ID of a process, decision or form in the file.'}
        similarId: {type: [string, 'null'], description: 'A deployed model that the files lack, if `id` looks like a typo of its ID.'}
        isAccepted: {type: boolean, description: Whether `accept` matches `ID/new`.}
    SavedView:
      type: object
      description: A named page of the console with its filters, or a dashboard. It contains no results, so it gives no access to data.
      required: [savedViewKey, version, name, path, query, charts, visibility, tenantId, groupIds, owner, isOwn, canChange]
      properties:
        savedViewKey: {$ref: '#/components/schemas/Key'}
        version: {type: integer, format: int32, description: Increases with each change.}
        name: {type: string}
        path: {type: string}
        query: {type: string}
        charts: {type: array, items: {$ref: '#/components/schemas/SavedViewChart'}}
        visibility: {type: string, enum: [PRIVATE, TENANT, GROUPS]}
        tenantId: {type: [string, 'null'], description: Null for a private view.}
        groupIds: {type: array, items: {type: string}}
        owner: {type: [string, 'null'], description: 'The name of the user or client who created the view, even if that account was deleted. Null without authentication.'}
        isOwn: {type: boolean}
        canChange: {type: boolean, description: Whether the caller may change and delete the view.}
    SavedViewChart:
      type: object
      required: [title, type, query]
      properties:
        title: {type: string, maxLength: 100}
        type: {type: string, description: 'The console draws `instances`, `incidents`, `groups` and `heat`.'}
        query: {type: string, description: The URL-encoded query of the Analysis page that shows the chart.}
    SavedViewPage:
      type: object
      required: [items, hasMore]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SavedView'}}
        hasMore: {type: boolean, description: Whether another page follows. Pass the last key as `after` to get it.}
    SavedViewRequest:
      type: object
      required: [name, path]
      properties:
        version: {type: integer, format: int32, description: 'The version that this request replaces; it fails with status 409 if the view has another. Required for an update, and rejected for a new view.'}
        name: {type: string, maxLength: 100}
        path: {type: string, description: "The page of the console, as in its address after `#/`: `tasks`, `instances`, or `dashboard` for a dashboard."}
        query: {type: string, description: "The page's URL-encoded query, without the question mark. Everyone who sees the view can read its filter values, even for masked variables."}
        charts: {type: array, maxItems: 12, items: {$ref: '#/components/schemas/SavedViewChart'}}
        visibility: {type: string, enum: [PRIVATE, TENANT, GROUPS], description: 'Who sees the view besides its owner: no one (the default), everyone in the tenant, or the members of `groupIds` in the tenant.'}
        tenantId: {type: string, description: Required for a shared view if multi-tenancy is enabled.}
        groupIds: {type: array, maxItems: 20, items: {type: string}}
    ScopeVariables:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        scopeId: {type: string, description: The element in whose scope the variables are set. Omit it for the process instance}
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
    ResolveIncidentRequest:
      type: object
      properties:
        operationReference: {type: integer, format: int64}
        withCurrentInputs: {type: boolean, description: 'If true, the input mappings of the element are evaluated again before the retry, and a job without retries gets one. If they fail or cannot take effect, nothing changes'}
    SetVariablesRequest:
      type: object
      required: [variables]
      properties:
        variables: {type: object, additionalProperties: true}
        local: {type: boolean, description: 'If true, sets the variables in this scope. Otherwise each variable is set in the scope where it already exists, or in the process instance'}
        expectedVariables: {type: object, additionalProperties: true, description: 'The values that variables must have. If one differs, the response is 409 and nothing is set. Requires the permission to read them'}
        expectedAbsent: {type: array, items: {type: string}, description: 'Names of variables that must not exist. Otherwise the response is 409 and nothing is set'}
        operationReference: {type: integer, format: int64}
    SortOrder:
      type: object
      description: The server rejects a sort order without a field.
      properties:
        field: {type: string}
        order: {type: string, enum: [ASC, DESC]}
    StagingPolicy:
      type: object
      required: [processDefinitionId, tenantId]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
    StagingPolicyList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StagingPolicy'}}
    StartInstruction:
      type: object
      description: The server rejects an instruction without an elementId.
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
      properties:
        backupId: {type: integer, format: int64, minimum: 1, description: 'Must be greater than the ID of every earlier backup. If omitted, the cluster chooses it'}
    TaskAction:
      type: string
      enum: [CLAIM, COMPLETE, CLAIM_AND_COMPLETE, UPDATE]
    TaskAuditLogSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/AuditLogFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}, description: The fields are those of AuditLogSort.}
        page: {$ref: '#/components/schemas/Page'}
    TaskChanges:
      type: object
      properties:
        dueDate: {type: string, description: An empty string clears the date}
        followUpDate: {type: string}
        candidateUsers: {type: array, items: {type: string}, description: An empty list clears the candidates}
        candidateGroups: {type: array, items: {type: string}}
        priority: {type: integer, format: int32, description: '0 to 100'}
    TaskDocumentation:
      type: object
      required: [documentation]
      properties:
        documentation: {type: [string, 'null']}
    TaskDiagram:
      type: object
      required: [xml]
      properties:
        xml: {type: [string, 'null'], description: Null if the model has been deleted}
    TaskProcess:
      type: object
      required: [processDefinitionId, name]
      properties:
        processDefinitionId: {type: string}
        name: {type: [string, 'null']}
    TaskProcesses:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/TaskProcess'}}
    TaskAssignee:
      type: object
      required: [username, name]
      properties:
        username: {type: string}
        name: {type: [string, 'null']}
    TaskAssignees:
      type: object
      required: [items, hasMore]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/TaskAssignee'}}
        hasMore: {type: boolean, description: Whether a longer text may find other users}
    PostponeTaskRequest:
      type: object
      required: [until]
      properties:
        until: {type: string, format: date-time, description: A time in the future}
    SetFollowUpDateRequest:
      type: object
      required: [followUpDate]
      properties:
        followUpDate: {type: [string, 'null'], format: date-time, description: Null removes the date}
    StartableProcess:
      type: object
      required: [processDefinitionKey, processDefinitionId, name, tenantId]
      properties:
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionId: {type: string}
        name: {type: [string, 'null']}
        tenantId: {type: string}
    StartableProcesses:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StartableProcess'}}
    StartableVersion:
      type: object
      required: [processDefinitionKey, processDefinitionVersion, startById]
      properties:
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processDefinitionVersion: {type: integer}
        startById: {type: boolean, description: 'If true, create the instance by processDefinitionId, so that a rollout decides after the submission. Otherwise, create it by this key.'}
        form: {$ref: '#/components/schemas/TaskForm', description: Absent if the version has no start form}
    TaskForm:
      type: object
      required: [formKey, formId, version, tenantId, schema]
      properties:
        formKey: {type: [string, 'null'], description: Null if the form is embedded in the model}
        formId: {type: string}
        version: {type: integer, description: The process version if the form is embedded}
        tenantId: {type: string}
        schema: {type: string}
    TaskVariable:
      type: object
      required: [userTaskKey, name, value, isTruncated]
      properties:
        userTaskKey: {$ref: '#/components/schemas/Key'}
        name: {type: string}
        value: {type: string, description: The value as a JSON string}
        isTruncated: {type: boolean}
    TaskVariableSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/VariableFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/SortOrder'}, description: The fields are those of VariableSort.}
        page: {$ref: '#/components/schemas/Page'}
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
        predefined: {type: boolean, description: Whether the authorization is built in and cannot be changed., x-extension: true}
        source: {type: string, enum: [DIRECTORY, IN_USE], description: 'IN_USE if the tenant was never created, but has processes or belongs to the caller.', x-extension: true}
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
        elementId: {type: string, description: Terminates all instances of the element}
    Throughput:
      type: object
      required: [bucketMs, buckets, isIncomplete, losses, oldestEndDate]
      properties:
        bucketMs: {type: integer, format: int64}
        buckets: {type: array, description: 'Buckets from the start of the period, including empty ones. The last bucket ends with the period.', items: {$ref: '#/components/schemas/ThroughputBucket'}}
        isIncomplete: {type: boolean, description: 'Whether the figures may be too low, because the history lacks instances that ran in the period.'}
        losses: {type: array, description: 'Why and when instances are missing, sorted by cause and time.', items: {$ref: '#/components/schemas/HistoryLoss'}}
        oldestEndDate: {type: [string, 'null'], format: date-time, description: The earliest end date among the retained instances of all processes.}
        groups: {type: array, description: 'With groupBy: the 8 most frequent values, then all other values, then the instances without the variable. Groups in which nothing happened are omitted.', items: {$ref: '#/components/schemas/ThroughputGroup'}}
        nextGroupsAfter: {type: string, description: 'With groupsAfter: its value for the next page. Omitted on the last page.'}
    ThroughputGroup:
      type: object
      description: The instances that share the current value of a variable. Durations cover those that completed in the period.
      required: [kind, value, medianMs, p95Ms, maxMs, buckets]
      properties:
        kind: {type: string, enum: [VALUE, OTHER, MISSING]}
        value: {type: [string, 'null'], description: 'The value as JSON, if the kind is VALUE.'}
        medianMs: {type: [integer, 'null'], format: int64}
        p95Ms: {type: [integer, 'null'], format: int64}
        maxMs: {type: [integer, 'null'], format: int64}
        buckets: {type: array, items: {$ref: '#/components/schemas/ThroughputBucket'}}
        onTime: {$ref: '#/components/schemas/OnTime'}
    ThroughputBucket:
      type: object
      required: [from, started, completed, canceled, incidents]
      properties:
        from: {type: string, format: date-time}
        started: {type: integer, format: int64}
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        incidents: {type: integer, format: int64}
        isIncomplete: {type: boolean, description: 'True if a loss overlaps the bucket, and otherwise omitted.'}
    ThroughputRequest:
      type: object
      required: [filter]
      properties:
        filter: {$ref: '#/components/schemas/TimeFilter'}
        bucketMs: {type: integer, format: int64, description: 'The width of a bucket in milliseconds. More than 1,000 buckets are rejected. Defaults to a round width that gives at most 100 buckets.'}
        groupBy: {type: string, description: 'The name of a variable in the scope of the process instance, or a dot-separated path to a member. A variable with the whole name takes precedence. A variable that is masked for the caller returns 403.'}
        groupsAfter: {type: string, description: 'Returns all values of groupBy in pages of 50, instead of the most frequent. Send an empty string for the first page, and then nextGroupsAfter. Only the last page has MISSING, and OTHER for the values that searches truncate.'}
    ThrowJobErrorRequest:
      type: object
      required: [errorCode]
      properties:
        errorCode: {type: string}
        errorMessage: {type: string}
        variables: {type: object, additionalProperties: true}
        jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
        leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: The former name of jobLeaseToken}
    OnTime:
      type: object
      description: How many of the process instances that completed in the period have met the target time of their version. Omitted if none has a target time.
      required: [count, total]
      properties:
        count: {type: integer, format: int64, description: Those whose duration is at most the target time.}
        total: {type: integer, format: int64, description: Those that have a target time and a known duration.}
    TimeFigures:
      type: object
      description: >-
        Durations cover completed instances, use the nearest-rank method, and are null if no instance completed. They are exact
        below 100 ms, and otherwise rounded down by at most 2.5%.
      required: [completed, canceled, active, incidents, medianMs, p95Ms, maxMs]
      properties:
        completed: {type: integer, format: int64}
        canceled: {type: integer, format: int64}
        active: {type: integer, format: int64, description: 'The number that is currently active, regardless of the period.'}
        incidents: {type: integer, format: int64, description: 'Incidents raised in the period, whether resolved or not.'}
        medianMs: {type: [integer, 'null'], format: int64}
        p95Ms: {type: [integer, 'null'], format: int64}
        maxMs: {type: [integer, 'null'], format: int64}
        onTime: {$ref: '#/components/schemas/OnTime'}
    TimeFilter:
      type: object
      required: [from, to]
      properties:
        from: {type: string, format: date-time, description: 'Start of the period, inclusive.'}
        to: {type: string, format: date-time, description: 'End of the period, exclusive.'}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, description: Selects one process version.}
        tenantId: {type: string}
        variables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}, description: 'Counts only the instances whose variables match, as in a search for process instances.'}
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
        lastCompletedChangeId: {type: string, description: A number that increases when the cluster is purged}
    Trace:
      type: object
      required: [traceId, url]
      properties:
        traceId: {type: [string, 'null'], description: '32 hex digits'}
        url: {type: [string, 'null'], description: 'The link built from skep.tracing.link, or null if that key is not set'}
    TriggerTimersRequest:
      type: object
      description: The server rejects a request without a filter or `all`.
      properties:
        filter: {$ref: '#/components/schemas/TimerFilter', description: 'The same filter as in the timer search. A property without a value, such as an empty $in, is rejected'}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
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
      required: [backupId, hasShippedLog]
      properties:
        backupId: {type: integer, format: int64}
        hasShippedLog: {type: boolean, description: 'Whether the backup holds a shipped log, which is deleted with it.'}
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
        expectedValue: {description: 'The value that the variable must have; null is a value. If it differs, the response is 409. Requires the permission to read the variable'}
        value: {description: Any JSON value}
        metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: 'Replaces all existing metadata. If omitted, the metadata is unchanged'}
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
      description: The server rejects a request without a filter or `all`.
      required: [changeset]
      properties:
        filter: {$ref: '#/components/schemas/JobFilter', description: 'The same filter as in the job search. A property without a value, such as an empty $in, is rejected'}
        changeset: {$ref: '#/components/schemas/JobChanges'}
        operationReference: {type: integer, format: int64}
        all: {type: boolean, description: 'Skep extension. True selects everything, in place of a filter.'}
        expectedCount: {type: integer, format: int64, description: 'Skep extension. The request changes nothing, and gets 409, unless this is the `selectedCount` of its dry run.'}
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
        source: {type: string, enum: [DIRECTORY, FILE], description: Entries from the users file cannot be changed through the API., x-extension: true}
    UserChange:
      type: object
      description: Omitted fields are unchanged. A blank password also leaves the password unchanged.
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
      description: Compares either a variable by name, or one of its members by a dot-separated path. Values are JSON strings.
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
    VersionComparison:
      type: object
      required: [processDefinitionId, tenantId, since, baseline, candidate, measures, verdict, summary, warnings]
      properties:
        processDefinitionId: {type: string}
        tenantId: {type: string}
        since: {type: string, format: date-time}
        baseline: {$ref: '#/components/schemas/ComparedVersion'}
        candidate: {$ref: '#/components/schemas/ComparedVersion'}
        measures: {type: array, description: 'Incidents, cancellations, each end event and the duration, in this order.', items: {$ref: '#/components/schemas/ComparedMeasure'}}
        verdict: {type: string, enum: [TOO_FEW, UNFINISHED, NO_DIFFERENCE, BETTER, WORSE, DIFFERENT], description: 'The first of `WORSE`, `DIFFERENT`, `TOO_FEW`, `UNFINISHED`, `BETTER` and `NO_DIFFERENCE` that any measure has.'}
        summary: {type: string, description: The verdict as a sentence.}
        warnings: {type: array, items: {type: string}, description: 'Sentences about what may distort the figures, such as running or migrated instances, a condition, or a gap in the history.'}
    VersionFigures:
      type: object
      description: The TimeFigures of one version.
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
        onTime: {$ref: '#/components/schemas/OnTime'}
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
    WaitReason:
      type: object
      required: [elementInstanceKey, elementId, eventId, relation, code, text, details, time]
      properties:
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string, description: 'The element that is waiting, or the process ID.'}
        eventId: {type: string, description: 'The event that the element is waiting for. If the relation is OWN, the same as elementId.'}
        relation: {type: string, enum: [OWN, ALTERNATIVE, ATTACHED], description: 'ALTERNATIVE is an event of an event-based gateway. ATTACHED is a boundary event, or the start event of an event sub-process.'}
        code: {type: string, description: 'One of INCIDENT, JOB_NOT_ACTIVATED, JOB_ACTIVATED, JOB_TIMED_OUT, JOB_FAILED, JOB_BACKOFF, JOB_NO_RETRIES, JOB_ERROR_THROWN, JOB_PAUSED, JOB_LIMITED, JOB, USER_TASK_UNASSIGNED, USER_TASK_ASSIGNED, USER_TASK_LISTENER, USER_TASK, CHILD_INSTANCE, MESSAGE, TIMER, SIGNAL, CONDITION, AD_HOC_ACTIVATION, BUFFERED_MESSAGES, CHILD_ELEMENTS, JOINING_GATEWAY, SUSPENDED, PROCESS_PAUSED, PROCESS_HELD, SAFE_MODE. Later releases can add codes.'}
        text: {type: string, description: 'Completes the sentence "It waits for". The wording can change.'}
        details: {type: array, items: {type: string}, description: 'Further facts, such as the retries of a job.'}
        time: {type: [string, 'null'], description: 'The ISO 8601 time that occurs in the text or the details, so that a client can replace it with a local time.'}
        job: {$ref: '#/components/schemas/Job'}
        userTask: {$ref: '#/components/schemas/UserTask'}
        timer: {$ref: '#/components/schemas/Timer'}
        messageSubscription: {$ref: '#/components/schemas/MessageSubscription'}
        childInstance: {$ref: '#/components/schemas/ProcessInstance'}
    WaitReasonList:
      type: object
      required: [items, isTruncated]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/WaitReason'}}
        isTruncated: {type: boolean, description: Whether elements were left out.}
    WaitStateDetails:
      type: object
      description: The waitStateType determines which other properties are present.
      required: [waitStateType]
      properties:
        waitStateType: {type: string, description: 'JOB, USER_TASK, MESSAGE, TIMER, SIGNAL, CONDITION, AD_HOC_ACTIVATION, or BUFFERED_MESSAGES for a process instance that waits for other partitions to report their buffered messages.', x-strict-hides: [AD_HOC_ACTIVATION, BUFFERED_MESSAGES]}
        jobKey: {$ref: '#/components/schemas/Key'}
        jobType: {type: string}
        jobKind: {type: string}
        listenerEventType: {type: [string, 'null'], x-strict-default: UNSPECIFIED}
        retries: {type: integer, format: int32}
        taskKey: {$ref: '#/components/schemas/Key'}
        dueDate: {description: 'For a timer, milliseconds since the Unix epoch. For a user task, ISO 8601 or null.'}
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
        problem: {type: [string, 'null'], description: Why the webhook is inactive.}
        methods: {type: array, items: {type: string}}
        authentication: {type: [string, 'null'], enum: [NONE, BASIC, APIKEY, JWT, null], description: Null if the webhook's properties cannot be read.}
        isSigned: {type: boolean, description: Whether requests require an HMAC signature.}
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
    WithheldVersion:
      type: object
      required: [version, processDefinitionKey, versionTag, state]
      properties:
        version: {type: integer, format: int32}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        deploymentKey: {$ref: '#/components/schemas/Key'}
        versionTag: {type: [string, 'null']}
        state: {type: string, enum: [STAGED, ROLLED_BACK], description: '`ROLLED_BACK` after a rollback, also by the guard. To release it again, a request must name it.'}
    Workers:
      type: object
      required: [minutes, isComplete, items]
      properties:
        minutes: {type: integer}
        isComplete: {type: boolean, description: False if the list of workers may be incomplete.}
        items: {type: array, items: {$ref: '#/components/schemas/JobTypeWorkers'}}
    # Generated from domain/view by SearchSchemasTest with -Dreference.write=true. Edit nothing below, except to remove null from a type, or to end an item's property with x- marks.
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
        startDate: {type: [string, 'null'], format: date-time, x-strict-default: '1970-01-01T00:00:00.000Z'}
        endDate: {type: [string, 'null'], format: date-time}
        state: {type: string, enum: [ACTIVE, COMPLETED, TERMINATED, SUSPENDED]}
        hasIncident: {type: boolean}
        tenantId: {type: string}
        businessId: {type: [string, 'null']}
        tags: {type: array, items: {type: string}}
        duration: {type: [integer, 'null'], format: int64, x-extension: true}
        suspendedDate: {type: [string, 'null'], format: date-time}
        traceId: {type: [string, 'null'], x-extension: true}
        importSource: {type: [string, 'null'], x-extension: true}
        importId: {type: [string, 'null'], x-extension: true}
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
        variableValue: {$ref: '#/components/schemas/Comparison'}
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
        elementInstanceScopeKey: {type: [string, 'null'], pattern: '^-?[0-9]+$', x-extension: true}
        startDate: {type: [string, 'null'], format: date-time, x-strict-default: '1970-01-01T00:00:00.000Z'}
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
        isTruncated: {type: boolean, x-extension: [get-variables]}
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
        creationTime: {type: [string, 'null'], format: date-time, x-strict-default: '1970-01-01T00:00:00.000Z'}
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
        errorCause: {$ref: '#/components/schemas/Comparison'}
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
        isLeased: {type: boolean, x-extension: true}
        businessId: {type: [string, 'null']}
        nextRetryTime: {type: [string, 'null'], format: date-time, x-extension: true}
        failureCount: {type: integer, format: int64, x-extension: true}
        failures: {type: array, items: {$ref: '#/components/schemas/JobFailure'}, x-extension: true}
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
        field: {type: string, enum: [jobKey, type, worker, state, kind, listenerEventType, retries, deadline, endTime, creationTime, errorCode, errorMessage, hasFailedWithRetriesLeft, isDenied, deniedReason, elementId, elementInstanceKey, processDefinitionId, processDefinitionKey, processInstanceKey, tenantId, priority, businessId, nextRetryTime, failureCount]}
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
        creationDate: {type: [string, 'null'], format: date-time, x-strict-default: '1970-01-01T00:00:00.000Z'}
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
      required: [userTaskKey, name, state, assignee, candidateGroups, candidateUsers, priority, creationDate, completionDate, followUpDate, dueDate, externalFormReference, formKey, customHeaders, elementId, elementInstanceKey, processName, processDefinitionId, processDefinitionVersion, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tags, tenantId, implementation, businessId, completedBy, summary, summaryError, permittedActions, hasUnknownCandidates, hasUnknownAssignee, isSuspended, isPostponed, postponedUntil, userNames]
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
        summary: {type: [string, 'null']}
        summaryError: {type: [string, 'null']}
        permittedActions: {type: array, items: {$ref: '#/components/schemas/TaskAction'}}
        hasUnknownCandidates: {type: boolean}
        hasUnknownAssignee: {type: boolean, description: Whether the task is open and its assignee is known not to be a user}
        isSuspended: {type: boolean, description: Whether the task is open and its process instance is suspended}
        isPostponed: {type: boolean, description: 'Whether the task is open, and has a future follow-up date or a postponement'}
        postponedUntil: {type: [string, 'null'], format: date-time, description: 'When the postponement by the assignee or, if the task is unassigned, by the caller ends; null if there is none'}
        userNames: {type: object, additionalProperties: {type: string}, description: 'The display names of its assignee, candidate users and completer, by username'}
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
        summary: {$ref: '#/components/schemas/Comparison'}
        summaryError: {$ref: '#/components/schemas/Comparison'}
        processInstanceVariables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        localVariables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        variables: {type: array, items: {$ref: '#/components/schemas/VariableComparison'}}
        isForMe: {type: boolean, description: 'Tasks assigned to the caller, and unassigned tasks for which the caller is a candidate'}
        hasUnknownAssignee: {type: boolean}
        isPostponed: {type: boolean}
        hasPostponement: {type: boolean, description: 'Tasks with a postponedUntil. Unlike isPostponed, it ignores follow-up dates'}
        $or: {type: array, items: {$ref: '#/components/schemas/TaskFilter'}}
    ProcessDefinition:
      type: object
      required: [processDefinitionKey, processDefinitionId, name, version, versionTag, resourceName, hasStartForm, state, tenantId, rules]
      properties:
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        name: {type: [string, 'null']}
        version: {type: integer, format: int64}
        versionTag: {type: [string, 'null']}
        resourceName: {type: string}
        hasStartForm: {type: boolean}
        state: {type: [string, 'null'], enum: [ACTIVE, DRAINING, DELETED, null], x-strict-default: ACTIVE}
        tenantId: {type: string}
        rules: {type: string, x-extension: true}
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
        isWithheld: {$ref: '#/components/schemas/Comparison'}
        rules: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/ProcessDefinitionFilter'}}
    MessageSubscription:
      type: object
      required: [messageSubscriptionKey, messageName, correlationKey, messageSubscriptionState, lastUpdatedDate, elementId, elementInstanceKey, processDefinitionId, processDefinitionKey, processInstanceKey, rootProcessInstanceKey, tenantId, messageSubscriptionType, processDefinitionName, processDefinitionVersion, toolName, inboundConnectorType, toolProperties, businessId]
      properties:
        messageSubscriptionKey: {type: string, pattern: '^-?[0-9]+$'}
        messageName: {type: string}
        correlationKey: {type: [string, 'null']}
        messageSubscriptionState: {type: string, enum: [CREATED, CORRELATED, DELETED, MIGRATED]}
        lastUpdatedDate: {type: [string, 'null'], format: date-time, x-strict-default: '1970-01-01T00:00:00.000Z'}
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
        businessId: {type: [string, 'null'], x-extension: true}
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
        result: {type: [string, 'null'], x-strict-default: 'null'}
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
      required: [decisionDefinitionKey, decisionDefinitionId, name, version, decisionRequirementsId, decisionRequirementsKey, decisionRequirementsName, decisionRequirementsVersion, tenantId, rules]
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
        rules: {type: string, x-extension: true}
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
        rules: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/DecisionDefinitionFilter'}}
    DecisionRequirements:
      type: object
      required: [decisionRequirementsKey, decisionRequirementsId, decisionRequirementsName, version, resourceName, tenantId, rules]
      properties:
        decisionRequirementsKey: {type: string, pattern: '^-?[0-9]+$'}
        decisionRequirementsId: {type: string}
        decisionRequirementsName: {type: string}
        version: {type: integer, format: int64}
        resourceName: {type: string}
        tenantId: {type: string}
        rules: {type: string, x-extension: true}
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
        rules: {$ref: '#/components/schemas/Comparison'}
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
        deploymentKey: {type: [string, 'null'], pattern: '^-?[0-9]+$', x-extension: true}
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
      required: [resourceKey, kind, resourceId, name, version, versionTag, resourceName, state, deploymentTime, deployedBy, tenantId, rules, deploymentKey]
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
        rules: {type: [string, 'null']}
        deploymentKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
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
        text: {$ref: '#/components/schemas/Comparison'}
        isWithheld: {$ref: '#/components/schemas/Comparison'}
        deploymentKey: {$ref: '#/components/schemas/Comparison'}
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
      required: [batchOperationKey, batchOperationType, state, startDate, endDate, actorType, actorId, operationsTotalCount, operationsFailedCount, operationsCompletedCount, errors, isErasure, description]
      properties:
        batchOperationKey: {type: string, pattern: '^-?[0-9]+$'}
        batchOperationType: {type: string, enum: [CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE, DELETE_PROCESS_INSTANCE, DELETE_PROCESS_DEFINITION, DELETE_DECISION_INSTANCE, DELETE_DECISION_DEFINITION, ADD_VARIABLE, UPDATE_VARIABLE, SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE, UPDATE_JOB, RESCHEDULE_TIMER, TRIGGER_TIMER], x-strict-hides: [RESCHEDULE_TIMER, TRIGGER_TIMER]}
        state: {type: string, enum: [CREATED, ACTIVE, SUSPENDED, COMPLETED, PARTIALLY_COMPLETED, CANCELED, FAILED]}
        startDate: {type: [string, 'null'], format: date-time}
        endDate: {type: [string, 'null'], format: date-time}
        actorType: {type: [string, 'null'], enum: [USER, CLIENT, ANONYMOUS, UNKNOWN, null], x-strict-default: ANONYMOUS}
        actorId: {type: [string, 'null']}
        operationsTotalCount: {type: integer, format: int64}
        operationsFailedCount: {type: integer, format: int64}
        operationsCompletedCount: {type: integer, format: int64}
        errors: {type: array, items: {$ref: '#/components/schemas/BatchOperationError'}}
        isErasure: {type: boolean, x-extension: true}
        description: {type: [string, 'null'], x-extension: true}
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
        operationType: {type: string, enum: [CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE, DELETE_PROCESS_INSTANCE, DELETE_PROCESS_DEFINITION, DELETE_DECISION_INSTANCE, DELETE_DECISION_DEFINITION, ADD_VARIABLE, UPDATE_VARIABLE, SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE, UPDATE_JOB, RESCHEDULE_TIMER, TRIGGER_TIMER], x-strict-hides: [RESCHEDULE_TIMER, TRIGGER_TIMER]}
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
        actorType: {type: [string, 'null'], enum: [USER, CLIENT, ANONYMOUS, UNKNOWN, null], x-strict-default: UNKNOWN}
        agentElementId: {type: [string, 'null']}
        tenantId: {type: [string, 'null']}
        batchOperationKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        batchOperationType: {type: [string, 'null'], enum: [CANCEL_PROCESS_INSTANCE, RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, MODIFY_PROCESS_INSTANCE, DELETE_PROCESS_INSTANCE, DELETE_PROCESS_DEFINITION, DELETE_DECISION_INSTANCE, DELETE_DECISION_DEFINITION, ADD_VARIABLE, UPDATE_VARIABLE, SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE, UPDATE_JOB, RESCHEDULE_TIMER, TRIGGER_TIMER, null], x-strict-substitutes: {RESCHEDULE_TIMER: null, TRIGGER_TIMER: null}}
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
        failureReason: {type: [string, 'null'], enum: [INVALID_STATE, FORBIDDEN, UNAUTHENTICATED, null], x-extension: true}
        attempts: {type: [integer, 'null'], format: int64, x-extension: true}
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
    Cause:
      type: object
      required: [causeKey, commandKey, type, timestamp, processTime, elementId, elementInstanceKey, targetKey, lastKey, variables, storedVariables, details, taskAttributes, clusterVariables, importedInstance, processInstanceKey, rootProcessInstanceKey, processDefinitionKey, processDefinitionId, tenantId]
      properties:
        causeKey: {type: string, pattern: '^-?[0-9]+$'}
        commandKey: {type: string, pattern: '^-?[0-9]+$'}
        type: {type: string, enum: [START, EVENT_START, RESTART, IMPORT, CALL, JOB_COMPLETION, JOB_FAILURE, JOB_ERROR, JOB_TIMEOUT, JOB_BACKOFF_END, JOB_UPDATE, JOB_ACTIVATION, TASK_COMPLETION, TASK_ASSIGNMENT, TASK_UPDATE, MESSAGE, SIGNAL, TIMER, TIMER_CHANGE, CONDITION, VARIABLES, AD_HOC_ACTIVATION, INCIDENT_RESOLUTION, MODIFICATION, MIGRATION, CANCELLATION, SUSPENSION, RESUMPTION, BUSINESS_ID, RELATED_INSTANCE, CONTINUATION, CATCH_UP, UNKNOWN]}
        timestamp: {type: string, format: date-time}
        processTime: {type: string, format: date-time}
        elementId: {type: string}
        elementInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        targetKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        lastKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        variables: {type: [object, 'null'], additionalProperties: true}
        storedVariables: {type: [array, 'null'], items: {type: object, additionalProperties: true}}
        details: {type: [object, 'null'], additionalProperties: true}
        taskAttributes: {type: [object, 'null'], additionalProperties: true}
        clusterVariables: {type: [object, 'null'], additionalProperties: true}
        importedInstance: {type: [object, 'null'], additionalProperties: true}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        rootProcessInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        processDefinitionKey: {type: string, pattern: '^-?[0-9]+$'}
        processDefinitionId: {type: string}
        tenantId: {type: string}
    CausePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Cause'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    CauseSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/CauseFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/CauseSort'}}
        page: {$ref: '#/components/schemas/Page'}
    CauseSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [causeKey, type, timestamp, elementId, processInstanceKey]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    CauseFilter:
      type: object
      properties:
        causeKey: {$ref: '#/components/schemas/Comparison'}
        commandKey: {$ref: '#/components/schemas/Comparison'}
        type: {$ref: '#/components/schemas/Comparison'}
        timestamp: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        targetKey: {$ref: '#/components/schemas/Comparison'}
        lastKey: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        rootProcessInstanceKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionKey: {$ref: '#/components/schemas/Comparison'}
        processDefinitionId: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/CauseFilter'}}
    Note:
      type: object
      required: [noteKey, type, text, author, creationTime, processInstanceKey, incidentKey, userTaskKey, elementInstanceKey, elementId, tenantId, authorName]
      properties:
        noteKey: {type: string, pattern: '^-?[0-9]+$'}
        type: {type: string, enum: [PROCESS_INSTANCE, INCIDENT, USER_TASK, CANCELLATION]}
        text: {type: string}
        author: {type: [string, 'null']}
        creationTime: {type: string, format: date-time}
        processInstanceKey: {type: string, pattern: '^-?[0-9]+$'}
        incidentKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        userTaskKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        elementInstanceKey: {type: [string, 'null'], pattern: '^-?[0-9]+$'}
        elementId: {type: [string, 'null']}
        tenantId: {type: string}
        authorName: {type: [string, 'null'], description: The display name of its author}
    NotePage:
      type: object
      required: [items, page]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Note'}}
        page: {$ref: '#/components/schemas/FoundPage'}
    NoteSearch:
      type: object
      properties:
        filter: {$ref: '#/components/schemas/NoteFilter'}
        sort: {type: array, items: {$ref: '#/components/schemas/NoteSort'}}
        page: {$ref: '#/components/schemas/Page'}
    NoteSort:
      type: object
      required: [field]
      properties:
        field: {type: string, enum: [noteKey, creationTime]}
        order: {type: string, enum: [ASC, DESC], default: ASC}
    NoteFilter:
      type: object
      properties:
        noteKey: {$ref: '#/components/schemas/Comparison'}
        type: {$ref: '#/components/schemas/Comparison'}
        text: {$ref: '#/components/schemas/Comparison'}
        author: {$ref: '#/components/schemas/Comparison'}
        creationTime: {$ref: '#/components/schemas/Comparison'}
        processInstanceKey: {$ref: '#/components/schemas/Comparison'}
        incidentKey: {$ref: '#/components/schemas/Comparison'}
        userTaskKey: {$ref: '#/components/schemas/Comparison'}
        elementInstanceKey: {$ref: '#/components/schemas/Comparison'}
        elementId: {$ref: '#/components/schemas/Comparison'}
        tenantId: {$ref: '#/components/schemas/Comparison'}
        $or: {type: array, items: {$ref: '#/components/schemas/NoteFilter'}}
