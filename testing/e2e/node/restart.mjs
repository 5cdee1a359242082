// Opens workers of Camunda's clients for Node once, and has them work off instances again and again: whenever a line comes in,
// until one says "end". Prints "done" each time. What they talk to may have been away in between.
// Usage: node restart.mjs HOST:PORT
import readline from 'node:readline'
import { Camunda8 } from '@camunda8/sdk'
import { ZBClient } from 'zeebe-node'

const address = process.argv[2] ?? '127.0.0.1:26500'
const [hostname, port] = address.split(':')

const sdk = new Camunda8({
  ZEEBE_GRPC_ADDRESS: `grpc://${address}`,
  CAMUNDA_OAUTH_DISABLED: true,
  zeebeGrpcSettings: { ZEEBE_CLIENT_LOG_LEVEL: 'NONE' },
}).getZeebeGrpcApiClient()
const old = new ZBClient({ hostname, port, useTLS: false, loglevel: 'NONE' })

const model = (id) => `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    targetNamespace="http://bpmn.io/schema/bpmn">
  <bpmn:process id="${id}" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="to-work" sourceRef="start" targetRef="work" />
    <bpmn:serviceTask id="work">
      <bpmn:extensionElements><zeebe:taskDefinition type="${id}" /></bpmn:extensionElements>
    </bpmn:serviceTask>
  </bpmn:process>
</bpmn:definitions>`

const kinds = ['sdk-worker', 'zeebe-node-worker']
/** @type {Map<string, Set<string>>} */
const done = new Map(kinds.map((id) => [id, new Set()]))
for (const id of kinds) await sdk.deployResource({ process: Buffer.from(model(id)), name: `${id}.bpmn` })

const work = (id) => ({
  taskType: id,
  timeout: 20_000,
  taskHandler: (job) => {
    done.get(id).add(job.processInstanceKey)
    return job.complete()
  },
})
sdk.createWorker(work('sdk-worker'))
old.createWorker(work('zeebe-node-worker'))

async function round() {
  for (const id of kinds) {
    const instances = []
    for (let i = 0; i < 5; i++) {
      const instance = await sdk.createProcessInstance({ bpmnProcessId: id, variables: {} })
      instances.push(instance.processInstanceKey)
    }
    const until = Date.now() + 60_000
    while (instances.some((key) => !done.get(id).has(key))) {
      if (Date.now() > until) throw new Error(`Expected the worker ${id} to go on within a minute`)
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
  }
  console.log('done')
}

await round()
for await (const line of readline.createInterface({ input: process.stdin })) {
  if (line === 'end') break
  await round()
}
process.exit(0)
