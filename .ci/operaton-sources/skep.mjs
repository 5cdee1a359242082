// Drives Skep by its REST API, with the same words as operaton.mjs.
import {json} from './http.mjs'

export class Skep {
  constructor(address) {
    this.api = `${address}/v2`
  }

  post = (path, body = {}) => json('POST', this.api + path, body)
  pin = (timestamp) => json('PUT', `${this.api}/clock`, {timestamp})
  instance = (key, businessId) => new Instance(this, key, businessId)

  async document({documentId, metadata}) {
    const bytes = await (await fetch(`${this.api}/documents/${documentId}`)).arrayBuffer()
    return {document: metadata.fileName, type: metadata.contentType, base64: Buffer.from(bytes).toString('base64')}
  }
}

/** Each element of an export, with the variables that it sees. Operaton has no type variables, and no lists of completed items. */
function elements(element, outer = {}) {
  const own = Object.entries(element.variables ?? {}).filter(([name]) => !/__type$|^_completed_/.test(name))
  const sees = {...outer, ...Object.fromEntries(own)}
  return [{...element, sees}, ...(element.children ?? []).flatMap((child) => elements(child, sees)),
    ...(element.called ? elements(element.called) : [])]
}

/** A root instance, with those that it has called. */
class Instance {
  constructor(engine, key, businessId) {
    Object.assign(this, {engine, key, businessId})
  }

  async elements() {
    try {
      return elements(await json('GET', `${this.engine.api}/process-instances/${this.key}/export`))
    } catch (error) {
      if (error.status === 404) return []
      throw error
    }
  }

  async state() {
    const all = await this.elements()
    if (!all.length) return {ended: (await json('GET', `${this.engine.api}/process-instances/${this.key}`)).state === 'COMPLETED'}
    const work = await Promise.all(all.filter((each) => each.job || each.userTask).map(async ({elementId, job, userTask, sees}) => ({
      element: elementId,
      sees: await this.withDocuments(sees),
      ...(userTask ? {person: person(userTask)} : {type: job.type, retries: job.retries}),
      handle: userTask ? `/user-tasks/${userTask.id}` : `/jobs/${job.id}`,
    })))
    return {
      work,
      timers: all.flatMap((each) => each.timers ?? []).map((timer) => new Date(timer.dueAt).toISOString()),
      incidents: all.flatMap((each) => [...each.incidents ?? [], ...each.job?.incident ? [each.job.incident] : []]).map((each) => each.message),
      suspended: all.filter((each) => each.suspended).length,
    }
  }

  async withDocuments(variables) {
    return Object.fromEntries(await Promise.all(Object.entries(variables).map(async ([name, value]) =>
      [name, value?.documentId ? await this.engine.document(value) : value])))
  }

  complete = ({handle}) => this.engine.post(`${handle}/completion`)

  async mend() {
    for (const {job, incidents = []} of await this.elements()) {
      if (job?.incident) await json('PATCH', `${this.engine.api}/jobs/${job.id}`, {changeset: {retries: 1}})
      for (const {id} of job?.incident ? [job.incident] : incidents) await this.engine.post(`/incidents/${id}/resolution`)
    }
  }

  async resume() {
    for (const {id, suspended} of await this.elements()) if (suspended) await this.engine.post(`/process-instances/${id}/resumption`)
  }

  set = (variables) => json('PUT', `${this.engine.api}/element-instances/${this.key}/variables`, {variables})
  send = (name) => this.engine.post('/messages/publication', {name, correlationKey: this.businessId, timeToLive: 60_000})
  signal = (signalName) => this.engine.post('/signals/broadcast', {signalName})
}

function person({assignee = null, candidateGroups = [], candidateUsers = [], dueDate, followUpDate, priority = 50}) {
  const time = (text) => text ? Date.parse(text) : null
  return {assignee, groups: candidateGroups.sort(), users: candidateUsers.sort(), due: time(dueDate), followUp: time(followUpDate), priority}
}
