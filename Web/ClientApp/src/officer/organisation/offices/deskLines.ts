import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  term: { list: '/org/offices', page: (id) => `/org/offices?node=${id}` },
}

export const zh = {
  term: { one: '{title}任期届满', many: '{n} 个职务任期届满', act: '安排人选', line: '' },
}

export const en: typeof zh = {
  term: { one: "{title}'s term ends", many: '{n} terms end', act: 'Fill the post', line: '' },
}
