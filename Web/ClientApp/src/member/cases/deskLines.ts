import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  case: { list: '/org/cases', page: (id) => `/org/cases/${id}` },
}

export const zh = {
  case: { one: '1 件诉求等你办理', many: '{n} 件诉求等你办理', act: '去办理', line: '' },
}

export const en: typeof zh = {
  case: { one: 'A case is waiting for you', many: '{n} cases are waiting for you', act: 'Handle', line: '' },
}
