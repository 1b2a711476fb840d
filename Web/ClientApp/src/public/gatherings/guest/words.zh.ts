export default {
  title: '以来宾身份参加',
  line: '来宾可以发言和提问。你的姓名会显示给在场的人，并记入纪要。',
  name: '姓名',
  code: '大屏上的签到码',
  enter: '入座',
  over: '会议已结束，谢谢参加。',
  attachment: '（图片或录音，来宾看不到）',
}
