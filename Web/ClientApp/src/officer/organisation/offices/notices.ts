import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  term: {
    text: (notice, { t, term, date }) =>
      t('notices.term', { role: term('role', notice.role ?? ''), day: date(notice.at) }),
  },
}

export const zh = {
  term: '你的{role}任期已于 {day} 届满',
}

export const en: typeof zh = {
  term: 'Your term as {role} ended on {day}',
}
