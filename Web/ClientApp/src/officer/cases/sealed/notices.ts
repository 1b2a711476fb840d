import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  sealed: { path: () => '/org/sealed', secret: true },
}

export const zh = {
  sealed: '{title} 件待办',
}

export const en: typeof zh = {
  sealed: 'Waiting for you: {title}',
}
