import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  approved: { path: () => '/me/rights' },
  notApproved: { path: () => '/me/rights' },
}

export const zh = {
  approved: '党委已批准支部大会关于你的决议',
  notApproved: '党委未批准支部大会关于你的决议',
}

export const en: typeof zh = {
  approved: 'The committee has approved the branch’s resolution about you',
  notApproved: 'The committee did not approve the branch’s resolution about you',
}
