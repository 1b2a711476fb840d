/**
 * Unless a microphone says that it cancels the echo of `all` sound, Chromium may know only of sound that came over WebRTC
 * (crbug.com/687574). Other browsers cancel whatever they play.
 */
export function needsEchoPath(microphone: MediaStreamTrack): boolean {
  const scope: unknown = microphone.getSettings().echoCancellation
  return scope !== 'all' && navigator.userAgent.includes('Chrome/') && 'RTCPeerConnection' in window
}

/** Plays `source` through a WebRTC connection inside the page, as soon as that stands. Returns what undoes it. */
export function playThroughPeer(source: AudioNode, context: AudioContext): () => void {
  const inlet = context.createMediaStreamDestination()
  const [near, far] = [new RTCPeerConnection(), new RTCPeerConnection()]
  const element = new Audio()
  let isOver = false

  near.onicecandidate = ({ candidate }) => candidate && far.addIceCandidate(candidate).catch(() => undefined)
  far.onicecandidate = ({ candidate }) => candidate && near.addIceCandidate(candidate).catch(() => undefined)
  far.ontrack = ({ streams }) => (element.srcObject = streams[0]!)
  far.onconnectionstatechange = async () => {
    const stands =
      far.connectionState === 'connected' &&
      (await element.play().then(
        () => true,
        () => false,
      ))
    if (!isOver) route(stands ? inlet : context.destination)
  }
  function route(to: AudioNode) {
    source.disconnect()
    source.connect(to)
  }
  async function connect() {
    near.addTrack(inlet.stream.getAudioTracks()[0]!, inlet.stream)
    const offer = await near.createOffer()
    await Promise.all([near.setLocalDescription(offer), far.setRemoteDescription(offer)])
    const answer = await far.createAnswer()
    await Promise.all([far.setLocalDescription(answer), near.setRemoteDescription(answer)])
  }
  // Where WebRTC is forbidden, the sound keeps its usual way.
  connect().catch(() => undefined)

  return () => {
    isOver = true
    route(context.destination)
    element.srcObject = null
    near.close()
    far.close()
  }
}
