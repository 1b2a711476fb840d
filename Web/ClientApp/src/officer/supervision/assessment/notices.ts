import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  branchAudit: { path: (notice) => `/org/audits/${notice.id}` },
}

export const zh = {
  branchAudit: '上级通知了一次审核',
}

export const en: typeof zh = {
  branchAudit: 'The level above announced an audit',
}
