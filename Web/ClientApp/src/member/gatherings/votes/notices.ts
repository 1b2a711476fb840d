import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  enteredLate: { path: (notice) => `/minutes/${notice.id}` },
  count: { path: (notice) => `/votes/${notice.id}` },
}

export const zh = {
  enteredLate: '“{title}”（{time}）是事后录入的，记了你到会。不对可以提出异议',
  count: '请你核对“{title}”的计票结果',
}

export const en: typeof zh = {
  enteredLate: '“{title}” ({time}) was entered later and lists you as present. You can object',
  count: 'Please check the count for “{title}”',
}
