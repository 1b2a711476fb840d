import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  passphrase: { list: '/org/sealed' },
  sealed: { list: '/org/sealed' },
}

export const zh = {
  passphrase: {
    one: '你还没有设纪检口令',
    many: '你还没有设纪检口令',
    act: '设口令',
    line: '设好以后，下级的举报才能送给你',
  },
  sealed: { one: '1 件待办', many: '{n} 件待办', act: '去办理', line: '' },
}

export const en: typeof zh = {
  passphrase: {
    one: 'You have no inspector’s passphrase yet',
    many: 'You have no inspector’s passphrase yet',
    act: 'Set one',
    line: 'Until then, reports from below cannot reach you',
  },
  sealed: { one: '1 matter waits', many: '{n} matters wait', act: 'Open', line: '' },
}
