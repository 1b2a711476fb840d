import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  exclusion: { page: (id) => `/org/voting?node=${id}` },
}

export const zh = {
  exclusion: {
    one: '{title}报请部分党员不计入应到',
    many: '{n} 个组织报请部分党员不计入应到',
    act: '去审批',
    line: '',
  },
}

export const en: typeof zh = {
  exclusion: {
    one: '{title} asks to exclude absent voters',
    many: '{n} organisations ask to exclude absent voters',
    act: 'Decide',
    line: '',
  },
}
