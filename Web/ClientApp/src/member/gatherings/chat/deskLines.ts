import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  chat: { list: '/org/chats' },
}

export const zh = {
  chat: {
    one: '{title}的群聊有一条消息等你处理',
    many: '群聊中有 {n} 条消息等你处理',
    act: '去处理',
    line: '只显示被举报或申诉的那一条',
  },
}

export const en: typeof zh = {
  chat: {
    one: 'A message in the chat of {title} waits for you',
    many: '{n} messages in chats wait for you',
    act: 'Decide',
    line: 'Only that one message is shown',
  },
}
