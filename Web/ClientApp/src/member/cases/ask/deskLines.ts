import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  consultation: { list: '/desk', page: (id) => `/desk/${id}` },
}

export const zh = {
  consultation: {
    named: '{name}问：{title}',
    one: '有人问：{title}',
    many: '{n} 个提问等答复',
    act: '答复',
    line: '',
  },
}

export const en: typeof zh = {
  consultation: {
    named: '{name} asks: {title}',
    one: 'A question: {title}',
    many: '{n} questions to answer',
    act: 'Answer',
    line: '',
  },
}
