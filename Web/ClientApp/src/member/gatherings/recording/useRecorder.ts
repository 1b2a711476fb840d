import { onUnmounted, ref, shallowRef } from 'vue'
import type { Clip } from '@/shared/api/wire'
import { isDenied, record, type Recording } from './recorder'

/** Record, listen, record again. Leaving the component releases the microphone and camera. */
export function useRecorder(limit: number, videoLimit = limit) {
  const kind = ref<Clip['kind']>('voice')
  const running = shallowRef<Recording>()
  const made = shallowRef<{ blob: Blob; url: string }>()
  const seconds = ref(0)
  /** It has stopped, but a long recording takes some seconds to convert. */
  const converting = ref(false)
  /** The key of a sentence. */
  const fault = ref<string>()
  let timer: ReturnType<typeof setInterval> | undefined
  let turn = 0

  function drop() {
    turn++
    converting.value = false
    clearInterval(timer)
    running.value?.stop()
    if (made.value) URL.revokeObjectURL(made.value.url)
    running.value = made.value = fault.value = undefined
  }

  /** Shows a finished recording, which may also come from the camera or from storage. */
  function take(blob: Blob) {
    drop()
    kind.value = blob.type.startsWith('video/') ? 'video' : 'voice'
    made.value = { blob, url: URL.createObjectURL(blob) }
  }

  async function start(next: Clip['kind']) {
    drop()
    const mine = turn
    kind.value = next
    seconds.value = 0
    try {
      const recording = await record(next, next === 'video' ? videoLimit : limit)
      if (mine === turn) {
        running.value = recording
        timer = setInterval(
          () => (recording.stream.active ? seconds.value++ : (converting.value = true)),
          1_000,
        )
      } else recording.stop()
      const result = await recording.done
      if (mine !== turn) return
      take(result.blob)
      seconds.value = result.seconds
    } catch (error) {
      if (mine !== turn) return
      drop()
      fault.value = isDenied(error) ? 'room.recordDenied' : 'room.recordFailed'
    }
  }

  onUnmounted(drop)
  return { kind, running, converting, made, seconds, fault, start, take, drop }
}
