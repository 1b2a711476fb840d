import { onBeforeUnmount, ref, watch, type Ref } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import { tabStorage } from '@/shared/storage'
import { readStretch, type Stretch } from './stretch'

/**
 * Plays a replay stretch by stretch through one audio element, which keeps the pitch at any speed. No sound is fetched
 * before the first tap, because fetching counts toward 补学.
 */
export function usePlayback(id: string, length: number, element: Ref<HTMLAudioElement | undefined>) {
  const kept = `hub.replay.${id}.${length}`
  const position = ref(Number(tabStorage.getItem(kept)) % length)
  watch(position, (now) => tabStorage.setItem(kept, `${now}`))
  const speed = ref(1)
  const state = ref<'paused' | 'loading' | 'playing'>('paused')
  const refusal = ref<Refusal>()
  let current: Stretch | undefined
  let ahead: { from: number; stretch: Promise<Stretch | undefined> } | undefined
  /** Rises with each tap, so that an answer to an earlier one is dropped. */
  let turn = 0

  function show(audio: HTMLAudioElement, stretch: Stretch) {
    URL.revokeObjectURL(audio.src)
    audio.src = URL.createObjectURL(stretch.wave)
    current = stretch
    const from = stretch.to
    ahead =
      from < length ? { from, stretch: readStretch(id, from, length).catch(() => undefined) } : undefined
  }

  async function play() {
    const audio = element.value!
    const own = ++turn
    const from = (position.value = position.value < length ? position.value : 0)
    state.value = 'loading'
    refusal.value = undefined
    // WebKit lets an element play later only if a tap has loaded it.
    if (!current) audio.load()
    try {
      if (current && current.from <= from && from < current.to)
        audio.currentTime = (from - current.from) / 1_000
      else {
        audio.pause()
        const stretch =
          (ahead?.from === from && (await ahead.stretch)) || (await readStretch(id, from, length))
        if (own !== turn) return
        show(audio, stretch)
      }
      await audio.play()
      if (own === turn) state.value = 'playing'
    } catch (error) {
      if (own !== turn) return
      state.value = 'paused'
      // The browser wants another tap.
      if ((error as Error).name !== 'NotAllowedError') refusal.value = refusalOf(error)
    }
  }

  function pause() {
    turn++
    state.value = 'paused'
    element.value?.pause()
  }

  function seek(to: number) {
    position.value = Math.max(0, Math.min(length, Math.round(to)))
    if (position.value === length) pause()
    else if (state.value !== 'paused') void play()
  }

  /** The element's own, which a headset or a phone call causes too. */
  const events = {
    timeupdate() {
      if (state.value === 'playing' && element.value)
        position.value = Math.round(current!.from + element.value.currentTime * 1_000)
    },
    ended: () => state.value === 'playing' && seek(current!.to),
    pause: () => state.value === 'playing' && !element.value?.ended && pause(),
    play: () => state.value === 'paused' && element.value?.paused === false && play(),
  }

  watch(speed, (rate) => Object.assign(element.value!, { defaultPlaybackRate: rate, playbackRate: rate }))
  onBeforeUnmount(() => {
    pause()
    URL.revokeObjectURL(element.value!.src)
  })
  return { position, speed, state, refusal, events, play, pause, seek }
}
