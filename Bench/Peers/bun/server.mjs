// A room on the publish and subscribe of uWebSockets, which Bun has built in. Nothing is stored.
const [cert, key] = Bun.argv.slice(2).map((file) => Bun.file(file))
let seq = 0
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  tls: cert && { cert, key },
  fetch: (request) => (server.upgrade(request) ? undefined : new Response(null, { status: 400 })),
  websocket: {
    open: (socket) => socket.subscribe('room'),
    message(socket, data) {
      const { id, text } = JSON.parse(data)
      server.publish(
        'room',
        JSON.stringify({ s: ++seq, k: 'message', at: 1_700_000_000_000, by: 'm-bench1', name: '成员1', id, text }),
      )
      socket.send(JSON.stringify({ ack: id }))
    },
  },
})
console.log(`listening on ${server.url.origin}`)
