// Stands between the importer and the engine.
import {createServer} from 'node:http'

/** Passes requests on. `answers` has those to GET by their paths, `changes` all other requests. */
export async function watch(engine) {
  const answers = {}
  const changes = []
  const server = createServer(async (request, response) => {
    const {method, url, headers: {accept}} = request
    if (method !== 'GET') {
      changes.push(`${method} ${url}`)
      return response.writeHead(405).end()
    }
    const answer = await fetch(engine + url, {headers: {accept}})
    const bytes = Buffer.from(await answer.arrayBuffer())
    answers[url] = {status: answer.status, ...url.endsWith('/data') ? {base64: bytes.toString('base64')} : {json: JSON.parse(bytes)}}
    response.writeHead(answer.status).end(bytes)
  })
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening))
  server.unref()
  return {address: `http://127.0.0.1:${server.address().port}`, answers, changes}
}
