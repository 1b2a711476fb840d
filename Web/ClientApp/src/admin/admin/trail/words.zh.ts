export default {
  lead: '党员只显示内部编号。保密的记录只显示序号和哈希值。',
  chain: '完整性',
  verify: '校验',
  whole: '{n} 条记录都没有被改动。请把末条的哈希值另行保存：',
  broken: '第 {n} 条起被改动或缺失。请保留现场，用 hub audit verify 查看详情。',
  sent: '已送到 {sink}，到第 {n} 条。',
  failed: '{at} 起失败：{why}',
  noSink: '还没有外送。在服务器上设置 Audit:File 或 Audit:Syslog，就会另存一份。',
  which: '显示哪些记录',
  all: '全部',
  operators: '运维人员',
  confidential: '保密记录',
}
