// A customer of the example application, and the check of what it has stored.
import assert from 'node:assert/strict'
import {execFile} from 'node:child_process'
import {promisify} from 'node:util'
import {json} from '../operaton-sources/http.mjs'
import {until} from './servers.mjs'

export const SMALL = 20
export const LARGE = 500
export const OVER_LIMIT = 20_000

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
  await put(`${order.id}?amount=${order.amount}`, order.amount === OVER_LIMIT ? 422 : 200)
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

export async function rows(query) {
  const {stdout} = await promisify(execFile)(process.env.PSQL,
    ['-h', '127.0.0.1', '-U', 'shop', '-d', 'postgres', '-Atc', `select coalesce(json_agg(q), '[]') from (${query}) q`], {maxBuffer: 1 << 30})
  return JSON.parse(stdout)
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
  const invoices = new Map(events.filter((event) => event.type === 'INVOICED').map((event) => [event.order_id, event.id]))
  const expected = accepted.flatMap(({id, amount}) => [
    `RESERVED amount ${amount}`,
    ...amount === LARGE ? ['SALES_NOTIFIED Approve order', 'APPROVED ada'] : [],
    `INVOICED amount ${amount}`, 'PAID bea', 'SHIPPED reserved TIME, paid by bea', `CLOSED invoice ${invoices.get(id)}`,
  ].map((event) => [id, event]))
  const actual = events.map((event) => [event.order_id, `${event.type} ${event.detail.replace(/\d{4}-\S+Z/, 'TIME')}`])
  const byOrder = (all) => all.toSorted(([one], [other]) => one.localeCompare(other)).map((each) => each.join(' '))
  assert.deepEqual(byOrder(actual), byOrder(expected), 'the events')
  return `${accepted.length} orders, ${orders.length - accepted.length} rolled back, ${events.length} event rows, ${instances.length} instances`
}
