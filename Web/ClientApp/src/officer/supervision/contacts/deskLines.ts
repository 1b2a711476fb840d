import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  contract: { list: '/org/contracts' },
  attestation: { list: '/org/attestations' },
}

export const zh = {
  contract: {
    one: '{title}书记的合同变动等你答复',
    many: '{n} 项合同变动备案等你答复',
    act: '去答复',
    line: '',
  },
  attestation: {
    one: '{title}的党建证明等你同意',
    many: '{n} 份党建证明等你同意',
    act: '查看',
    line: '',
  },
}

export const en: typeof zh = {
  contract: {
    one: "A change to the secretary's contract at {title} needs your answer",
    many: '{n} contract changes need your answer',
    act: 'Answer',
    line: '',
  },
  attestation: {
    one: 'An attestation for {title} needs your consent',
    many: '{n} attestations need your consent',
    act: 'Review',
    line: '',
  },
}
