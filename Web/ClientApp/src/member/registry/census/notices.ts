import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  census: { path: () => '/', readByPlace: true },
}

export const zh = {
  census: '“{title}”等你回答',
}

export const en: typeof zh = {
  census: 'A question waits for your answer: “{title}”',
}
