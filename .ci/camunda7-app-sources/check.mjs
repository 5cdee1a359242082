// The steps of .ci/camunda7-app. The argument is its working directory.
import {execFileSync} from 'node:child_process'
import {existsSync} from 'node:fs'
import {setTimeout as sleep} from 'node:timers/promises'
import {Server, until} from './servers.mjs'
import {LARGE, OVER_LIMIT, SMALL, approve, finish, place, ports, rows, verify} from './shop.mjs'

const CUSTOMERS = 6
const work = process.argv[2]
const {JAVA, SKEP, KILLS = 3, MINUTES = Infinity, FIRST_SEED = Date.now(), SEED = FIRST_SEED % 1e9} = process.env
const began = Date.now()
const report = (text) => console.log(`${String(Math.round((Date.now() - began) / 1000)).padStart(4)} s  ${text}`)

let state = Number(SEED) % 2147483646 + 1
const random = (bound) => (state = state * 48271 % 2147483647) % bound

const isLong = KILLS > 10
// Users run the executable jar. Only an unpacked one can have the class archive that speeds up the restarts of a long run.
const jarOf = (name, engine) => `${name === 'application' && !isLong ? 'examples/camunda7-app/target' : `${work}/${engine}`}/shop-${engine}.jar`
const application = (name, engine, port, ...options) => new Server(name, `${work}/${name}.log`, `http://127.0.0.1:${port}/orders/none/events`,
  [JAVA, '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx300m', ...options, '-jar', jarOf(name, engine),
    `--server.port=${port}`, `--spring.profiles.active=${engine}`,
    // The jobs and the commands of a killed copy are taken over after these times.
    '--skep.camunda7.lock-duration=5s', '--skep.client.request-timeout=5s'])
const broker = new Server('broker', `${work}/broker.log`, 'http://127.0.0.1:9600/ready',
  [SKEP, 'broker', '--zeebe.broker.network.host=127.0.0.1', `--zeebe.broker.data.directory=${work}/data`, '--zeebe.broker.cluster.partitionsCount=2'])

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

execFileSync(SKEP, ['import', '--from', 'camunda7', 'http://127.0.0.1:8081/engine-rest', '--starter', '--suspend-source', '--no-progress'],
  {stdio: 'inherit'})
await embedded.stop('SIGKILL')
const archive = `${work}/classes.jsa`
const first = application('application', 'skep', 8081, ...isLong ? [`-XX:ArchiveClassesAtExit=${archive}`] : [])
await first.start()
const fresh = [SMALL, LARGE, OVER_LIMIT].map((amount) => newOrder(amount))
await Promise.all(fresh.map(place))
await Promise.all([...moved, ...fresh].map(finish))
report(`On Skep, the imported and the new orders have ended: ${await verify(orders)}`)

// ---- the kills

if (isLong) await first.stop('SIGTERM')
const shared = existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`] : []
const servers = [isLong ? application('application', 'skep', 8081, ...shared) : first, application('worker', 'skep', 8082, ...shared), broker]
await Promise.all(servers.filter((server) => !server.isReady).map((server) => server.start()))
ports.push(8082)

const deadline = began + MINUTES * 60_000
const kills = new Map(servers.map((server) => [server, 0]))
let killCount = 0
const lastRow = async () => (await rows('select max(id) as id from order_event'))[0].id

/** Kills a server that is ready while work is being done, and returns it. The first three kills hit one server each. */
async function killOne() {
  const [one, other] = servers
  await until('the broker and a copy of the application', () => broker.isReady && (one.isReady || other.isReady))
  const victim = servers[killCount < servers.length ? killCount : random(servers.length)]
  await until(`${victim.name} to be ready`, () => victim.isReady)
  const before = await lastRow()
  await until('the orders to progress', async () => await lastRow() > before)
  await sleep(random(1000))
  await victim.stop('SIGKILL')
  kills.set(victim, kills.get(victim) + 1)
  report(`Kill ${++killCount}: ${victim.name}, after ${orders.length} orders`)
  return victim
}

/** Places orders until the total of kills is reached, lets them end, and checks the result. */
async function round(total) {
  let isKilling = true
  const pending = Array.from({length: CUSTOMERS}, async () => {
    while (isKilling) {
      const order = newOrder([SMALL, SMALL, LARGE, LARGE, OVER_LIMIT][orders.length % 5])
      await place(order)
      await finish(order)
    }
  })
  while (killCount < total && Date.now() < deadline) pending.push((await killOne()).start())
  isKilling = false
  await Promise.all(pending)
  report(`After ${killCount} kills (${[...kills].map(([{name}, count]) => `${name} ${count}`).join(', ')}): ${await verify(orders)}`)
}

report(`Killing with SEED=${SEED}`)
for (const total of [Math.min(KILLS, servers.length), KILLS]) if (killCount < total) await round(total)
process.exit(0)
