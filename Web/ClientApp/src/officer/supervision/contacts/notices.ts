import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  contact: {
    path: (notice) =>
      ({ cf: '/org/contracts', at: '/org/attestations' })[notice.id.slice(0, 2)] ?? '/selections',
    text: (notice, { t }) => t(`notices.contact.${notice.contact}`, { title: notice.title }),
    reloadOn: 'contact',
  },
}

export const zh = {
  contact: {
    contractFiled: '企业备案了你的劳动合同变动',
    contractAnswered: '上级答复了你的合同变动备案',
    recommended: '有人推荐你参选“{title}”，等你同意',
    examining: '请你担任“{title}”的考官',
    selectionAnswered: '“{title}”有结果了',
    scoreAnswered: '你对“{title}”分数的异议有了答复',
    attestationRevoked: '企业联系人撤销或拒绝了给{title}的证明',
  },
}

export const en: typeof zh = {
  contact: {
    contractFiled: 'Your employer has filed a change to your contract',
    contractAnswered: 'The level above has answered the change to your contract',
    recommended: 'You were recommended for "{title}". Do you agree?',
    examining: 'You are an examiner for "{title}"',
    selectionAnswered: 'There is an answer about "{title}"',
    scoreAnswered: 'Your disputed score in "{title}" has an answer',
    attestationRevoked: 'The contact has revoked or refused the attestation for {title}',
  },
}
