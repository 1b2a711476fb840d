import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  case: { path: (notice) => `/services/cases/${notice.id}`, readByPlace: true },
}

export const zh = {
  case: '有一件事项有新进展',
}

export const en: typeof zh = {
  case: 'There is news in a case',
}
