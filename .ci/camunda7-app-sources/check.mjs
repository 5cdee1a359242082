// The steps of .ci/camunda7-app. The argument is its working directory.
import {execFileSync} from 'node:child_process'
import {existsSync} from 'node:fs'
import {setTimeout as sleep} from 'node:timers/promises'
import {Server, until} from './servers.mjs'
import {LARGE, OVER_LIMIT, SMALL, approve, finish, place, ports, recordWriters, rows, sharedLoops, unfinishedLoops, verify} from './shop.mjs'

const work = process.argv[2]
const {JAVA, SKEP, KILLS = 3, MINUTES = Infinity, FIRST_SEED = 1, SEED = FIRST_SEED % 1e9} = process.env
const began = Date.now()
const report = (text) => console.log(`${String(Math.round((Date.now() - began) / 1000)).padStart(4)} s  ${text}`)

let state = Number(SEED) % 2147483646 + 1
const random = (bound) => (state = state * 48271 % 2147483647) % bound

const isLong = KILLS > 5
/** In a long run, the first start of a program writes an AOT cache when it stops, which speeds up its restarts. */
function cache(name) {
  const file = `${work}/${name}.aot`
  return isLong ? [`-XX:AOTCache${existsSync(file) ? '' : 'Output'}=${file}`] : []
}
// Users run the executable jar. Only an unpacked one can have the cache.
const jarOf = (name, engine) => `${name === 'application' && !isLong ? 'examples/camunda7-app/target' : `${work}/${engine}`}/shop-${engine}.jar`
const application = (name, engine, port) => new Server(name, `${work}/${name}.log`, `http://127.0.0.1:${port}/orders/none/events`, () => ({
  line: [JAVA, '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx300m', '-Dspring.backgroundpreinitializer.ignore=true',
    ...engine === 'skep' ? cache('application') : [], '-jar', jarOf(name, engine),
    `--server.port=${port}`, `--spring.profiles.active=${engine}`, `--spring.datasource.hikari.data-source-properties.ApplicationName=${name}`,
    // With fewer threads than an order has lines, one poll does not take all items of a loop.
    '--skep.camunda7.threads=2',
    // The jobs and the commands of a killed copy are taken over after these times.
    '--skep.camunda7.lock-duration=5s', '--skep.client.request-timeout=5s'],
}))
const broker = new Server('broker', `${work}/broker.log`, 'http://127.0.0.1:9600/ready', () => ({
  line: [SKEP, 'broker', '--zeebe.broker.network.host=127.0.0.1', `--zeebe.broker.data.directory=${work}/data`, '--zeebe.broker.cluster.partitionsCount=2'],
  env: {JAVA_OPTS: [process.env.JAVA_OPTS, ...cache('broker')].join(' ')},
}))

const orders = []
function newOrder(amount, more) {
  orders.push({id: `order-${orders.length + 1}`, amount, ...more})
  return orders.at(-1)
}

// ---- on Camunda 7

await until('PostgreSQL to start', () => rows('select 1').catch(() => false))
const embedded = application('embedded', 'camunda7', 8081)
await Promise.all([embedded.start(), broker.start()])
for (const amount of [SMALL, LARGE, OVER_LIMIT]) {
  const order = newOrder(amount, {endedOnCamunda: true})
  await place(order)
  await finish(order)
}
const moved = [SMALL, SMALL, LARGE, LARGE, LARGE, LARGE].map((amount) => newOrder(amount))
await Promise.all(moved.map(place))
await Promise.all(moved.slice(-2).map(approve))
report('On Camunda 7, 2 orders have ended, 2 wait for approval, and 4 for their payment')

// ---- the move

execFileSync(SKEP, ['instance', 'import', '--from', 'camunda7', 'http://127.0.0.1:8081/engine-rest', '--starter', '--suspend-source', '--no-progress'],
  {stdio: 'inherit'})
await embedded.stop('SIGKILL')
// A new column would invalidate the prepared statements of a running application.
await recordWriters()
const first = application('application', 'skep', 8081)
await first.start()
const fresh = [SMALL, LARGE, OVER_LIMIT].map((amount) => newOrder(amount))
await Promise.all(fresh.map(place))
await Promise.all([...moved, ...fresh].map(finish))
report(`On Skep, the imported and the new orders have ended: ${await verify(orders)}`)

// ---- two copies

if (isLong) await Promise.all([first, broker].map((server) => server.stop('SIGTERM')))
const servers = [first, application('worker', 'skep', 8082), broker]
await Promise.all(servers.filter((server) => !server.isReady).map((server) => server.start()))
ports.push(8082)

/** Places a few orders, and resolves when they have ended. */
const shop = () => Promise.all([SMALL, LARGE, OVER_LIMIT].map(async (amount) => {
  const order = newOrder(amount)
  await place(order)
  await finish(order)
}))

await until('both copies to run items of one loop', () => shop().then(sharedLoops))

// ---- the kills

const deadline = began + MINUTES * 60_000
const kills = new Map(servers.map((server) => [server, 0]))
let killCount = 0
let killsInLoop = 0

async function kill(victim) {
  await victim.stop('SIGKILL')
  kills.set(victim, kills.get(victim) + 1)
  if (await unfinishedLoops()) killsInLoop++
  report(`Kill ${++killCount}: ${victim.name}, after ${orders.length} orders`)
  await victim.start()
}

/**
 * Kills servers until the total is reached, lets the orders end, and checks the result. Orders are placed only just before a kill,
 * which then follows one of their steps. Earlier orders may still be recovering.
 */
async function round(total) {
  const pending = []
  while (killCount < total && Date.now() < deadline) {
    const step = ['RESERVED', 'PICKED', 'PICKED', 'INVOICED', 'PAID', 'PACKED', 'PACKED'][random(7)]
    const [{id}] = await rows('select max(id) as id from order_event')
    pending.push(shop())
    await until(`a new event ${step}`, async () => (await rows(`select 1 from order_event where id > ${id} and type = '${step}'`)).length, 600, 50)
    await sleep(random(100))
    // The first three kills hit one server each. Later, one time in four, a second server fails while the first is down.
    const index = killCount < servers.length ? killCount : random(servers.length)
    const isDouble = killCount >= servers.length && killCount + 1 < total && random(4) === 0
    const second = servers[(index + 1 + random(2)) % servers.length]
    await Promise.all([kill(servers[index]), isDouble && sleep(random(1000)).then(() => kill(second))])
  }
  await Promise.all(pending)
  const victims = [...kills].map(([{name}, count]) => `${name} ${count}`).join(', ')
  report(`After ${killCount} kills (${victims}; ${killsInLoop} during a loop): ${await verify(orders)}, ${await sharedLoops()} loops run by both copies`)
}

report(`Killing with SEED=${SEED}`)
for (const total of [Math.min(KILLS, servers.length), KILLS]) if (killCount < total) await round(total)
process.exit(0)
