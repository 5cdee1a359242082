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
        An event `change` comes some times a second at most, and a comment when there is nothing to tell. Its data are
        the process instances that have changed and the kinds of things that searches may find other than before.
      responses:
        '200':
          description: Events, for as long as the client listens.
          content:
            text/event-stream:
              schema:
                type: object
                required: [isEverything, processInstanceKeys, entities]
                properties:
                  isEverything: {type: boolean, description: Anything may have changed.}
                  processInstanceKeys: {type: array, items: {type: string}}
                  entities: {type: array, items: {type: string}, example: [process-instances, jobs]}
        default: {$ref: '#/components/responses/Problem'}
  /v2/topology:
    get:
      tags: [cluster]
      operationId: topology
      summary: Which broker leads and follows which partition
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [brokers, clusterId, clusterSize, partitionsCount, replicationFactor, gatewayVersion, lastCompletedChangeId]
                properties:
                  brokers: {type: array, items: {$ref: '#/components/schemas/Broker'}}
                  clusterId: {type: [string, 'null']}
                  clusterSize: {type: integer, format: int32}
                  partitionsCount: {type: integer, format: int32}
                  replicationFactor: {type: integer, format: int32}
                  gatewayVersion: {type: string, description: "The version of the API, such as 8.10.0"}
                  lastCompletedChangeId: {type: string, description: "A number that grows when tests empty the cluster"}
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
        '200':
          description: How the history is.
          content:
            application/json:
              schema:
                type: object
                required: [isComplete, partitions]
                properties:
                  isComplete: {type: boolean, description: Whether every partition is READY and has no gap.}
                  partitions:
                    type: array
                    items:
                      type: object
                      required: [partitionId, state, gaps]
                      properties:
                        partitionId: {type: integer}
                        state:
                          type: string
                          enum: [DISABLED, OPENING, READY, INCOMPLETE, RECOVERING, REBUILDING, FAILING]
                          description: Searches are answered in READY.
                        gaps: {type: array, items: {$ref: '#/components/schemas/HistoryGap'}}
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
        '200':
          description: How the cluster is, also if it is not healthy.
          content:
            application/json:
              schema:
                type: object
                required: [isHealthy, brokers, partitions, exporters, backups]
                properties:
                  isHealthy: {type: boolean, description: 'Whether no broker is UNHEALTHY or AWAY, all partitions are HEALTHY, and no exporter has a problem.'}
                  brokers: {type: array, items: {$ref: '#/components/schemas/ClusterBroker'}}
                  partitions: {type: array, items: {$ref: '#/components/schemas/ClusterPartition'}}
                  exporters:
                    type: array
                    description: Each exporter on each partition whose leader has answered.
                    items: {$ref: '#/components/schemas/ClusterExporter'}
                  backups: {$ref: '#/components/schemas/ClusterBackups'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting:
    get:
      tags: [cluster]
      operationId: exportingStatus
      summary: Whether exporters run or are paused
      responses:
        '200': {description: EXPORTING also where there are no exporters., content: {application/json: {schema: {type: object, required: [status], properties: {status: {type: string, enum: [EXPORTING, PAUSED, SOFT_PAUSED, MIXED]}}}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/exporting/pause:
    post:
      tags: [cluster]
      operationId: pauseExporting
      summary: Pause all exporters
      parameters:
        - {name: soft, in: query, description: "They go on, and their records are kept as if they did not", schema: {type: boolean, default: false}}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [backupId]
              properties:
                backupId: {type: integer, format: int64, minimum: 1, description: Higher than that of any backup before}
      responses:
        '202': {description: It has begun., content: {application/json: {schema: {type: object, required: [backupId], properties: {backupId: {type: integer, format: int64}}}}}}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [cluster]
      operationId: listBackups
      summary: All backups, the newest first
      parameters:
        - {name: prefix, in: query, description: "The first digits of their ids and a star", schema: {type: string}}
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
        '200': {description: EXPORTING also where there are no exporters., content: {application/json: {schema: {type: object, required: [status], properties: {status: {type: string, enum: [EXPORTING, PAUSED, SOFT_PAUSED, MIXED]}}}}}}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/exporting/pause:
    post:
      tags: [cluster]
      operationId: pauseExportingOfCluster
      summary: Pause all exporters
      parameters:
        - {name: soft, in: query, description: "They go on, and their records are kept as if they did not", schema: {type: boolean, default: false}}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [backupId]
              properties:
                backupId: {type: integer, format: int64, minimum: 1, description: Higher than that of any backup before}
      responses:
        '202': {description: It has begun., content: {application/json: {schema: {type: object, required: [physicalTenants], properties: {physicalTenants: {type: array, items: {type: object}}}}}}}
        '409': {$ref: '#/components/responses/OtherState'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      tags: [cluster]
      operationId: listBackupsOfCluster
      summary: All backups, the newest first
      parameters:
        - {name: prefix, in: query, description: "The first digits of their ids and a star", schema: {type: string}}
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
        '200': {description: HEALTHY or DEGRADED., content: {application/json: {schema: {type: object, required: [status], properties: {status: {type: string, enum: [HEALTHY, DEGRADED, DOWN]}}}}}}
        '503': {description: DOWN., content: {application/json: {schema: {type: object, required: [status], properties: {status: {type: string, enum: [HEALTHY, DEGRADED, DOWN]}}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/v2/topology:
    get:
      tags: [cluster]
      operationId: clusterTopology
      summary: The topology by physical tenants, of which there is one
      responses:
        '200': {description: Brokers and the physical tenant default., content: {application/json: {schema: {type: object, required: [brokers, clusterId, clusterSize, gatewayVersion, physicalTenants]}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/license:
    get:
      tags: [cluster]
      operationId: license
      summary: Under which licence the server runs
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [validLicense, licenseType, isCommercial, expiresAt]
                properties:
                  validLicense: {type: boolean}
                  licenseType: {type: string}
                  isCommercial: {type: boolean}
                  expiresAt: {type: [string, 'null'], format: date-time}
        default: {$ref: '#/components/responses/Problem'}
  /v2/authentication/me:
    get:
      tags: [cluster]
      operationId: whoAmI
      summary: Whom the server takes you for
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [username, displayName, email, authorizedComponents, tenants, groups, roles, salesPlanType, c8Links, canLogout]
                properties:
                  username: {type: string}
                  displayName: {type: [string, 'null']}
                  email: {type: [string, 'null']}
                  clientId: {type: [string, 'null'], description: The same as the username if the caller is a client.}
                  authentication: {type: string, enum: [none, password, token]}
                  authorizedComponents: {type: array, items: {type: string}}
                  mappingRules: {type: array, items: {type: string}}
                  tenants: {type: array, items: {type: object, additionalProperties: true}}
                  groups: {type: array, items: {type: string}}
                  roles: {type: array, items: {type: string}}
                  salesPlanType: {type: [string, 'null']}
                  c8Links: {type: object, additionalProperties: true}
                  canLogout: {type: boolean}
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
      description: >-
        Only with zeebe.clock.controlled=true.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [timestamp]
              properties:
                timestamp: {type: integer, format: int64, description: "Milliseconds since 1970 in UTC"}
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
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              properties:
                resources: {type: array, items: {type: string, format: binary}, description: "Files; their names tell what they are: .bpmn, .dmn, .form or any other"}
                tenantId: {type: string}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [deploymentKey, tenantId, deployments]
                properties:
                  deploymentKey: {$ref: '#/components/schemas/Key'}
                  tenantId: {type: string}
                  deployments: {type: array, items: {$ref: '#/components/schemas/Deployed'}}
                  warnings:
                    type: array
                    description: Connectors that nothing serves, and webhooks that cannot work. Missing if there are none.
                    items:
                      type: object
                      properties:
                        processDefinitionId: {type: string}
                        elementId: {type: string}
                        message: {type: string}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64, description: "A number of yours that records carry"}
                deleteHistory: {type: boolean, description: "Also delete the ended instances of the process, or the evaluations of the decisions"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [resourceKey, batchOperation]
                properties:
                  resourceKey: {$ref: '#/components/schemas/Key'}
                  batchOperation: {type: [object, 'null'], additionalProperties: true}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances:
    post:
      tags: [instances]
      operationId: createProcessInstance
      summary: Start a process
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                processDefinitionId: {type: string, description: "The id in the model; either this or the key"}
                processDefinitionKey: {$ref: '#/components/schemas/Key', description: "A certain version"}
                processDefinitionVersion: {type: integer, format: int32, description: "With the id; without it the newest"}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string}
                awaitCompletion: {type: boolean, description: "Whether to answer when the instance completes, with its variables"}
                requestTimeout: {type: integer, format: int64, description: "How long to wait for that, in milliseconds"}
                fetchVariables: {type: array, items: {type: string}, description: "Which variables to answer with; all if there are none here"}
                startInstructions: {type: array, items: {$ref: '#/components/schemas/StartInstruction'}, description: "Where to begin instead of the start event"}
                runtimeInstructions: {type: array, items: {$ref: '#/components/schemas/RuntimeInstruction'}, description: "Where to end early"}
                tags: {type: array, items: {type: string}, description: "Up to 10 words that jobs and searches show"}
                businessId: {type: string, description: "What the instance is about, in your words"}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [processDefinitionId, processDefinitionVersion, tenantId, variables, processDefinitionKey, processInstanceKey, tags, businessId]
                properties:
                  processDefinitionId: {type: string}
                  processDefinitionVersion: {type: integer, format: int32}
                  tenantId: {type: string}
                  variables: {type: object, additionalProperties: true, description: "Of an instance that was waited for, else empty"}
                  processDefinitionKey: {$ref: '#/components/schemas/Key'}
                  processInstanceKey: {$ref: '#/components/schemas/Key'}
                  tags: {type: array, items: {type: string}}
                  businessId: {type: [string, 'null']}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [businessId]
              properties:
                businessId: {type: string, minLength: 1, maxLength: 256}
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InstanceImport'}
      responses:
        '200':
          description: One result for each instance, in their order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceImportResults'}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/import/dry-run:
    post:
      tags: [instances]
      operationId: tryProcessInstanceImport
      summary: Check instances and work out what they leave out, without installing them
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InstanceImport'}
      responses:
        '200':
          description: One result for each instance, in their order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceImportResults'}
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
        - {name: source, in: query, schema: {type: string, maxLength: 256, default: skep}, description: "What the result calls this cluster"}
      responses:
        '200':
          description: The instance as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RunningInstance'}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                activateInstructions: {type: array, items: {$ref: '#/components/schemas/Activation'}}
                terminateInstructions: {type: array, items: {$ref: '#/components/schemas/Termination'}}
                moveInstructions: {type: array, items: {$ref: '#/components/schemas/Move'}}
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                activateInstructions: {type: array, items: {$ref: '#/components/schemas/Activation'}}
                terminateInstructions: {type: array, items: {$ref: '#/components/schemas/Termination'}}
                moveInstructions: {type: array, items: {$ref: '#/components/schemas/Move'}}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: What would happen. Nothing has changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DryRun'}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [targetProcessDefinitionKey, mappingInstructions]
              properties:
                targetProcessDefinitionKey: {$ref: '#/components/schemas/Key'}
                mappingInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [targetProcessDefinitionKey, mappingInstructions]
              properties:
                targetProcessDefinitionKey: {$ref: '#/components/schemas/Key'}
                mappingInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: What would happen. Nothing has changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DryRun'}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [variables]
              properties:
                variables: {type: object, additionalProperties: true}
                local: {type: boolean, description: "Whether to set them in this very scope; else each where it is already, or in the process instance"}
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [elements]
              properties:
                elements: {type: array, items: {$ref: '#/components/schemas/ElementWithVariables'}}
                cancelRemainingInstances: {type: boolean, description: "Whether what is active in it ends"}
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
      description: >-
        A job without retries needs some first.
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64}
      responses:
        '204': {description: It is done.}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/activation:
    post:
      tags: [jobs]
      operationId: activateJobs
      summary: Get work of one type, or wait for some
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type, timeout, maxJobsToActivate]
              properties:
                type: {type: string}
                timeout: {type: integer, format: int64, description: "How long the jobs are yours, in milliseconds"}
                maxJobsToActivate: {type: integer, format: int32}
                worker: {type: string, description: "Your name, for people who look"}
                fetchVariable: {type: array, items: {type: string}, description: "Which variables to hand out; all if there are none here"}
                requestTimeout: {type: integer, format: int64, description: "How long to wait for the first job, in milliseconds; 0 for the server's default, below 0 for not at all"}
                tenantIds: {type: array, items: {type: string}}
                tenantFilter: {type: string, enum: [PROVIDED, ASSIGNED]}
                withLease: {type: [boolean, 'null'], description: "Gives each job a new lease token. Without it, jobs that have ever had one are left out"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [jobs]
                properties:
                  jobs: {type: array, items: {$ref: '#/components/schemas/ActivatedJob'}, description: "None if there was no work in time"}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [changeset]
              properties:
                changeset: {$ref: '#/components/schemas/JobChanges'}
                jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
                leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: "The former name of jobLeaseToken"}
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                variables: {type: object, additionalProperties: true}
                result: {$ref: '#/components/schemas/JobResult', description: "What the worker decides, if it listens to a user task or fills an ad-hoc sub-process"}
                jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
                leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: "The former name of jobLeaseToken"}
                businessId: {type: [string, 'null'], description: "Gives the process instance a business id; if it cannot have it, the job is not completed"}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                retries: {type: integer, format: int32, description: "How often it may be tried again; without any there is an incident"}
                errorMessage: {type: string}
                retryBackOff: {type: integer, format: int64, description: "How long nobody gets it, in milliseconds"}
                variables: {type: object, additionalProperties: true}
                jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
                leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: "The former name of jobLeaseToken"}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [errorCode]
              properties:
                errorCode: {type: string}
                errorMessage: {type: string}
                variables: {type: object, additionalProperties: true}
                jobLeaseToken: {$ref: '#/components/schemas/JobLeaseToken'}
                leaseToken: {$ref: '#/components/schemas/JobLeaseToken', description: "The former name of jobLeaseToken"}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
                correlationKey: {type: string, description: "Whom it is for; empty for a message that starts processes"}
                timeToLive: {type: integer, format: int64, description: "How long it is kept, in milliseconds"}
                messageId: {type: string, description: "Refuses the same message again while the first is kept"}
                businessId: {type: string, maxLength: 256, description: "Only instances with it take the message; an instance that the message starts gets it"}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [tenantId, messageKey]
                properties:
                  tenantId: {type: string}
                  messageKey: {$ref: '#/components/schemas/Key'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/import:
    post:
      tags: [messages]
      operationId: importMessage
      summary: Keep a message that another engine has kept, without starting instances by it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, deadline]
              properties:
                name: {type: string}
                correlationKey: {type: string}
                deadline: {type: string, format: date-time, description: "Until when it is kept"}
                messageId: {type: string, description: "Refuses the same message again while the first is kept"}
                businessId: {type: string, maxLength: 256}
                processDefinitionIds: {type: array, maxItems: 1000, items: {type: string}, description: "The processes that have had it, and do not get it again"}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string}
      responses:
        '200':
          description: Its key; 0 if its deadline has passed, and it is not kept.
          content:
            application/json:
              schema:
                type: object
                required: [tenantId, messageKey]
                properties:
                  tenantId: {type: string}
                  messageKey: {$ref: '#/components/schemas/Key'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/correlation:
    post:
      tags: [messages]
      operationId: correlateMessage
      summary: Send a message to somebody who waits already, and learn who that is
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
                correlationKey: {type: string}
                businessId: {type: string, maxLength: 256, description: "Only instances with it take the message; an instance that the message starts gets it"}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [tenantId, messageKey, processInstanceKey]
                properties:
                  tenantId: {type: string}
                  messageKey: {$ref: '#/components/schemas/Key'}
                  processInstanceKey: {$ref: '#/components/schemas/Key', description: "The first that has taken it"}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [signalName]
              properties:
                signalName: {type: string}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [tenantId, signalKey]
                properties:
                  tenantId: {type: string}
                  signalKey: {$ref: '#/components/schemas/Key'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/conditionals/evaluation:
    post:
      tags: [messages]
      operationId: evaluateConditionals
      summary: Start processes whose condition is true for some variables
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                variables: {type: object, additionalProperties: true}
                processDefinitionKey: {$ref: '#/components/schemas/Key', description: "The only process to look at"}
                tenantId: {type: string}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [conditionalEvaluationKey, tenantId, processInstances]
                properties:
                  conditionalEvaluationKey: {$ref: '#/components/schemas/Key'}
                  tenantId: {type: string}
                  processInstances: {type: array, items: {$ref: '#/components/schemas/StartedInstance'}}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/NotNow'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-definitions/evaluation:
    post:
      tags: [definitions]
      operationId: evaluateDecision
      summary: Evaluate a decision without a process
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                decisionDefinitionId: {type: string, description: "The newest version; either this or the key"}
                decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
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
                  output: {type: string, description: "As JSON text"}
                  tenantId: {type: string}
                  evaluatedDecisions: {type: array, items: {$ref: '#/components/schemas/EvaluatedDecision'}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{userTaskKey}/assignment:
    parameters:
      - {name: userTaskKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [tasks]
      operationId: assignTask
      summary: Give a task to somebody, also one with a job
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [assignee]
              properties:
                assignee: {type: string}
                allowOverride: {type: boolean, description: "Whether it may be taken from somebody else; true if it is not said"}
                action: {type: string, description: "What listeners are told that it is"}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                variables: {type: object, additionalProperties: true}
                action: {type: string}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                changeset: {$ref: '#/components/schemas/TaskChanges'}
                action: {type: string}
      responses:
        '204': {description: It is done.}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/sequence-flows:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: flowsOfInstance
      summary: Which flows an instance has taken
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/trace:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: traceOfInstance
      summary: The OpenTelemetry trace of an instance
      responses:
        '200':
          description: Both are null unless the instance is traced and sampled.
          content:
            application/json:
              schema:
                type: object
                properties:
                  traceId: {type: string, nullable: true, description: 32 hex digits}
                  url: {type: string, nullable: true, description: "By skep.tracing.link; null without that"}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/call-hierarchy:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: callersOfInstance
      summary: Through which instances an instance was called
      responses:
        '200': {description: From the outermost on., content: {application/json: {schema: {type: array, items: {type: object}}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/statistics/element-instances:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: countElementsOfInstance
      summary: How many instances each element has in a process instance
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/incidents/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: incidentsOfInstance
      summary: Find incidents of an instance and of those that it has called
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/element-instances/{key}/incidents/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: incidentsOfElement
      summary: Find incidents of an element and of what lies in it
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/{key}/statistics/element-instances:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: countElementsOfDefinition
      summary: How many instances each element of a process has
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/process-instances:
    post:
      tags: [search]
      operationId: countInstancesByProcess
      summary: How many instances each process has, and how many of them have incidents
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/process-instances-by-version:
    post:
      tags: [search]
      operationId: countInstancesByVersion
      summary: The same for each version of a process
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-error:
    post:
      tags: [search]
      operationId: countInstancesByError
      summary: How many instances have which error
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-error-pattern:
    post:
      tags: [search]
      operationId: countInstancesByErrorPattern
      summary: How many instances have which error, whatever numbers and ids stand in its message
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-element:
    post:
      tags: [search]
      operationId: countInstancesWithErrorByElement
      summary: How many instances have an error at which element
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/incidents/statistics/process-instances-by-definition:
    post:
      tags: [search]
      operationId: countInstancesWithErrorByDefinition
      summary: How many instances of which version have an error
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: variablesOfTask
      summary: Find variables that a task sees, hidden ones as well
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/audit-logs/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: auditLogOfTask
      summary: Find who has changed a task, or tried to
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/user-tasks/{key}/effective-variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: effectiveVariablesOfTask
      summary: Find variables that a task sees, each name once
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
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
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/form:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    get:
      tags: [search]
      operationId: formOfAnyTask
      summary: The deployed or embedded form of a task, with or without a job; 204 if there is none
      responses:
        '200':
          description: The form.
          content:
            application/json:
              schema:
                type: object
                required: [formKey, formId, version, tenantId, schema]
                properties:
                  formKey: {type: [string, 'null'], description: "None if the form is embedded in the model"}
                  formId: {type: string}
                  version: {type: integer, description: "That of the process if the form is embedded"}
                  tenantId: {type: string}
                  schema: {type: string}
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
        '200':
          description: The text, or null.
          content:
            application/json:
              schema:
                type: object
                required: [documentation]
                properties:
                  documentation: {type: [string, 'null']}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/effective-variables/search:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [search]
      operationId: effectiveVariablesOfAnyTask
      summary: Find variables that a task with or without a job sees, each name once
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of the same things"}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/variables:
    post:
      tags: [search]
      operationId: variablesOfTasks
      summary: Some variables of many tasks, for the columns of a list
      description: Of each name the innermost among those of the task, of the scope that it is in, and of its process instance.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [userTaskKeys, names]
              properties:
                userTaskKeys: {type: array, maxItems: 100, items: {type: string}}
                names: {type: array, maxItems: 10, items: {type: string}}
      responses:
        '200':
          description: Those that are there.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items:
                    type: array
                    items:
                      type: object
                      required: [userTaskKey, name, value, isTruncated]
                      properties:
                        userTaskKey: {$ref: '#/components/schemas/Key'}
                        name: {type: string}
                        value: {type: string, description: "JSON as text"}
                        isTruncated: {type: boolean}
        default: {$ref: '#/components/responses/Problem'}
  /v2/tasks/{key}/documents:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [documents]
      operationId: createDocumentForTask
      summary: Keep a file for an open task that the caller may complete; needs no permission on documents
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [file]
              properties:
                file: {type: string, format: binary}
                metadata: {$ref: '#/components/schemas/DocumentMetadata'}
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
        - {name: contentHash, in: query, schema: {type: string}, description: "As in the reference; required of callers who may not read all documents"}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                variables: {type: object, additionalProperties: true}
                memberUpdates:
                  type: array
                  maxItems: 100
                  description: Sets single members of variables and keeps their other members, also if the variable is masked for the caller
                  items:
                    type: object
                    required: [path, value]
                    properties:
                      path: {type: array, minItems: 2, maxItems: 32, items: {type: string}, description: "The variable's name, then names of members or indexes of list items, from 0"}
                      value: {description: Any JSON value}
                completedBy: {type: string, maxLength: 256, description: "Where nobody signs in; else it is the caller"}
                allowOverride: {type: boolean, default: false, description: "Also if it is assigned to somebody else"}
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
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/cancellation:
    post:
      tags: [batches]
      operationId: cancelMany
      summary: End all running instances that a filter finds
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/suspension:
    post:
      tags: [batches]
      operationId: suspendMany
      summary: Suspend all active instances that a filter finds
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/resumption:
    post:
      tags: [batches]
      operationId: resumeMany
      summary: Resume all suspended instances that a filter finds
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/{jobKey}/retry:
    parameters:
      - {name: jobKey, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [jobs]
      operationId: retryJob
      summary: End the back-off of a failed job
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: The instance that has gone on, or was started.
          content:
            application/json:
              schema:
                type: object
                required: [processInstanceKey]
                properties:
                  processInstanceKey: {$ref: '#/components/schemas/Key'}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                dueDate: {type: string, format: date-time, description: "The new date; one that is past fires at once. Either this or shiftBy"}
                shiftBy: {type: string, description: "Added to the date that it has, in ISO 8601 days to seconds: P2D, -PT30M"}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: The key that the timer has from now on.
          content:
            application/json:
              schema:
                type: object
                required: [timerKey]
                properties:
                  timerKey: {$ref: '#/components/schemas/Key'}
        '400': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/trigger:
    post:
      tags: [batches]
      operationId: triggerTimers
      summary: Fire all timers that a filter finds
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [filter]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of timers. A property that names no value, such as an empty $in, is refused"}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: The batch operation.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/timers/rescheduling:
    post:
      tags: [batches]
      operationId: rescheduleTimers
      summary: Change the dates of all timers that a filter finds
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [filter]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of timers. A property that names no value, such as an empty $in, is refused"}
                dueDate: {type: string, format: date-time, description: "The new date; one that is past fires at once. Either this or shiftBy"}
                shiftBy: {type: string, description: "Added to the date that it has, in ISO 8601 days to seconds: P2D, -PT30M"}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: The batch operation.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/start-timers/suspension:
    post:
      tags: [definitions]
      operationId: pauseStartTimers
      summary: Pause the start timers of a process, in all its versions
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [processDefinitionId]
              properties:
                processDefinitionId: {type: string}
                tenantId: {type: string}
                evenIfNotDeployed: {type: boolean, default: false, description: For a process that is yet to be deployed}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [processDefinitionId]
              properties:
                processDefinitionId: {type: string}
                tenantId: {type: string}
                catchUp: {type: boolean, default: false, description: "A timer that has missed dates fires once; else they are skipped"}
      responses:
        '204': {description: It is done.}
        '409': {$ref: '#/components/responses/OtherState'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/batch-update:
    post:
      tags: [batches]
      operationId: updateJobs
      summary: Update all jobs that a filter finds and that have not ended
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [filter, changeset]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of jobs. A property that names no value, such as an empty $in, is refused"}
                changeset: {$ref: '#/components/schemas/JobChanges'}
                operationReference: {type: integer, format: int64}
      responses:
        '200':
          description: The batch operation.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/{key}/restart:
    post:
      tags: [instances]
      operationId: restartInstance
      summary: Begin an ended root instance anew, with its variables, tags and business id
      description: Skep's own. The new instance has the tag `restartOf:KEY`, by which a repeated call makes no second one.
      parameters:
        - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                startInstructions:
                  type: array
                  description: Where to begin. Without any it is where the ended instance began.
                  items:
                    type: object
                    required: [elementId]
                    properties:
                      elementId: {type: string}
                processDefinitionVersion: {type: integer, description: '-1 is the newest. Without it, that of the ended instance.'}
                variables: {type: object, additionalProperties: true, description: They take the place of those with the same names.}
                again: {type: boolean, description: Also if the history knows a restart of it.}
      responses:
        '200':
          description: There is a new instance.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Restart'}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/restart:
    post:
      tags: [batches]
      operationId: restartMany
      summary: Restart the ended root instances that a filter finds, 1,000 at most
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: As in the search of process instances}
                startInstructions:
                  type: array
                  description: Where to begin. Without any it is where the ended instance began.
                  items:
                    type: object
                    required: [elementId]
                    properties:
                      elementId: {type: string}
                processDefinitionVersion: {type: integer, description: '-1 is the newest. Without it, that of the ended instance.'}
                variables: {type: object, additionalProperties: true, description: They take the place of those with the same names.}
                again: {type: boolean, description: Also if the history knows a restart of it.}
      responses:
        '200':
          description: What has become of each.
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  results: {type: array, items: {$ref: '#/components/schemas/Restart'}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/erasure:
    post:
      tags: [batches]
      operationId: eraseMany
      summary: Erase the ended instances that a filter finds, with their documents, from the history and from all files
      description: Skep's own. The files are scrubbed also if the filter finds nothing. It can be repeated after a failure.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. It compares masked variables too"}
      responses:
        '200':
          description: The erasure is in the logs of all partitions.
          content:
            application/json:
              schema:
                type: object
                required: [erasedInstances, runningInstances, sharedDocuments, batchOperationKey, erasedDocuments, erasedAt, filesGoneBy]
                properties:
                  erasedInstances: {type: integer, description: With the ended ones that they have called.}
                  runningInstances: {type: integer, description: 'Those that the filter finds and that have not ended. They stay.'}
                  sharedDocuments: {type: integer, description: Those that stay because other instances or cluster variables refer to them.}
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  erasedDocuments: {type: integer}
                  erasedAt: {type: string, format: date-time}
                  filesGoneBy: {type: string, format: date-time, description: If all brokers run and exporters keep up.}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/erasure/dry-run:
    post:
      tags: [batches]
      operationId: tryErasure
      summary: Count what an erasure would take
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. It compares masked variables too"}
      responses:
        '200':
          description: Nothing was changed.
          content:
            application/json:
              schema:
                type: object
                required: [erasedInstances, runningInstances, sharedDocuments]
                properties:
                  erasedInstances: {type: integer, description: With the ended ones that they have called.}
                  runningInstances: {type: integer, description: 'Those that the filter finds and that have not ended. They stay.'}
                  sharedDocuments: {type: integer, description: Those that stay because other instances or cluster variables refer to them.}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/personal-data/erasure:
    get:
      tags: [batches]
      operationId: erasureStatus
      summary: Where values of the last erasure, and so of all before, may still be
      responses:
        '200':
          description: What all replicas and the store of backups tell.
          content:
            application/json:
              schema:
                type: object
                required: [erasedAt, filesGoneBy, files, backups, backupsGoneBy, backupsProblem]
                properties:
                  erasedAt: {type: string, format: date-time, nullable: true}
                  filesGoneBy: {type: string, format: date-time, nullable: true}
                  files:
                    type: array
                    description: Empty once the values are in no file of any broker.
                    items:
                      type: object
                      required: [brokerId, partitionId, what]
                      properties:
                        brokerId: {type: integer}
                        partitionId: {type: integer}
                        what: {type: string}
                  backups:
                    type: array
                    items:
                      type: object
                      required: [backupId]
                      properties:
                        backupId: {type: integer, format: int64}
                  backupsGoneBy: {type: string, format: date-time, nullable: true, description: When the schedule will have deleted these.}
                  backupsProblem: {type: string, nullable: true}
        default: {$ref: '#/components/responses/Problem'}
  /v2/personal-data/masks:
    get:
      tags: [batches]
      operationId: masks
      summary: Which variables are masked for the caller
      responses:
        '200':
          description: The patterns of their names, none for who may see all.
          content:
            application/json:
              schema:
                type: object
                required: [variables, mask, overwrite]
                properties:
                  variables: {type: array, items: {type: string}}
                  mask: {type: string, description: What stands in the place of a value.}
                  overwrite: {type: string, enum: [ALLOW, IGNORE, REJECT], description: What happens to a value that the caller sends for one of these variables.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/deletion:
    post:
      tags: [batches]
      operationId: deleteMany
      summary: Forget all ended instances that a filter finds
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/incident-resolution:
    post:
      tags: [batches]
      operationId: resolveMany
      summary: Resolve the incidents of all instances that a filter finds
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/migration:
    post:
      tags: [batches]
      operationId: migrateMany
      summary: Have all instances that a filter finds go on by another version
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [migrationPlan]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
                migrationPlan: {type: object, additionalProperties: true, description: "With targetProcessDefinitionKey and mappingInstructions"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/migration/dry-run:
    post:
      tags: [batches]
      operationId: tryMigrationOfMany
      summary: Tell what a batch of migrations would do, and which would be refused
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [migrationPlan]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
                migrationPlan: {type: object, additionalProperties: true, description: "With targetProcessDefinitionKey and mappingInstructions"}
      responses:
        '200':
          description: What would happen. Nothing has changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchDryRun'}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/modification:
    post:
      tags: [batches]
      operationId: modifyMany
      summary: Move all instances that a filter finds from one element to another
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [moveInstructions]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
                moveInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-instances/modification/dry-run:
    post:
      tags: [batches]
      operationId: tryModificationOfMany
      summary: Tell what a batch of modifications would do, and which would be refused
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [moveInstructions]
              properties:
                filter: {type: object, additionalProperties: true, description: "As in the search of process instances. A property that names no value, such as an empty $in, is refused"}
                moveInstructions: {type: array, items: {$ref: '#/components/schemas/Mapping'}}
      responses:
        '200':
          description: What would happen. Nothing has changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchDryRun'}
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
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [batchOperationKey, batchOperationType]
                properties:
                  batchOperationKey: {$ref: '#/components/schemas/Key'}
                  batchOperationType: {type: string}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                expression: {type: string, description: "With a leading =, as in a model; without one it is a text"}
                variables: {type: object, additionalProperties: true}
                tenantId: {type: string, description: "Whose cluster variables it sees"}
                scopeKey: {type: string, description: "An active process instance or element instance whose variables it sees"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [expression, result, warnings, referencedSecrets]
                properties:
                  expression: {type: string}
                  result: {}
                  referencedSecrets: {type: array, items: {type: object, properties: {storeId: {type: string}, secretName: {type: string}}}}
                  warnings: {type: array, items: {type: object, properties: {message: {type: string}}}}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/cluster-variables/global:
    post:
      tags: [definitions]
      operationId: createGlobalClusterVariable
      summary: Give all processes a value, which expressions see as camunda.vars.env.NAME
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: {type: string}
                value: {description: "Any JSON"}
                kind: {type: string, enum: [JSON, SECRET_REFERENCE], description: "With SECRET_REFERENCE, camunda.secrets.NAME in its texts is filled in for workers"}
                metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: "To search it by"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [name, value, scope, tenantId, kind, metadata]
                properties:
                  name: {type: string}
                  value: {type: string, description: "JSON as text"}
                  scope: {type: string, enum: [GLOBAL, TENANT]}
                  tenantId: {type: [string, 'null']}
                  kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
                  metadata: {type: object, additionalProperties: {type: [string, number]}}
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
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [name, value, scope, tenantId, kind, metadata]
                properties:
                  name: {type: string}
                  value: {type: string, description: "JSON as text"}
                  scope: {type: string, enum: [GLOBAL, TENANT]}
                  tenantId: {type: [string, 'null']}
                  kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
                  metadata: {type: object, additionalProperties: {type: [string, number]}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateGlobalClusterVariable
      summary: Change a value that all processes see
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                value: {description: "Any JSON"}
                metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: "Replaces all that it has; without it they stay"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [name, value, scope, tenantId, kind, metadata]
                properties:
                  name: {type: string}
                  value: {type: string, description: "JSON as text"}
                  scope: {type: string, enum: [GLOBAL, TENANT]}
                  tenantId: {type: [string, 'null']}
                  kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
                  metadata: {type: object, additionalProperties: {type: [string, number]}}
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
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: {type: string}
                value: {description: "Any JSON"}
                kind: {type: string, enum: [JSON, SECRET_REFERENCE], description: "With SECRET_REFERENCE, camunda.secrets.NAME in its texts is filled in for workers"}
                metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: "To search it by"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [name, value, scope, tenantId, kind, metadata]
                properties:
                  name: {type: string}
                  value: {type: string, description: "JSON as text"}
                  scope: {type: string, enum: [GLOBAL, TENANT]}
                  tenantId: {type: [string, 'null']}
                  kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
                  metadata: {type: object, additionalProperties: {type: [string, number]}}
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
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [name, value, scope, tenantId, kind, metadata]
                properties:
                  name: {type: string}
                  value: {type: string, description: "JSON as text"}
                  scope: {type: string, enum: [GLOBAL, TENANT]}
                  tenantId: {type: [string, 'null']}
                  kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
                  metadata: {type: object, additionalProperties: {type: [string, number]}}
        '404': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      tags: [definitions]
      operationId: updateTenantClusterVariable
      summary: Change a value that the processes of a tenant see
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                value: {description: "Any JSON"}
                metadata: {type: object, maxProperties: 100, additionalProperties: {type: [string, number]}, description: "Replaces all that it has; without it they stay"}
      responses:
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [name, value, scope, tenantId, kind, metadata]
                properties:
                  name: {type: string}
                  value: {type: string, description: "JSON as text"}
                  scope: {type: string, enum: [GLOBAL, TENANT]}
                  tenantId: {type: [string, 'null']}
                  kind: {type: string, enum: [JSON, SECRET_REFERENCE]}
                  metadata: {type: object, additionalProperties: {type: [string, number]}}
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
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                tenantId: {type: string, description: "Whose secrets, if each tenant has its own"}
      responses:
        '200':
          description: The references, sorted.
          content:
            application/json:
              schema:
                type: object
                required: [references]
                properties:
                  references: {type: array, items: {type: string}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/secrets/resolve:
    post:
      tags: [definitions]
      operationId: resolveSecrets
      summary: The values of secrets
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [references]
              properties:
                references: {type: array, maxItems: 20, items: {type: string}, description: "Each as camunda.secrets.NAME"}
                tenantId: {type: string, description: "Whose secrets, if each tenant has its own"}
      responses:
        '200':
          description: Each reference is in one of the two lists.
          content:
            application/json:
              schema:
                type: object
                required: [resolved, errors]
                properties:
                  resolved: {type: array, items: {type: object, properties: {reference: {type: string}, value: {type: string}}}}
                  errors:
                    type: array
                    items:
                      type: object
                      properties:
                        reference: {type: string}
                        code: {type: string, enum: [NOT_FOUND, ACCESS_DENIED, INVALID_REFERENCE, UNREADABLE]}
                        message: {type: string}
        '400': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents:
    post:
      tags: [documents]
      operationId: createDocument
      summary: Keep a file, to which processes refer
      parameters:
        - {name: documentId, in: query, schema: {type: string}, description: "Letters, digits, dots, dashes and underscores; made up if it is left out"}
        - {name: storeId, in: query, schema: {type: string, enum: [local]}}
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [file]
              properties:
                file: {type: string, format: binary, description: "Needs no file name"}
                metadata: {$ref: '#/components/schemas/DocumentMetadata'}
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
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [files]
              properties:
                files: {type: array, maxItems: 128, items: {type: string, format: binary}}
                metadataList: {type: array, items: {$ref: '#/components/schemas/DocumentMetadata'}, description: "One for each file"}
      responses:
        '201':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [createdDocuments, failedDocuments]
                properties:
                  createdDocuments: {type: array, items: {$ref: '#/components/schemas/DocumentReference'}}
                  failedDocuments: {type: array, items: {type: object, additionalProperties: true}}
        '207':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [createdDocuments, failedDocuments]
                properties:
                  createdDocuments: {type: array, items: {$ref: '#/components/schemas/DocumentReference'}}
                  failedDocuments: {type: array, items: {type: object, additionalProperties: true}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/documents/{documentId}:
    parameters:
      - {name: documentId, in: path, required: true, schema: {type: string}}
    get:
      tags: [documents]
      operationId: getDocument
      summary: The content of a document, checked by its hash
      parameters:
        - {name: contentHash, in: query, schema: {type: string}, description: "Refused if the content has another"}
        - {name: tenantId, in: query, schema: {type: string}, description: "Finds the document only if this tenant can read it"}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                timeToLive: {type: integer, format: int64, default: 3600000, description: "Milliseconds"}
      responses:
        '201':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [url, expiresAt]
                properties:
                  url: {type: string, format: uri}
                  expiresAt: {type: string, format: date-time}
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
        '200':
          description: What came of it.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: {type: array, items: {type: object, properties: {elementId: {type: string}, waitingCount: {type: integer, format: int64}}}}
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
      description: >-
        Everybody may ask about themselves. To ask about others, or with claims, takes READ on AUTHORIZATION.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [ownerType, ownerId]
              properties:
                ownerType: {type: string, enum: [USER, CLIENT, GROUP, ROLE, MAPPING_RULE]}
                ownerId: {type: string}
                resourceType: {type: string, example: PROCESS_DEFINITION, description: Without it and the permission the reasons are all that the owner has.}
                permissionType: {type: string, example: CANCEL_PROCESS_INSTANCE}
                resourceId: {type: string, description: Without it any resource will do.}
                claims: {type: object, additionalProperties: true, description: Of the token that a user or a client would bring.}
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
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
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
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/GlobalListener'}}}}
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
      requestBody: {content: {application/json: {schema: {type: object}}}}
      responses:
        '200':
          description: A page of what was found.
          content:
            application/json:
              schema:
                type: object
                required: [items, page]
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/GlobalListener'}}
                  page: {$ref: '#/components/schemas/FoundPage'}
        default: {$ref: '#/components/responses/Problem'}
  # Searches follow, by what can be searched for.
  /v2/process-instances/{key}/deletion:
    parameters:
      - {name: key, in: path, required: true, schema: {$ref: '#/components/schemas/Key'}}
    post:
      tags: [instances]
      operationId: deleteProcessInstance
      summary: Forget an instance that has ended
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64, description: "A number of yours that records carry"}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                operationReference: {type: integer, format: int64, description: "A number of yours that records carry"}
      responses:
        '204': {description: It is done.}
        default: {$ref: '#/components/responses/Problem'}
  /v2/decision-instances/deletion:
    post:
      tags: [batches]
      operationId: deleteDecisionInstances
      summary: Forget all evaluated decisions that a filter finds
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true}
                operationReference: {type: integer, format: int64, description: "A number of yours that records carry"}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {type: object}}}}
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
        '200': {description: 'The file as text in UTF-8; in place of bytes that are none there is U+FFFD.', content: {text/plain: {schema: {type: string}}}}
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
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, properties: {name: {$ref: '#/components/schemas/Comparison'}}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: A page of names., content: {application/json: {schema: {type: object, required: [items, page], properties: {items: {type: array, items: {type: object, properties: {name: {type: string}}}}, page: {$ref: '#/components/schemas/FoundPage'}}}}}}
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
        '200': {description: What was asked for., content: {application/json: {schema: {type: object}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/by-types:
    post:
      tags: [search]
      operationId: countJobsByType
      summary: The same for each type of job
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types:
    get:
      tags: [jobs]
      operationId: getJobTypes
      summary: The job types that have a setting, and the processes whose jobs are paused
      responses:
        '200':
          description: Those of the caller's tenants.
          content:
            application/json:
              schema:
                type: object
                required: [isComplete, items, pausedProcesses]
                properties:
                  isComplete: {type: boolean, description: False if the counts lack a partition that did not answer.}
                  items:
                    type: array
                    items:
                      type: object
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
                  pausedProcesses:
                    type: array
                    items:
                      type: object
                      properties:
                        processDefinitionId: {type: string}
                        tenantId: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /v2/job-types/{jobType}/limit:
    parameters:
      - {name: jobType, in: path, required: true, schema: {type: string}}
      - {name: tenantId, in: query, description: Needed where there are tenants., schema: {type: string}}
    put:
      tags: [jobs]
      operationId: limitJobType
      summary: Limit how many jobs of a type workers get, in place of the limit before
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/JobLimit'}}}}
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
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RetryPolicy'}}}}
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
        '200':
          description: Types with open jobs, recent jobs or pollers. Those with a backlog that nobody asks for come first.
          content:
            application/json:
              schema:
                type: object
                required: [minutes, isComplete, items]
                properties:
                  minutes: {type: integer}
                  isComplete: {type: boolean, description: False if somebody may ask for jobs who is not named.}
                  items:
                    type: array
                    items:
                      type: object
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
                        nearest:
                          type: [object, 'null']
                          description: For a backlog that nobody asks for, the most similar type that somebody does ask for.
                          properties:
                            jobType: {type: string}
                            tenantId: {type: string}
                            likeness: {type: string, enum: [SAME, BLANKS, CASE, SPELLING, OTHER]}
                        pollers:
                          type: array
                          items:
                            type: object
                            properties:
                              worker: {type: string}
                              kind: {type: string, enum: [POLL, STREAM]}
                              open: {type: integer, description: Requests or streams that wait just now.}
                              lastSeen: {type: string, format: date-time}
        default: {$ref: '#/components/responses/Problem'}
  /v2/webhooks:
    get:
      tags: [search]
      operationId: getWebhooks
      summary: Which webhooks listen, and why others do not
      responses:
        '200':
          description: The webhooks of newest versions, and of older ones that listen. Those that do not listen come first.
          content:
            application/json:
              schema:
                type: object
                required: [isEnabled, items]
                properties:
                  isEnabled: {type: boolean, description: 'Whether this gateway serves webhooks. If not, there are no items.'}
                  items:
                    type: array
                    items:
                      type: object
                      properties:
                        context: {type: string}
                        url: {type: string}
                        state: {type: string, enum: [LISTENING, BROKEN, CONTEXT_TAKEN]}
                        problem: {type: [string, 'null'], description: Why it does not listen.}
                        methods: {type: array, items: {type: string}}
                        authentication: {type: [string, 'null'], description: 'NONE, BASIC, APIKEY or JWT; null if the properties cannot be read.'}
                        isSigned: {type: boolean, description: Whether requests need an HMAC.}
                        processDefinitionId: {type: string}
                        processDefinitionVersion: {type: integer}
                        processDefinitionKey: {$ref: '#/components/schemas/Key'}
                        elementId: {type: string}
                        tenantId: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /v2/messages/{key}/diagnosis:
    parameters:
      - {name: key, in: path, required: true, schema: {type: string}}
    get:
      tags: [search]
      operationId: diagnoseMessage
      summary: Which instances have had a message, or why none has
      responses:
        '200':
          description: What has become of it.
          content:
            application/json:
              schema:
                type: object
                required: [message, correlations, nearest]
                properties:
                  message: {type: object, description: As the search of messages shows it.}
                  correlations: {type: array, items: {type: object}, description: As the search of correlated message subscriptions shows them.}
                  nearest:
                    type: [object, 'null']
                    description: For a message that nobody has had, the most similar subscription or start event.
                    properties:
                      messageName: {type: string}
                      correlationKey: {type: [string, 'null'], description: Null for a start event.}
                      tenantId: {type: string}
                      processDefinitionId: {type: string}
                      elementId: {type: string}
                      processInstanceKey: {type: [string, 'null'], description: Null for a start event.}
                      differences:
                        type: array
                        items:
                          type: object
                          properties:
                            kind: {type: string, enum: [NAME, NAME_CASE, NAME_BLANKS, CORRELATION_KEY, CORRELATION_KEY_CASE, CORRELATION_KEY_BLANKS, TENANT, TOO_EARLY, TOO_LATE, NOT_READY, INSTANCE_RUNNING, BUSINESS_ID, BUSINESS_ID_IN_USE]}
                            text: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/by-workers:
    post:
      tags: [search]
      operationId: countJobsByWorker
      summary: The same for each worker of a type of job
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/jobs/statistics/errors:
    post:
      tags: [search]
      operationId: countJobErrors
      summary: How many workers had which error
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/durations:
    post:
      tags: [search]
      operationId: durations
      summary: How long the instances and elements of a process take
      description: >-
        Skep's own. Counts what has ended in the period. The filter needs processDefinitionId or processDefinitionKey; a
        process of which nothing is known gets 404.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [filter]
              properties:
                filter: {$ref: '#/components/schemas/TimeFilter'}
      responses:
        '200':
          description: The figures.
          content:
            application/json:
              schema:
                type: object
                required: [instances, versions, elements, isIncomplete, oldestEndDate]
                properties:
                  instances: {$ref: '#/components/schemas/TimeFigures'}
                  versions:
                    type: array
                    description: Of the instances of each version that has any figure, the newest first.
                    items:
                      allOf:
                        - $ref: '#/components/schemas/TimeFigures'
                        - type: object
                          required: [processDefinitionKey, version, tenantId]
                          properties:
                            processDefinitionKey: {type: string}
                            version: {type: [integer, 'null']}
                            tenantId: {type: [string, 'null']}
                  elements:
                    type: array
                    description: Of each element that has any figure, by id. Of a multi-instance activity each item counts.
                    items:
                      allOf:
                        - $ref: '#/components/schemas/TimeFigures'
                        - {type: object, required: [elementId], properties: {elementId: {type: string}}}
                  isIncomplete: {type: boolean, description: Whether a gap of the history overlaps the period.}
                  oldestEndDate: {type: [string, 'null'], format: date-time, description: 'The earliest end of an instance that is still kept, of any process.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/throughput:
    post:
      tags: [search]
      operationId: throughput
      summary: How many instances start and end, and how many incidents are raised, over time
      description: Skep's own. Of all processes, unless the filter names one.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [filter]
              properties:
                filter: {$ref: '#/components/schemas/TimeFilter'}
                bucketMs:
                  type: integer
                  format: int64
                  description: 'How wide a bucket is; more than 1,000 buckets are refused. Without it a round width that gives at most 100.'
      responses:
        '200':
          description: The figures.
          content:
            application/json:
              schema:
                type: object
                required: [bucketMs, buckets, isIncomplete, oldestEndDate]
                properties:
                  bucketMs: {type: integer, format: int64}
                  buckets:
                    type: array
                    description: From the period's start on, empty ones too. The last ends with the period.
                    items:
                      type: object
                      required: [from, started, completed, canceled, incidents]
                      properties:
                        from: {type: string, format: date-time}
                        started: {type: integer, format: int64}
                        completed: {type: integer, format: int64}
                        canceled: {type: integer, format: int64}
                        incidents: {type: integer, format: int64}
                  isIncomplete: {type: boolean, description: Whether a gap of the history overlaps the period.}
                  oldestEndDate: {type: [string, 'null'], format: date-time, description: 'The earliest end of an instance that is still kept, of any process.'}
        default: {$ref: '#/components/responses/Problem'}
  /v2/process-definitions/statistics/message-subscriptions:
    post:
      tags: [search]
      operationId: countSubscriptionsByProcess
      summary: How many instances of each process version wait for messages
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: object, additionalProperties: true}
                sort: {type: array, items: {type: object, additionalProperties: true}}
                page: {$ref: '#/components/schemas/Page'}
      responses:
        '200': {description: What was asked for., content: {application/json: {schema: {$ref: '#/components/schemas/Items'}}}}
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
        '200': {description: What was asked for., content: {application/json: {schema: {type: object}}}}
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
    Restart:
      type: object
      required: [endedProcessInstanceKey, status]
      properties:
        endedProcessInstanceKey: {$ref: '#/components/schemas/Key'}
        status: {type: string, enum: [RESTARTED, ALREADY_RESTARTED, REFUSED, FAILED], description: After FAILED the call can be repeated.}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        message: {type: string}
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
    InstanceImport:
      type: object
      required: [instances]
      properties:
        instances: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/RunningInstance'}}
        suspended: {type: boolean, description: "Installs all of them suspended, or none. Left out, each is as it says"}
        againIfEnded: {type: boolean, description: "Installs an instance again whose earlier import has ended"}
    InstanceImportFinding:
      type: object
      required: [path, message]
      properties:
        path: {type: string, description: "A JSON path into the instance"}
        message: {type: string}
    InstanceImportResults:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            required: [source, id, status, keys, workedOut, faults]
            properties:
              source: {type: string}
              id: {type: string}
              status: {type: string, enum: [IMPORTED, ALREADY_IMPORTED, IMPORTABLE, REFUSED, FAILED]}
              processInstanceKey: {$ref: '#/components/schemas/Key'}
              keys:
                type: array
                items:
                  type: object
                  required: [kind, id, key]
                  properties:
                    kind: {type: string, enum: [PROCESS_INSTANCE, ELEMENT_INSTANCE, JOB, USER_TASK, INCIDENT]}
                    id: {type: string}
                    key: {$ref: '#/components/schemas/Key'}
              workedOut: {type: array, items: {$ref: '#/components/schemas/InstanceImportFinding'}}
              faults: {type: array, items: {$ref: '#/components/schemas/InstanceImportFinding'}}
    RetryPolicy:
      type: object
      description: It needs backoff, noRetryOn or both. Durations are ISO 8601, of 365 days at most.
      properties:
        backoff: {type: [string, 'null'], description: 'After the first failure; or several with commas between, for the first, the second and so on.'}
        multiplier: {type: number, minimum: 1, maximum: 100, default: 1, description: By which the last back-off grows with each further failure.}
        maxBackoff: {type: [string, 'null']}
        jitter: {type: number, minimum: 0, maximum: 1, default: 0, description: The share of a back-off that may be taken off at random.}
        noRetryOn: {type: array, maxItems: 32, items: {type: string, maxLength: 256}, description: A failure whose message has one of these texts is an incident at once.}
    JobLimit:
      type: object
      description: Over the whole cluster. What is left out is not limited.
      properties:
        maxActive: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: How many jobs workers may have at once.}
        rate: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: How many jobs are handed out within any period.}
        period: {type: integer, minimum: 10, maximum: 86400000, default: 1000, description: Milliseconds.}
        key: {type: [string, 'null'], maxLength: 256, description: 'A variable, with dots before members. Its values take turns.'}
        maxActivePerKey: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
        ratePerKey: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
    GlobalListener:
      type: object
      required: [eventTypes, type]
      properties:
        id: {type: string}
        eventTypes: {type: array, items: {type: string, enum: [all, creating, assigning, updating, completing, canceling]}}
        type: {type: string, description: Of the jobs that its worker takes.}
        retries: {type: integer}
        afterNonGlobal: {type: boolean, description: Whether it hears after the listeners of the process.}
        priority: {type: integer}
        source: {type: string, readOnly: true}
    DirectorySearch:
      type: object
      properties:
        filter: {type: object, description: "By any field of the items. Authorizations also by the lists resourceIds and resourcePropertyNames.", additionalProperties: true}
        sort: {type: array, items: {type: object, properties: {field: {type: string}, order: {type: string, enum: [ASC, DESC]}}}}
        page: {$ref: '#/components/schemas/Page'}
    User:
      type: object
      required: [username]
      properties:
        username: {type: string}
        name: {type: [string, 'null']}
        email: {type: [string, 'null']}
        source: {type: string, enum: [DIRECTORY, FILE], description: What the users file says cannot be changed by calls.}
    NewUser:
      type: object
      required: [username, password]
      properties:
        username: {type: string}
        password: {type: string, format: password, maxLength: 1024}
        name: {type: string}
        email: {type: string}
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
    Group:
      type: object
      required: [groupId, name]
      properties:
        groupId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
    NewGroup:
      type: object
      required: [groupId, name]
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
    Role:
      type: object
      required: [roleId, name]
      properties:
        roleId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
        predefined: {type: boolean, description: Whether it is always there and cannot be changed.}
    NewRole:
      type: object
      required: [roleId, name]
      properties:
        roleId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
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
    Tenant:
      type: object
      required: [tenantId, name]
      properties:
        tenantId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
        predefined: {type: boolean, description: Whether it is always there and cannot be changed.}
        source: {type: string, enum: [DIRECTORY, IN_USE], description: "IN_USE if nobody has created it, but it has processes or is the caller's."}
    NewTenant:
      type: object
      required: [tenantId, name]
      properties:
        tenantId: {type: string}
        name: {type: string}
        description: {type: [string, 'null']}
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
    MappingRule:
      type: object
      required: [mappingRuleId, name, claimName, claimValue]
      properties:
        mappingRuleId: {type: string}
        name: {type: string}
        claimName: {type: string, description: The name of a claim or a JSONPath.}
        claimValue: {type: string}
    NewMappingRule:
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
    Authorization:
      type: object
      required: [authorizationKey, ownerId, ownerType, resourceType, permissionTypes]
      properties:
        authorizationKey: {$ref: '#/components/schemas/Key'}
        ownerId: {type: string}
        ownerType: {type: string, enum: [USER, CLIENT, GROUP, ROLE, MAPPING_RULE]}
        resourceType: {type: string, example: PROCESS_DEFINITION}
        resourceId: {type: [string, 'null'], description: "An id, or * for all."}
        resourcePropertyName: {type: [string, 'null'], description: "On USER_TASK in place of an id: assignee, candidateUsers or candidateGroups."}
        permissionTypes: {type: array, items: {type: string}, example: [READ_PROCESS_INSTANCE]}
        predefined: {type: boolean, description: Whether it is always there and cannot be changed.}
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
    ExplanationReason:
      type: object
      required: [chain, authorization]
      properties:
        chain:
          type: array
          description: From the one who is asked about to the owner of the authorization.
          items: {type: object, required: [type, id], properties: {type: {type: string}, id: {type: string}}}
        authorization: {$ref: '#/components/schemas/Authorization'}
    NewAuthorization:
      type: object
      required: [ownerId, ownerType, resourceType, permissionTypes]
      properties:
        ownerId: {type: string}
        ownerType: {type: string, enum: [USER, CLIENT, GROUP, ROLE, MAPPING_RULE]}
        resourceType: {type: string, example: PROCESS_DEFINITION}
        resourceId: {type: [string, 'null'], description: "An id, or * for all."}
        resourcePropertyName: {type: [string, 'null'], description: "On USER_TASK in place of an id: assignee, candidateUsers or candidateGroups."}
        permissionTypes: {type: array, items: {type: string}, example: [READ_PROCESS_INSTANCE]}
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
    DocumentMetadata:
      type: object
      properties:
        contentType: {type: string}
        fileName: {type: string}
        expiresAt: {type: [string, 'null'], format: date-time}
        size: {type: integer, format: int64}
        processDefinitionId: {type: [string, 'null']}
        processInstanceKey: {type: [string, 'null']}
        customProperties: {type: object, additionalProperties: true}
        tenantId: {type: string, writeOnly: true, description: "The one tenant that gets the document. Default: all tenants of the caller, or the tenant of the task"}
    DocumentReference:
      type: object
      required: [camunda.document.type, storeId, documentId, contentHash, metadata]
      properties:
        camunda.document.type: {type: string, enum: [camunda]}
        storeId: {type: string}
        documentId: {type: string}
        contentHash: {type: string}
        metadata: {$ref: '#/components/schemas/DocumentMetadata'}
    Key:
      type: string
      pattern: '^-?[0-9]+$'
      description: Names one thing in the whole cluster. Requests may have it as a number.
    Page:
      type: object
      description: Which part of what was found. Either an offset or a cursor of an earlier answer.
      properties:
        limit: {type: integer, minimum: 1, maximum: 10000, default: 100}
        from: {type: integer, minimum: 0}
        after: {type: string, description: The endCursor of the page before}
        before: {type: string, description: The startCursor of the page behind}
    FoundPage:
      type: object
      required: [totalItems, hasMoreTotalItems, startCursor, endCursor]
      properties:
        totalItems: {type: integer, format: int64, description: How many there are on all pages}
        hasMoreTotalItems: {type: boolean, description: Whether there are even more than that}
        startCursor: {type: [string, 'null']}
        endCursor: {type: [string, 'null']}
    Comparison:
      description: A value that has to be equal, or an object of operators that all have to hold.
      oneOf:
        - {type: [string, number, boolean]}
        - type: object
          properties:
            $eq: {}
            $neq: {}
            $exists: {type: boolean}
            $gt: {}
            $gte: {}
            $lt: {}
            $lte: {}
            $in: {type: array, items: {}}
            $notIn: {type: array, items: {}}
            $like: {type: string, description: '* stands for any text, ? for any character'}
    Problem:
      type: object
      required: [type, title, status, detail, instance]
      properties:
        type: {type: string}
        title: {type: string, description: "A word for programs"}
        status: {type: integer, format: int32}
        detail: {type: string, description: "What was expected and what came"}
        instance: {type: string, description: "Which request"}
    TimeFilter:
      type: object
      required: [from, to]
      properties:
        from: {type: string, format: date-time, description: Included.}
        to: {type: string, format: date-time, description: Not included.}
        processDefinitionId: {type: string}
        processDefinitionKey: {type: string, description: One version.}
        tenantId: {type: string}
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
    HistoryGap:
      type: object
      required: [from, to]
      properties:
        from: {type: [string, 'null'], format: date-time, description: Null if it reaches back to the beginning.}
        to: {type: string, format: date-time}
    ClusterBroker:
      type: object
      required: [nodeId, address, version, health, problems]
      properties:
        nodeId: {type: integer}
        address: {type: [string, 'null'], description: 'Of its Command API. Null, like the version, if this gateway has never seen it.'}
        version: {type: [string, 'null']}
        health: {type: string, enum: [HEALTHY, UNHEALTHY, AWAY, UNKNOWN], description: UNKNOWN if it is of a version that does not tell.}
        problems: {type: array, items: {type: string}}
    ClusterPartition:
      type: object
      required: [partitionId, health, leader, replicas]
      properties:
        partitionId: {type: integer}
        health:
          type: string
          enum: [HEALTHY, DEGRADED, UNAVAILABLE]
          description: DEGRADED if a replica is away or not well, UNAVAILABLE without a leader or a majority.
        leader: {type: [integer, 'null']}
        replicas:
          type: array
          items:
            type: object
            required: [nodeId, role, isHealthy, position, history]
            properties:
              nodeId: {type: integer}
              role: {type: string, enum: [LEADER, FOLLOWER, INACTIVE, AWAY]}
              isHealthy: {type: boolean}
              position: {type: [string, 'null'], description: Of the last record that it has processed.}
              history:
                type: [object, 'null']
                required: [state, problem, gaps]
                properties:
                  state: {type: string, enum: [DISABLED, OPENING, READY, INCOMPLETE, RECOVERING, REBUILDING, FAILING]}
                  problem: {type: [string, 'null']}
                  gaps: {type: array, items: {$ref: '#/components/schemas/HistoryGap'}}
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
    ClusterBackups:
      type: object
      required: [hasStore, problem, totalItems, items]
      properties:
        hasStore: {type: boolean, description: False if the brokers are known to have none.}
        problem: {type: [string, 'null'], description: Why they cannot be listed.}
        totalItems: {type: integer}
        items:
          type: array
          description: The newest 20.
          items:
            type: object
            required: [backupId, state, sizeInBytes, problem, createdAt]
            properties:
              backupId: {type: string}
              state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
              sizeInBytes: {type: integer, format: int64}
              problem: {type: [string, 'null']}
              createdAt: {type: [string, 'null'], format: date-time}
    RuntimeBackup:
      type: object
      required: [backupId, state, failureReason, details]
      properties:
        backupId: {type: integer, format: int64}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        failureReason: {type: [string, 'null']}
        details: {type: array, items: {type: object}, description: One for each partition}
    ClusterRuntimeBackup:
      type: object
      required: [backupId, state, failureReason, physicalTenants]
      properties:
        backupId: {type: integer, format: int64}
        state: {type: string, enum: [COMPLETED, FAILED, INCOMPLETE, IN_PROGRESS]}
        failureReason: {type: [string, 'null']}
        physicalTenants: {type: array, items: {type: object}, description: "One, with physicalTenantId, state, failureReason and details"}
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
    Partition:
      type: object
      required: [partitionId, role, health, state]
      properties:
        partitionId: {type: integer, format: int32}
        role: {type: string, enum: [leader, follower, inactive]}
        health: {type: string, enum: [healthy, unhealthy, dead]}
        state: {type: string, enum: [active, joining, leaving]}
    Deployed:
      description: What became of a file. One of the fields has a value.
      type: object
      required: [processDefinition, decisionDefinition, decisionRequirements, form, resource]
      properties:
        processDefinition: {type: [object, 'null'], additionalProperties: true}
        decisionDefinition: {type: [object, 'null'], additionalProperties: true}
        decisionRequirements: {type: [object, 'null'], additionalProperties: true}
        form: {type: [object, 'null'], additionalProperties: true}
        resource: {type: [object, 'null'], additionalProperties: true}
    StartInstruction:
      type: object
      properties:
        elementId: {type: string}
    RuntimeInstruction:
      type: object
      properties:
        type: {$ref: '#/components/schemas/TERMINATE_PROCESS_INSTANCE'}
        afterElementId: {type: string}
    ElementWithVariables:
      type: object
      properties:
        elementId: {type: string}
        variables: {type: object, additionalProperties: true}
    ScopeVariables:
      type: object
      properties:
        variables: {type: object, additionalProperties: true}
        scopeId: {type: string, description: "The element whose instance gets them; none for the process instance"}
    Activation:
      type: object
      properties:
        elementId: {type: string}
        ancestorElementInstanceKey: {$ref: '#/components/schemas/Key', description: "In which instance, if there are several"}
        variableInstructions: {type: array, items: {$ref: '#/components/schemas/ScopeVariables'}}
    Termination:
      type: object
      properties:
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        elementId: {type: string, description: "Ends all instances of the element"}
    Move:
      type: object
      properties:
        sourceElementInstruction: {type: object, additionalProperties: true, description: "What ends: sourceType byId with sourceElementId, or byKey with sourceElementInstanceKey"}
        targetElementId: {type: string, description: "What begins for each"}
        ancestorScopeInstruction: {type: object, additionalProperties: true, description: "Where: ancestorScopeType direct with ancestorElementInstanceKey, inferred or sourceParent"}
        variableInstructions: {type: array, items: {$ref: '#/components/schemas/ScopeVariables'}}
    Mapping:
      type: object
      properties:
        sourceElementId: {type: string}
        targetElementId: {type: string}
    DryRun:
      type: object
      required: [processInstanceKey, resultingState, newIncidents, hasMoreSteps, omittedEffects, effects]
      properties:
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        resultingState: {type: string, enum: [ACTIVE, SUSPENDED, TERMINATING, TERMINATED, COMPLETED]}
        newIncidents: {type: integer}
        hasMoreSteps: {type: boolean, description: "Whether more than 500 steps would follow. The others were not tried"}
        omittedEffects: {type: integer, description: "How many there are beyond the first 1,000"}
        effects: {type: array, items: {$ref: '#/components/schemas/Effect'}}
    Effect:
      type: object
      required: [subject, action]
      properties:
        subject: {$ref: '#/components/schemas/EffectSubject'}
        action: {$ref: '#/components/schemas/EffectAction'}
        key: {type: [string, 'null'], description: "Of the subject; null if that does not exist yet"}
        processInstanceKey: {type: [string, 'null'], description: "Null if that does not exist yet"}
        elementId: {type: [string, 'null'], description: "Of what is migrated, in the target"}
        elementType: {type: string}
        sourceElementId: {type: [string, 'null'], description: "Of an element that is migrated"}
        jobType: {type: string}
        dueDate: {type: string, format: date-time}
        name: {type: string, description: "Of a message, signal or variable"}
        correlationKey: {type: string}
        errorType: {type: string}
        errorMessage: {type: string}
    EffectSubject:
      type: string
      enum: [ELEMENT, JOB, USER_TASK, TIMER, MESSAGE_SUBSCRIPTION, SIGNAL_SUBSCRIPTION, CONDITIONAL_SUBSCRIPTION, COMPENSATION_SUBSCRIPTION, INCIDENT, VARIABLE, SIGNAL]
    EffectAction:
      type: string
      enum: [MIGRATED, ACTIVATED, COMPLETED, TERMINATING, TERMINATED, CREATED, UPDATED, CANCELED, TRIGGERED, RESOLVED, BROADCAST]
    BatchDryRun:
      type: object
      required: [batchOperationType, selectedCount, acceptedCount, refusedCount, effects, refusals]
      properties:
        batchOperationType: {type: string}
        selectedCount: {type: integer, description: "Instances that the batch would take"}
        acceptedCount: {type: integer}
        refusedCount: {type: integer}
        completedCount: {type: integer, description: "Instances that would complete at once"}
        terminatedCount: {type: integer, description: "Instances that would be terminated, at once or after their listeners"}
        withNewIncidentsCount: {type: integer}
        incompleteCount: {type: integer, description: "Instances with more steps or effects than a dry run tells"}
        effects:
          type: array
          items:
            type: object
            properties:
              subject: {$ref: '#/components/schemas/EffectSubject'}
              action: {$ref: '#/components/schemas/EffectAction'}
              count: {type: integer, format: int64}
        refusals:
          type: array
          description: The 100 most frequent reasons.
          items:
            type: object
            properties:
              reason: {type: string}
              message: {type: string, description: "With KEY in place of the instance's key"}
              count: {type: integer}
              processInstanceKeys: {type: array, items: {$ref: '#/components/schemas/Key'}, description: "The first 100"}
    StartedInstance:
      type: object
      required: [processDefinitionKey, processInstanceKey]
      properties:
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
    JobChanges:
      type: object
      properties:
        retries: {type: integer, format: int32}
        timeout: {type: integer, format: int64, description: "From now on, in milliseconds"}
        priority: {type: integer, format: int32, description: "Jobs with a higher one are handed out before"}
    JobLeaseToken:
      type: [string, 'null']
      description: "That of the job's latest activation, or * to override its lease. A leased job needs it to be completed, failed or to throw; an update checks it if it is there"
    TaskChanges:
      type: object
      properties:
        dueDate: {type: string, description: "Empty for none"}
        followUpDate: {type: string}
        candidateUsers: {type: array, items: {type: string}, description: "An empty list for none"}
        candidateGroups: {type: array, items: {type: string}}
        priority: {type: integer, format: int32, description: "0 to 100"}
    JobResult:
      type: object
      properties:
        type: {type: string, enum: [userTask, adHocSubProcess]}
        denied: {type: boolean, description: "Whether the task must not take its step"}
        deniedReason: {type: string}
        corrections: {type: object, additionalProperties: true, description: "What the task is to be like instead; assignee and what TaskChanges has"}
        activateElements: {type: array, items: {$ref: '#/components/schemas/ElementWithVariables'}, description: "What begins in the ad-hoc sub-process"}
        isCompletionConditionFulfilled: {type: boolean}
        isCancelRemainingInstances: {type: boolean}
    ActivatedJob:
      type: object
      required: [type, processDefinitionId, processDefinitionVersion, elementId, customHeaders, worker, retries, deadline, variables, tenantId, jobKey, processInstanceKey, processDefinitionKey, elementInstanceKey, kind, listenerEventType, userTask, tags, rootProcessInstanceKey, priority, businessId, physicalTenantId, jobLeaseToken]
      properties:
        type: {type: string}
        processDefinitionId: {type: string}
        processDefinitionVersion: {type: integer, format: int32}
        elementId: {type: string}
        customHeaders: {type: object, additionalProperties: true}
        worker: {type: string}
        retries: {type: integer, format: int32}
        deadline: {type: integer, format: int64, description: "Until when it is yours, milliseconds since 1970 in UTC"}
        variables: {type: object, additionalProperties: true}
        tenantId: {type: string}
        jobKey: {$ref: '#/components/schemas/Key'}
        processInstanceKey: {$ref: '#/components/schemas/Key'}
        processDefinitionKey: {$ref: '#/components/schemas/Key'}
        elementInstanceKey: {$ref: '#/components/schemas/Key'}
        kind: {type: string, enum: [BPMN_ELEMENT, EXECUTION_LISTENER, TASK_LISTENER, AD_HOC_SUB_PROCESS]}
        listenerEventType: {type: string}
        userTask: {type: [object, 'null'], additionalProperties: true, description: "The task that a listener is asked about"}
        tags: {type: array, items: {type: string}}
        rootProcessInstanceKey: {oneOf: [{$ref: '#/components/schemas/Key'}, {type: 'null'}]}
        priority: {type: integer, format: int32}
        businessId: {type: [string, 'null']}
        physicalTenantId: {type: string, example: default}
        jobLeaseToken: {type: [string, 'null'], description: "To be sent with the job's completion, failure or error; null without withLease"}
        leaseToken: {type: [string, 'null'], description: "The former name of jobLeaseToken"}
    EvaluatedDecision:
      type: object
      required: [decisionDefinitionId, decisionDefinitionName, decisionDefinitionVersion, decisionDefinitionType, output, tenantId, matchedRules, evaluatedInputs, decisionDefinitionKey, decisionEvaluationInstanceKey]
      properties:
        decisionDefinitionId: {type: string}
        decisionDefinitionName: {type: string}
        decisionDefinitionVersion: {type: integer, format: int32}
        decisionDefinitionType: {type: string}
        output: {type: string, description: "As JSON text"}
        tenantId: {type: string}
        matchedRules: {type: array, items: {type: object, additionalProperties: true}}
        evaluatedInputs: {type: array, items: {type: object, additionalProperties: true}}
        decisionDefinitionKey: {$ref: '#/components/schemas/Key'}
        decisionEvaluationInstanceKey: {type: string}
    Items:
      type: object
      properties:
        items: {type: array, items: {type: object, additionalProperties: true}}
        page: {$ref: '#/components/schemas/FoundPage'}
    Form:
      type: object
      properties:
        tenantId: {type: string}
        formId: {type: string}
        schema: {type: string, description: "The form as JSON text"}
        version: {type: integer, format: int64}
        formKey: {$ref: '#/components/schemas/Key'}
