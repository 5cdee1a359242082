openapi: 3.1.0
info:
  title: Skep's endpoints outside the REST API
  description: The responses of the monitoring port and of /session that the command line reads.
  version: '1'
paths: {}
components:
  schemas:
    Layout:
      description: The response of GET /actuator/cluster.
      type: object
      required: [version, brokers]
      properties:
        version: {type: integer, format: int64}
        brokers: {type: array, items: {$ref: '#/components/schemas/LayoutBroker'}}
        slots: {$ref: '#/components/schemas/LayoutSlots'}
        pendingChange: {$ref: '#/components/schemas/LayoutChange'}
        lastChange: {$ref: '#/components/schemas/LayoutChange'}
    LayoutSlots:
      description: The slots of correlation keys and business IDs.
      type: object
      required: [count, perPartition]
      properties:
        count: {type: integer, format: int32}
        perPartition:
          description: How many slots each partition has, from partition 1 to the last that has any.
          type: array
          items: {type: integer, format: int32}
    LayoutBroker:
      type: object
      required: [id, state, version, partitions]
      properties:
        id: {description: 'The name of a broker in a zone as a string, such as east_0. Otherwise the node ID as a number.'}
        nodeId: {type: integer, format: int32, description: Only in a cluster with zones.}
        zone: {type: string}
        state: {type: string}
        version: {type: integer, format: int64}
        partitions: {type: array, items: {$ref: '#/components/schemas/LayoutReplica'}}
    LayoutReplica:
      type: object
      required: [id, state, priority]
      properties:
        id: {type: integer, format: int32, description: The partition's id.}
        state: {type: string, enum: [ACTIVE, JOINING, LEAVING]}
        priority: {type: integer, format: int32}
    LayoutChange:
      type: object
      required: [id, status]
      properties:
        id: {type: integer, format: int64}
        status: {type: string, enum: [IN_PROGRESS, COMPLETED, CANCELLED]}
        startedAt: {type: string, format: date-time}
        completedAt: {type: string, format: date-time}
        completed: {type: array, items: {$ref: '#/components/schemas/LayoutStep'}}
        pending: {type: array, items: {$ref: '#/components/schemas/LayoutStep'}}
        running: {type: integer, format: int32, description: How many of the first pending steps are running}
        waitingFor: {type: string}
    LayoutStep:
      type: object
      required: [operation]
      properties:
        operation: {type: string}
        brokerId: {description: As the id of a LayoutBroker.}
        partitionCount: {type: integer, format: int32, description: How many partitions share the slots after SLOTS_MOVE.}
        partitionId: {type: integer, format: int32}
        priority: {type: integer, format: int32}
    LayoutPlan:
      description: The response of PATCH /actuator/cluster.
      type: object
      required: [changeId, currentTopology, plannedChanges, expectedTopology]
      properties:
        changeId: {type: integer, format: int64}
        currentTopology: {type: array, items: {$ref: '#/components/schemas/LayoutBroker'}}
        plannedChanges: {type: array, items: {$ref: '#/components/schemas/LayoutStep'}}
        expectedTopology: {type: array, items: {$ref: '#/components/schemas/LayoutBroker'}}
        warnings: {type: array, items: {type: string}}
    NodeInfo:
      type: object
      description: GET /actuator/info
      properties:
        nodeId: {type: integer, format: int32, description: Absent on a gateway.}
    ConfiguredValue:
      type: object
      description: One of the properties of GET /actuator/configprops
      required: [value, source]
      properties:
        value: {type: string}
        source: {type: string, description: 'Where the value came from, or `default`.'}
    RecoveryPlan:
      description: The response of PATCH /actuator/cluster?force=true.
      type: object
      required: [changeId, currentTopology, plannedChanges, expectedTopology, partitions]
      properties:
        changeId: {type: integer, format: int64}
        currentTopology: {type: array, items: {$ref: '#/components/schemas/LayoutBroker'}}
        plannedChanges: {type: array, items: {$ref: '#/components/schemas/LayoutStep'}}
        expectedTopology: {type: array, items: {$ref: '#/components/schemas/LayoutBroker'}}
        partitions: {type: array, items: {$ref: '#/components/schemas/RecoveredPartition'}}
        warnings: {type: array, items: {type: string}}
    RecoveredPartition:
      description: How far the longest surviving log of a partition reaches.
      type: object
      required: [partitionId, brokerId, lastIndex, complete]
      properties:
        partitionId: {type: integer, format: int32}
        brokerId: {description: As the id of a LayoutBroker.}
        lastIndex: {type: integer, format: int64}
        lastCommandAt: {type: string, format: date-time}
        complete: {type: boolean, description: Whether the log is certain to have every acknowledged command.}
    TimeResets:
      description: The response of POST /actuator/cluster/reset-time.
      type: object
      required: [partitions]
      properties:
        partitions: {type: array, items: {$ref: '#/components/schemas/TimeReset'}}
    TimeReset:
      type: object
      required: [partitionId, previousTime, time]
      properties:
        partitionId: {type: integer, format: int32}
        previousTime: {type: string, format: date-time}
        time: {type: string, format: date-time}
    StoredBackup:
      description: The response of GET /actuator/backups/{id}, and an item of GET /actuator/backups.
      type: object
      required: [backupId, state, details]
      properties:
        backupId: {type: integer, format: int64}
        state: {type: string}
        failureReason: {type: string}
        clusterId: {type: string}
        foreign: {type: boolean}
        details: {type: array, items: {$ref: '#/components/schemas/StoredBackupPart'}}
    StoredBackupPart:
      type: object
      required: [partitionId, state]
      properties:
        partitionId: {type: integer, format: int32}
        state: {type: string}
        failureReason: {type: string}
        createdAt: {type: string, format: date-time}
        lastUpdatedAt: {type: string, format: date-time}
        snapshotId: {type: string}
        checkpointPosition: {type: integer, format: int64}
        brokerId: {type: integer, format: int32}
        brokerVersion: {type: string}
        sizeInBytes: {type: integer, format: int64}
        newBytes: {type: integer, format: int64}
    SignInMethods:
      description: The response of GET /session.
      type: object
      required: [passwords, tokens, providers]
      properties:
        passwords: {type: boolean}
        tokens: {type: boolean}
        providers: {type: array, items: {$ref: '#/components/schemas/SignInProvider'}}
    SignInProvider:
      type: object
      required: [id, name, browsers, issuer, cliClientId, scope, parameters]
      properties:
        id: {type: string}
        name: {type: string}
        browsers: {type: boolean}
        issuer: {type: [string, 'null']}
        cliClientId: {type: [string, 'null']}
        parameters: {type: object, additionalProperties: {type: string}}
        scope: {type: array, items: {type: string}}
