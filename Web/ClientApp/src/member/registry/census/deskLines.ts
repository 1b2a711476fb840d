import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  census: { list: '/census', page: (id) => `/census/${id}` },
}

export const zh = {
  census: { one: '“{title}”正在摸排', many: '{n} 次摸排正在进行', act: '看进度', line: '' },
}

export const en: typeof zh = {
  census: {
    one: 'The census “{title}” is open',
    many: '{n} censuses are open',
    act: 'See progress',
    line: '',
  },
}
