let context: AudioContext | undefined

/** The page's one way to its loudspeaker, at the rate of Opus. Call it during a tap: before one, browsers play nothing. */
export function wakeAudio(): AudioContext {
  const Context = window.AudioContext ?? (window as { webkitAudioContext?: never }).webkitAudioContext
  context ??= new Context({ sampleRate: 48_000 })
  context.resume().catch(() => undefined)
  return context
}

/** WebKit remembers no earlier tap, so the one that leads into a room has to unlock the sound. It stays unlocked. */
export function unlockAudio(): void {
  if ('GestureEvent' in window && !context) void wakeAudio().suspend()
}

const claims: string[] = []

/**
 * Tells WebKit what the sound is for, until the returned function is called; the last claim holds. With `playback` an iPhone
 * plays although its ringer is off, but allows no microphone.
 */
export function claimAudio(type: 'playback' | 'play-and-record'): () => void {
  const session = (navigator as { audioSession?: { type: string } }).audioSession
  const tell = () => session && (session.type = claims.at(-1) ?? 'auto')
  claims.push(type)
  tell()
  return () => {
    claims.splice(claims.lastIndexOf(type), 1)
    tell()
  }
}
