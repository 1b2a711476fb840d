import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  dues: { page: (id) => `/org/dues?node=${id}` },
}

export const zh = {
  dues: { one: '党费有 1 件待办', many: '党费有 {n} 件待办', act: '办理', line: '' },
}

export const en: typeof zh = {
  dues: { one: '1 item on the dues worklist', many: '{n} items on the dues worklist', act: 'Open', line: '' },
}
