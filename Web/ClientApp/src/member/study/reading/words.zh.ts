export default {
  week: '本周',
  goal: '每周想读多久',
  none: '不设目标',
  remind: '每天提醒我阅读',
  remindAt: '提醒时间（北京时间）',
  remindLine: '只在这个时间提醒一次，和其他消息一样发到你的手机上。',
  private: '只有你自己看得到，不上报，也不用来考核。',
  lines: '最近读过的',
  empty: '读过的内容会出现在这里。',
  cleared: '标题已清除',
  clear: '清除标题',
  clearLine: '读到哪里的记录也会清除。时长会保留，读过什么不再显示，也找不回来。',
}
