import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  pool: { list: '/org/cases' },
}

export const zh = {
  pool: {
    one: '请{title}来讲一次？',
    many: '{n} 项办事可以请人来讲一次',
    act: '去看看',
    line: '不少人在问同一件事',
  },
}

export const en: typeof zh = {
  pool: {
    one: 'Invite {title} to explain a service?',
    many: '{n} services could be explained at a gathering',
    act: 'Look',
    line: 'Several people have asked for the same thing',
  },
}
