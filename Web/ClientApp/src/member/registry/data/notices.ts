import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  correctionAnswered: {
    path: () => '/me/requests',
    reloadOn: 'correction',
    text: ({ variant, why }, { t }) =>
      variant?.endsWith('.Applied')
        ? t(`notices.correctionAnswered.${variant.startsWith('Phone.') ? 'phone' : 'applied'}`)
        : t('notices.correctionAnswered.refused', { why }),
  },
}

export const zh = {
  correctionAnswered: {
    phone: '你的手机号已改好',
    applied: '你的资料已更正',
    refused: '你的更正申请没有通过：{why}',
  },
}

export const en: typeof zh = {
  correctionAnswered: {
    phone: 'Your phone number has been changed',
    applied: 'Your details have been corrected',
    refused: 'Your correction was declined: {why}',
  },
}
