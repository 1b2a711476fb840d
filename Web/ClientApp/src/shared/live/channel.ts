import { deviceStorage } from '@/shared/storage'

/** What carries SignalR's messages, in order and whole: a WebSocket, or HTTP requests. */
export interface Channel {
  send(text: string): void
  close(): void
}
/** `heard` gets bytes only after the page has asked for sound. */
export type OpenChannel = (
  opened: () => void,
  heard: (data: string | ArrayBuffer) => void,
  ended: () => void,
) => Channel

/** A proxy may neither refuse a socket nor let anything through it. */
const FIRST_ANSWER_MS = 10_000

export const openSocket: OpenChannel = (opened, heard, ended) => {
  const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/hub`)
  const unanswered = setTimeout(ended, FIRST_ANSWER_MS)
  socket.binaryType = 'arraybuffer'
  socket.onopen = opened
  socket.onclose = ended
  socket.onmessage = ({ data }: MessageEvent<string | ArrayBuffer>) => {
    clearTimeout(unanswered)
    heard(data)
  }
  return {
    send: (text) => socket.send(text),
    close() {
      clearTimeout(unanswered)
      socket.onopen = socket.onmessage = null
      socket.close()
    },
  }
}

const POLLS = 'hub.polls'
/** Whether WebSocket last failed on this device, so that the next page does not wait for it again. */
export const prefersPolling = (): boolean => !!deviceStorage.getItem(POLLS)
export const preferPolling = (on: boolean): void =>
  on ? deviceStorage.setItem(POLLS, '1') : deviceStorage.removeItem(POLLS)
