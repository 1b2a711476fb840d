export default {
  meetings: '正在开和快要开的会',
  hint: '找功能、找纪要、找文字。想办什么就写什么，拼音也行，比如“请假”“jy”。',
  people: '党员',
  pages: '功能',
  minutes: '纪要',
  short: '搜正文时，每个词至少两个字',
  none: '没有找到“{words}”',
  noneLine: '换个说法试试。这里只搜索你能看到的内容。',
  kinds: { article: '文章', reflection: '心得', chat: '群聊', gathering: '会上发言' },
}
