// A customer of the example application, and the check of what it has stored.
import assert from 'node:assert/strict'
import {execFile} from 'node:child_process'
import {promisify} from 'node:util'
import {json} from '../operaton-sources/http.mjs'
import {until} from './servers.mjs'

export const SMALL = 20
export const LARGE = 500
export const OVER_LIMIT = 20_000
/** The lines of each order. A total tells which of them it includes. */
const QUANTITIES = [1, 2, 4, 8]

/** The ports of the copies of the application. A request that gets no result is repeated, at any of them. */
export const ports = [8081]

async function request(method, path) {
  const port = ports[Math.floor(Math.random() * ports.length)]
  try {
    const response = await fetch(`http://127.0.0.1:${port}/orders/${path}`, {method, signal: AbortSignal.timeout(60_000)})
    return {status: response.status, text: await response.text()}
  } catch {
    return {status: 0}
  }
}

const put = (path, status = 200) => until(`${status} for PUT ${path}`, async () => (await request('PUT', path)).status === status)
const reaches = ({id}, type) => until(`${type} of ${id}`, async () => (await request('GET', `${id}/events`)).text?.includes(`"${type}"`))

export async function place(order) {
  await put(`${order.id}?amount=${order.amount}&quantities=${QUANTITIES}`, order.amount === OVER_LIMIT ? 422 : 200)
  if (order.amount !== OVER_LIMIT) await reaches(order, order.amount === LARGE ? 'SALES_NOTIFIED' : 'INVOICED')
}

export async function approve(order) {
  if (order.amount !== LARGE) return
  await put(`${order.id}/approval?user=ada`)
  await reaches(order, 'INVOICED')
}

/** Approves the order if necessary, and pays it. */
export async function finish(order) {
  if (order.amount === OVER_LIMIT) return
  await approve(order)
  await put(`${order.id}/payment?payer=bea`)
  await reaches(order, 'CLOSED')
}

const sql = (statement) => promisify(execFile)(process.env.PSQL,
  ['-h', '127.0.0.1', '-U', 'shop', '-d', 'postgres', '-Atc', statement], {maxBuffer: 1 << 30})

export async function rows(query) {
  return JSON.parse((await sql(`select coalesce(json_agg(q), '[]') from (${query}) q`)).stdout)
}

async function search(resource, filter) {
  const items = []
  for (let after; ;) {
    const found = await json('POST', `http://127.0.0.1:8080/v2/${resource}/search`, {filter, page: {limit: 1000, after}})
    if (!found.items.length) return items
    items.push(...found.items)
    after = found.page.endCursor
  }
}

/** Records which copy of the application writes each event. */
export const recordWriters = () => sql("alter table order_event add writer text default current_setting('application_name')")

async function countLoops(condition) {
  return (await rows(`select 1 from order_event where type in ('PICKED', 'PACKED') group by order_id, type having ${condition}`)).length
}

/** Counts the parallel loops whose items were run by both copies. */
export const sharedLoops = () => countLoops('count(distinct writer) > 1')
export const unfinishedLoops = () => countLoops(`count(*) < ${QUANTITIES.length}`)

/** The rows of a loop, and its variables at its end, if each line has run once and has seen the results of all before it. */
function loop(events, type) {
  const actual = events.filter((event) => event.type === type).map((event) => Number(event.detail.match(/\d+/)[0]))
  const lines = QUANTITIES.toSorted((one, other) => actual.indexOf(one) - actual.indexOf(other))
  let total = 0
  const rows = lines.map((quantity) => `${type} quantity ${quantity}, total ${total += quantity}`)
  return {rows, variables: `[${lines.join(', ')}] = ${total}`}
}

function expectedEvents({amount}, events) {
  const [picked, packed] = [loop(events, 'PICKED'), loop(events, 'PACKED')]
  return [
    `RESERVED amount ${amount}`, ...picked.rows,
    ...amount === LARGE ? ['SALES_NOTIFIED Approve order', 'APPROVED ada'] : [],
    `INVOICED amount ${amount}`, 'PAID bea', ...packed.rows,
    `SHIPPED reserved TIME, paid by bea, picked ${picked.variables}, packed ${packed.variables}`,
    `CLOSED invoice ${events.find((event) => event.type === 'INVOICED')?.id}`,
  ]
}

/** Each accepted order has its rows once and one completed instance, and there are no other rows or instances. */
export async function verify(orders) {
  const accepted = orders.filter((order) => order.amount !== OVER_LIMIT)
  const ids = (some) => some.map((each) => each.id).sort()
  await until('all instances to end', async () => !(await search('process-instances', {state: 'ACTIVE'})).length, 180)
  await until('the outbox to be empty', async () => !(await rows("select 1 from skep_outbox where status = 'PENDING'")).length, 180)

  assert.deepEqual(await rows("select http_path, outcome from skep_outbox where status in ('REJECTED', 'IN_DOUBT')"), [], 'rejected commands')
  assert.deepEqual(ids(await rows('select id from purchase_order')), ids(accepted), 'the orders')
  const instances = await search('process-instances', {})
  assert.deepEqual(instances.map((each) => `${each.businessId} ${each.state}`).sort(),
    accepted.filter((order) => !order.endedOnCamunda).map((order) => `${order.id} COMPLETED`).sort(), 'the instances')
  assert.deepEqual(await search('incidents', {}), [], 'the incidents')

  const events = await rows('select id, order_id, type, detail from order_event order by id')
  assert.deepEqual([...new Set(events.map((event) => event.order_id))].sort(), ids(accepted), 'the orders with events')
  for (const order of accepted) {
    const own = events.filter((event) => event.order_id === order.id)
    const actual = own.map((event) => `${event.type} ${event.detail.replace(/\d{4}-\S+Z/, 'TIME')}`)
    assert.deepEqual({[order.id]: actual}, {[order.id]: expectedEvents(order, own)})
  }
  return `${accepted.length} orders, ${orders.length - accepted.length} rolled back, ${events.length} event rows, ${instances.length} instances`
}
