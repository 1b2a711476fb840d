// A room as one writes it with ws: every message is encoded once and sent to each socket. Nothing is stored.
import { readFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import { WebSocketServer } from 'ws'

let seq = 0
const [cert, key] = process.argv.slice(2).map((file) => readFileSync(file))
const listener = cert ? https.createServer({ cert, key }) : http.createServer()
const server = new WebSocketServer({ server: listener, perMessageDeflate: false })
listener.listen(0, '127.0.0.1', () =>
  console.log(`listening on ${cert ? 'https' : 'http'}://127.0.0.1:${listener.address().port}`),
)
server.on('connection', (socket) => {
  socket.on('error', () => {})
  socket.on('message', (data) => {
    const { id, text } = JSON.parse(data)
    const frame = Buffer.from(
      JSON.stringify({ s: ++seq, k: 'message', at: 1_700_000_000_000, by: 'm-bench1', name: '成员1', id, text }),
    )
    for (const client of server.clients) if (client.readyState === 1) client.send(frame, { binary: false })
    socket.send(JSON.stringify({ ack: id }))
  })
})
