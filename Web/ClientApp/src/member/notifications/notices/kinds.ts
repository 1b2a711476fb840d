import type { useFormat } from '@/shared/format/useFormat'
import type { NoticeKinds } from '@/shared/featureTexts'
import type { NoticeLine } from './api'

const features = Object.values(
  import.meta.glob<NoticeKinds>('/src/**/notices.ts', { eager: true, import: 'kinds' }),
)
export const kinds: NoticeKinds = Object.assign({}, ...features)

export const reloadEvents = ['me', 'desk', ...Object.values(kinds).flatMap((kind) => kind.reloadOn ?? [])]

export function textOf(notice: NoticeLine, format: ReturnType<typeof useFormat>): string {
  const { kind, name, why, title, opensAt } = notice
  const time = opensAt ? format.dayClock(opensAt) : ''
  return kinds[kind]?.text?.(notice, format) ?? format.t(`notices.${kind}`, { name, why, title, time })
}
