import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  naming: { path: (notice) => `/bulletins/${notice.id}`, reloadOn: 'bulletin' },
}

export const zh = {
  naming: '《{title}》提到了你，是否同意署名',
}

export const en: typeof zh = {
  naming: '“{title}” mentions you. May it use your name?',
}
