import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  correction: { order: 180, zh: '更正', en: 'Corrections' },
  import: { order: 310, zh: '导入', en: 'Imports' },
  'my-data': { order: 540, zh: '本人数据', en: 'My data' },
  people: { order: 600, zh: '党员名册', en: 'Rolls' },
}

export const zh = {
  actions: {
    'correction.remind': '提醒办理更正',
    'people.export': '导出党员名册',
    'import.branch': '向本组织导入',
    'import.update': '按导入的名册更新资料',
    'import.write': '导入名册',
    'import.setup-begin': '设置时建立组织',
    'import.setup-end': '完成设置',
    'correction.file': '提出更正',
    'correction.withdraw': '撤回更正',
    'correction.decide': '办理更正',
    'correction.look': '查看更正申请',
    'my-data.export': '下载本人数据',
  },
  details: {
    EnterprisesCsv: '企业（CSV）',
    Workbook: '组织和党员（XLSX）',
    PeopleCsv: '党员（CSV）',
    NodesCsv: '组织（CSV）',
    numbers: '含登记号码',
  },
}

export const en: typeof zh = {
  actions: {
    'correction.remind': 'reminded of a correction',
    'people.export': 'exported a roll',
    'import.branch': 'imported into the organisation',
    'import.update': 'updated details from an imported roster',
    'import.write': 'imported rolls',
    'import.setup-begin': 'named the organisation in the set-up',
    'import.setup-end': 'finished the set-up',
    'correction.file': 'asked for a correction',
    'correction.withdraw': 'withdrew a correction',
    'correction.decide': 'decided a correction',
    'correction.look': 'looked at corrections',
    'my-data.export': 'downloaded own data',
  },
  details: {
    EnterprisesCsv: 'enterprises (CSV)',
    Workbook: 'organisations and people (XLSX)',
    PeopleCsv: 'people (CSV)',
    NodesCsv: 'organisations (CSV)',
    numbers: 'with registration numbers',
  },
}
