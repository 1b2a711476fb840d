import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  opinion: { page: (id) => `/discussion/${id}?hidden` },
}

export const zh = {
  opinion: {
    one: '“{title}”里有人对意见被隐藏提出异议',
    many: '{n} 场会里有人对意见被隐藏提出异议',
    act: '去复核',
    line: '',
  },
}

export const en: typeof zh = {
  opinion: {
    one: 'A hidden opinion in “{title}” is disputed',
    many: 'Hidden opinions in {n} gatherings are disputed',
    act: 'Review',
    line: '',
  },
}
