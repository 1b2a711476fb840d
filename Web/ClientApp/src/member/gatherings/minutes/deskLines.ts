import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  minutes: { page: (id) => `/minutes/${id}?sign` },
}

export const zh = {
  minutes: {
    one: '“{title}”的纪要没签',
    many: '“{title}”等 {n} 份纪要没签',
    act: '看纪要',
    line: '签了才算定稿',
  },
}

export const en: typeof zh = {
  minutes: {
    one: 'The minutes of “{title}” are not signed',
    many: '{n} minutes are not signed, “{title}” first',
    act: 'Read',
    line: 'They are final once signed',
  },
}
