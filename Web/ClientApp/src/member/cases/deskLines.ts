import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  case: { list: '/org/cases', page: (id) => `/org/cases/${id}` },
}

export const zh = {
  case: {
    named: '{name}提的事等你办理：{detail}',
    appeal: {
      named: '{name}提出申诉：{detail}',
    },
    mediation: {
      named: '{name}申请调解：{detail}',
    },
    suggestion: {
      named: '{name}提了一条建议：{detail}',
    },
    promise: {
      named: '会上的承诺还待落实：{detail}',
    },
    service: {
      named: '{name}请组织帮忙办事：{detail}',
    },
    one: '1 件诉求等你办理',
    many: '{n} 件诉求等你办理',
    act: '去办理',
    line: '',
  },
}

export const en: typeof zh = {
  case: {
    named: '{name}’s case is waiting for you: {detail}',
    appeal: {
      named: '{name} has appealed: {detail}',
    },
    mediation: {
      named: '{name} asks for mediation: {detail}',
    },
    suggestion: {
      named: '{name} has made a suggestion: {detail}',
    },
    promise: {
      named: 'A meeting’s promise is still open: {detail}',
    },
    service: {
      named: '{name} asks for help with an agency: {detail}',
    },
    one: 'A case is waiting for you',
    many: '{n} cases are waiting for you',
    act: 'Handle',
    line: '',
  },
}
