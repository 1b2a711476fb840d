export default {
  lead: '{people} 人，{meetings} 次会议，按名册顺序排列。每个人都能看到自己这一行。',
  none: '这一年还没有开过会。散会以后，每个人的出勤都记在这里；线下开的会可以补录。',
  above: '各支部开了多少会、到会率多少，在“参与”里看。要看每个人的出勤，请在上面选一个支部。',
  enter: '事后录入',
  export: '导出表格',
  name: '姓名',
  kind: '会议类型',
  allKinds: '全部类型',
  totals: { present: '到会', excused: '请假', caughtUp: '补学', absent: '缺席' },
}
