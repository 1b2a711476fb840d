import { get, post } from '@/shared/api/http'
import type { Message } from '@/shared/api/wire'
import { isChat } from '@/shared/live/ids'

export type { ChatFile, ChatWorkItemView as ChatWorkItem, ChatView } from '@/shared/api/schema'

export const readChats = () => get('/api/chats')
export const readFiles = (id: string, before?: number) => get('/api/chats/{id}/files', { id, before })
export const readFlags = (id: string) => get('/api/chats/{id}/flags', { id })
export const readMentionable = (id: string) =>
  isChat(id) ? get('/api/chats/{id}/mentionable', { id }) : get('/api/gatherings/{id}/mentionable', { id })
export const readMatters = () => get('/api/chats/matters')
/** `stands`: the message stays, or is shown again. */
export const judge = (id: string, seq: number, stands: boolean, reason?: string) =>
  post('/api/chats/{id}/judge', { seq, stands, reason }, { id })

/** What a message says on a list; without words, what it is. */
export const saying = (it: Pick<Message, 'text' | 'clip' | 'file'>, t: (key: string) => string) =>
  it.text || it.file?.name || t(it.clip ? `room.${it.clip.kind}` : 'room.picture')
