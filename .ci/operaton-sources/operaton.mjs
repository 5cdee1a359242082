// Drives Operaton or Camunda 7 by its REST API.
import {json} from './http.mjs'

const typed = (variables) => Object.fromEntries(Object.entries(variables).map(([name, value]) =>
  [name, value?.type ? value : {value}]))

export class Operaton {
  constructor(address) {
    this.address = address
    this.api = `${address}/engine-rest`
  }

  get = (path) => json('GET', this.api + path)
  post = (path, body = {}) => json('POST', this.api + path, body)
  put = (path, body) => json('PUT', this.api + path, body)
  delete = (id) => json('DELETE', `${this.api}/process-instance/${id}`)
  pin = (ms) => json('POST', `${this.address}/clock?${ms}`)

  deploy(files) {
    const form = new FormData()
    for (const [name, text] of files) form.append(name, new Blob([text]), name)
    return this.post('/deployment/create', form)
  }

  /** Starts the first version. */
  async start(process, businessKey, variables = {}) {
    const [first] = await this.get(`/process-definition?key=${process}&version=1`)
    const {id} = await this.post(`/process-definition/${first.id}/start`, {businessKey, variables: typed(variables)})
    return new Instance(this, id, businessKey)
  }
}

/** A root instance, with those that it has called. */
class Instance {
  constructor(engine, id, businessKey) {
    Object.assign(this, {engine, id, businessKey})
  }

  async ids(id = this.id) {
    const called = await this.engine.get(`/process-instance?superProcessInstance=${id}`)
    return [id, ...(await Promise.all(called.map((each) => this.ids(each.id)))).flat()]
  }

  async all(path, more = '', ids) {
    ids ??= await this.ids()
    return (await Promise.all(ids.map((id) => this.engine.get(`${path}?processInstanceId=${id}${more}`)))).flat()
  }

  /** External and user tasks, each with the variables that it sees. */
  async work(ids) {
    const [tasks, people] = await Promise.all([this.all('/external-task', '', ids), this.all('/task', '', ids)])
    return Promise.all([
      // This route takes any execution. A task that nobody has failed has no retries, and 3 in Skep.
      ...tasks.map(async (task) => ({element: task.activityId, sees: await this.seenAt(`/process-instance/${task.executionId}`),
        type: task.topicName, retries: task.retries ?? 3, handle: task})),
      ...people.map(async (task) => ({element: task.taskDefinitionKey, sees: await this.seenAt(`/task/${task.id}`),
        person: await this.person(task), handle: task}))])
  }

  /** As the converter has them: without the counts of a multi-instance, and with items counted from 1. */
  async seenAt(path) {
    const all = Object.entries(await this.engine.get(`${path}/variables?deserializeValues=false`))
    return Object.fromEntries(await Promise.all(all.filter(([name]) => !name.startsWith('nrOf')).map(async ([name, {value, valueInfo}]) =>
      [name, name === 'loopCounter' ? value + 1
        : valueInfo.objectTypeName === 'java.util.ArrayList' ? (await this.engine.get(`${path}/variables/${name}`)).value : value])))
  }

  async person({id, assignee, due, followUp, priority}) {
    const links = await this.engine.get(`/task/${id}/identity-links?type=candidate`)
    const named = (field) => links.map((link) => link[field]).filter(Boolean).sort()
    return {assignee, groups: named('groupId'), users: named('userId'), due: due && Date.parse(due), followUp: followUp && Date.parse(followUp), priority}
  }

  async state() {
    const ids = await this.ids()
    const running = await this.engine.get(`/process-instance?processInstanceIds=${ids}`)
    if (!running.length) return {ended: true}
    const [work, timers, incidents] = await Promise.all([this.work(ids), this.all('/job', '&timers=true', ids), this.all('/incident', '', ids)])
    return {
      work,
      timers: timers.map((job) => new Date(job.dueDate).toISOString()),
      incidents: incidents.filter((each) => each.causeIncidentId === each.id).map((each) => each.incidentMessage),
      suspended: running.filter((each) => each.suspended).length,
    }
  }

  async complete(work) {
    if (work.person) return this.engine.post(`/task/${work.handle.id}/complete`)
    await this.lock(work)
    return this.engine.post(`/external-task/${work.handle.id}/complete`, {workerId: 'worker'})
  }

  lock = ({handle}) => this.engine.post(`/external-task/${handle.id}/lock`, {workerId: 'worker', lockDuration: 60_000})

  async fail(work, failure) {
    await this.lock(work)
    await this.engine.post(`/external-task/${work.handle.id}/failure`, {workerId: 'worker', ...failure})
  }

  async at(element, item) {
    const found = (await this.work()).find((each) => each.element === element && (!item || each.sees.item === item))
    if (!found) throw new Error(`Expected a task at ${element} of ${this.businessKey}, but there is none`)
    return found
  }

  finish = async (element, item) => this.complete(await this.at(element, item))

  /** Runs the asynchronous continuations that have retries, and the timers that are due. */
  async settle() {
    for (let jobs; (jobs = await this.all('/job', '&executable=true&active=true')).length;) await this.engine.post(`/job/${jobs[0].id}/execute`)
  }

  async mend() {
    for (const {incidentType, configuration} of await this.all('/incident')) {
      if (incidentType === 'failedJob' && configuration) await this.engine.put(`/job/${configuration}/retries`, {retries: 1})
      if (incidentType === 'failedExternalTask' && configuration) await this.engine.put(`/external-task/${configuration}/retries`, {retries: 1})
    }
  }

  set = (variables) => this.engine.post(`/process-instance/${this.id}/variables`, {modifications: typed(variables)})
  send = (messageName) => this.engine.post('/message', {messageName, businessKey: this.businessKey})
  signal = (name) => this.engine.post('/signal', {name})
  suspend = (id = this.id, suspended = true) => this.engine.put(`/process-instance/${id}/suspended`, {suspended})
  resume = async () => Promise.all((await this.ids()).map((id) => this.suspend(id, false)))
}
